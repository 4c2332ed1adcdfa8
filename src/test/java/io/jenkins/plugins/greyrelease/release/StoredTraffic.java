package io.jenkins.plugins.greyrelease.release;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.traffic.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Generates {@code stored/traffic.json}. The stored file was generated with format 2, on an API server that sorts keys
 * as a real one does.
 */
public final class StoredTraffic {
    static final Map<String, TrafficPolicy> RELEASES = new TreeMap<>(Map.of(
            "gateway", Shop.users(), "istio", Shop.weights("header X-Canary: yes"), "services", Shop.blueGreen()));

    private StoredTraffic() {}

    /** Returns the namespace as it is before one of the {@link #RELEASES}. */
    static Shop shop(String name) {
        Shop shop = new Shop();
        if (name.equals("gateway")) {
            shop.route("cart", Shop.rule("/", "cart"));
            shop.route("search", Shop.rule("/search", "search"));
        } else if (name.equals("istio")) {
            shop.virtualService(
                    "{match: [{headers: {x-tenant: {exact: a}}}], route: [{destination: {host: cart}}]}",
                    "{route: [{destination: {host: cart}}]}");
        }
        return shop;
    }

    /** @param args the file to write */
    public static void main(String[] args) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode all = json.createObjectNode();
        RELEASES.forEach((name, traffic) -> {
            Shop shop = shop(name);
            shop.untilCheck(traffic);
            all.set(name, StoredPhases.list(shop.server));
        });
        json.writerWithDefaultPrettyPrinter().writeValue(Path.of(args[0]).toFile(), all);
    }
}
