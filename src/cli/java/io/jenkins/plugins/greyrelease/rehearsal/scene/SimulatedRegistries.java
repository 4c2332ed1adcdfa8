package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.image.build.ImageLocation;
import io.jenkins.plugins.greyrelease.image.registry.DistributionRegistry;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import io.jenkins.plugins.greyrelease.simulator.registry.FakeRegistry;
import io.jenkins.plugins.greyrelease.simulator.registry.ReplicationPolicy;
import io.jenkins.plugins.greyrelease.simulator.registry.SampleImage;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedNetwork;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fakes for the registries of a fleet, accessed through the same client code as real registries. */
public final class SimulatedRegistries {
    private static final String CLIENT = "grey";
    private static final String ASSUMED = "assumed by the rehearsal";
    /** The layer sizes of a generated image, in bytes. */
    private static final int[] LAYERS = {3000, 2000, 1000};

    private final SimulatedNetwork net;
    private final RetryingClient client;
    private final Registries registries;

    /** Creates empty registries that require no credentials. */
    public SimulatedRegistries(List<RegistrySpec> specs, Scheduler time, Ids ids) {
        net = new SimulatedNetwork(time);
        client = new RetryingClient(net.client(CLIENT), time, ids, RetryPolicy.USUAL);
        registries = new Registries(specs.stream().map(this::member).toList(), host -> Optional.empty());
    }

    private Registries.Member member(RegistrySpec spec) {
        String url = spec.url().replaceFirst("/$", "");
        net.add(spec.name(), url).open();
        return new Registries.Member(spec, registryClient(spec.name(), url), client, ServiceLogin.Anonymous::new);
    }

    private Registry registryClient(String name, String url) {
        return new DistributionRegistry(name, URI.create(url), ServiceLogin.Anonymous::new, client);
    }

    /**
     * The location of a base image.
     *
     * @param generated true if the image was missing from the fake registries and a placeholder was added
     */
    public record Base(ImageLocation location, boolean generated) {}

    /** Locates a base image. If the image's registry is not in the fleet, a fake registry is created for that host. */
    public Base base(ImageRef image) {
        String host = image.registry();
        Optional<Registries.Member> configured = registries.byHost(host);
        String name = configured.map(Registries.Member::name).orElse(host);
        FakeRegistry fake =
                net.named(name).orElseGet(() -> net.add(name, "https://" + host).open());
        Registry registry =
                configured.map(Registries.Member::registry).orElseGet(() -> registryClient(name, fake.url()));
        boolean exists = fake.digest(image.repository(), image.reference()).isPresent();
        return new Base(
                new ImageLocation(registry, exists ? image : AssumedImages.putPlaceholder(image, fake)), !exists);
    }

    /**
     * Adds images to the fleet's registries.
     *
     * <p>Images that are already running are added to all registries. An image that will be released or copied is added
     * to the registry that its name refers to. If no step in the pipeline copies images, released images are added to
     * all other registries too.
     *
     * <p>The rehearsal also assumes that each upstream registry replicates images to its downstream registries, and
     * adds a Harbor replication policy for each pair. The policy's name shows that the policy is an assumption.
     */
    public void fill(SimulatedFleet fleet, Discovery.Found found) {
        for (RegistrySpec spec : registries.specs()) {
            spec.upstream()
                    .map(this::named)
                    .ifPresent(
                            upstream -> upstream.replicate(ReplicationPolicy.push(ASSUMED, named(spec.name()), "**")));
        }
        for (SimulatedCluster cluster : fleet.clusters()) {
            Stream.of(Kind.REPLICA_SET, Kind.STATEFUL_SET, Kind.DAEMON_SET)
                    .flatMap(kind -> cluster.server().list(kind.untyped(), null, null).stream())
                    .flatMap(each -> WorkloadFields.template(each).getSpec().getContainers().stream())
                    .forEach(container -> put(container.getImage(), true));
        }
        found.releases().stream()
                .flatMap(release -> release.newImages().stream())
                .forEach(image -> put(image, found.copiedImages().isEmpty()));
        found.copiedImages().forEach(image -> put(image, false));
    }

    private void put(String image, boolean everywhere) {
        configured(image).ifPresent(ref -> net.registries().stream()
                .filter(each -> everywhere || each.host().equalsIgnoreCase(ref.registry()))
                .forEach(each -> put(each, ref)));
    }

    /**
     * Adds an image to a registry. If the image reference has a digest, the registry gets only the digest and no
     * content, because content cannot be generated to match a given digest.
     */
    static void put(FakeRegistry registry, ImageRef image) {
        if (image.digest().isPresent()) {
            registry.claim(image.repository(), image.digest().get().toString());
        } else {
            registry.put(image.repository(), image.reference(), SampleImage.of(image.toString(), LAYERS));
        }
    }

    /** Parses an image reference, and returns it if its host is one of these registries. */
    Optional<ImageRef> configured(String image) {
        try {
            return Optional.of(ImageRef.of(image))
                    .filter(ref -> registries.byHost(ref.registry()).isPresent());
        } catch (IllegalArgumentException e) {
            // Ignore the invalid image reference here, because the API server reports it.
            return Optional.empty();
        }
    }

    /**
     * Returns a pattern that matches this image in any registry: {@code *shop/cart:2*} for
     * {@code harbor.example/shop/cart:2}.
     */
    static String anywhere(String image) {
        int slash = image.indexOf('/');
        boolean host = slash > 0 && image.substring(0, slash).matches(".*[.:].*");
        return host ? "*" + image.substring(slash) + (image.contains("@") ? "" : "*") : image;
    }

    /**
     * Rejects faults that refer to an unknown registry.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all such faults
     */
    public void check(List<FaultSpec> faults) {
        List<String> known = registries.specs().stream().map(RegistrySpec::name).toList();
        Problems problems = new Problems();
        for (FaultSpec fault : faults) {
            if (fault instanceof FaultSpec.Registry at && !known.contains(at.registry())) {
                problems.bad(
                        "--fault",
                        at.fault().written() + "=" + at.registry(),
                        "the fleet has no registry '" + at.registry() + "'" + NameSuggestions.hint(at.registry(), known)
                                + (known.isEmpty()
                                        ? ". No registries are configured"
                                        : ". Configured registries: " + String.join(", ", known)));
            }
        }
        problems.throwIfAny("rehearse");
    }

    /** The registry clients for steps and releases. */
    public Registries registries() {
        return registries;
    }

    /** Returns the number of requests that this tool has sent to a registry. */
    public int requests(String name) {
        return net.traffic().on(CLIENT, name).requests();
    }

    /** Returns the fake registry for the host name in an image reference. */
    public Optional<FakeRegistry> at(String host) {
        return registries.byHost(host).map(Registries.Member::name).map(this::named);
    }

    /** The fake registry with this name. */
    public FakeRegistry named(String name) {
        return net.named(name).orElseThrow(() -> new IllegalArgumentException("unknown registry " + name));
    }
}
