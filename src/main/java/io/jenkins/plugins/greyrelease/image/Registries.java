package io.jenkins.plugins.greyrelease.image;

import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;
import io.jenkins.plugins.greyrelease.runtime.ProcessNames;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The registries of a fleet, each with the way to it, in the order they are configured. Immutable. */
public final class Registries {
    /** No registries. */
    public static final Registries NONE = new Registries(List.of(), host -> Optional.empty());

    private final List<Member> members;
    private final Function<String, Optional<Registry>> others;
    private final BiFunction<Member, String, Member> accounts;
    private final FileTrees trees;

    /** Registries at which everybody is who is configured there. */
    public Registries(List<Member> members, Function<String, Optional<Registry>> others) {
        this(members, others, (member, credentials) -> member);
    }

    /**
     * @param members in order, names unique
     * @param others the way to the registry at a host that is not configured, such as {@code docker.io} for base
     *     images; empty: there is none
     * @param accounts the way to a configured one with other credentials, by their id
     */
    public Registries(
            List<Member> members,
            Function<String, Optional<Registry>> others,
            BiFunction<Member, String, Member> accounts) {
        this(members, others, accounts, new FileTrees());
    }

    /** @param trees what is known of the images in them */
    public Registries(
            List<Member> members,
            Function<String, Optional<Registry>> others,
            BiFunction<Member, String, Member> accounts,
            FileTrees trees) {
        this.members = List.copyOf(members);
        this.others = others;
        this.accounts = accounts;
        this.trees = trees;
    }

    /**
     * One registry: what is configured of it, and the ways to it.
     *
     * @param registry the distribution protocol
     * @param client for what else the same server speaks, such as Harbor's own API
     * @param login who to be there; asked for whenever it is needed, since it may change
     */
    public record Member(RegistrySpec spec, Registry registry, RetryingClient client, Supplier<ServiceLogin> login) {
        /** The name it is configured by. */
        public String name() {
            return spec.name();
        }
    }

    /**
     * The same registries for somebody who wants to know why they take so long.
     *
     * @param listener told as {@link Registry#telling} says, with the name of the registry before it
     */
    public Registries telling(BiConsumer<String, String> listener) {
        return new Registries(
                members.stream().map(each -> telling(each, listener)).toList(),
                host -> others.apply(host)
                        .map(registry -> registry.telling(why -> listener.accept(registry.name(), why))),
                (member, credentials) -> telling(accounts.apply(member, credentials), listener),
                trees);
    }

    private static Member telling(Member member, BiConsumer<String, String> listener) {
        Consumer<String> own = why -> listener.accept(member.name(), why);
        return new Member(
                member.spec(), member.registry().telling(own), member.client().telling(own), member.login());
    }

    /** All of them, in order. */
    public List<Member> all() {
        return members;
    }

    /** The way to one of them as somebody else, by the id of the credentials. */
    public Member as(String credentials, Member member) {
        return accounts.apply(member, credentials);
    }

    /** What is configured of each. */
    public List<RegistrySpec> specs() {
        return members.stream().map(Member::spec).toList();
    }

    /** What is in the images that they have. */
    public FileTrees trees() {
        return trees;
    }

    /** The one of this name, if there is one. */
    public Optional<Member> find(String name) {
        return members.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /**
     * The one of this name.
     *
     * @throws IllegalArgumentException if there is none; the message says which there are
     */
    public Member byName(String name) {
        List<String> known = members.stream().map(Member::name).toList();
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("no registry is named '" + name + "'"
                        + ProcessNames.hint(name, known)
                        + (known.isEmpty() ? "; none is configured" : "; there are " + String.join(", ", known))));
    }

    /** The one that image references with this host mean, if it is configured. */
    public Optional<Member> byHost(String host) {
        return members.stream()
                .filter(each -> each.spec().host().equalsIgnoreCase(host))
                .findFirst();
    }

    /** The way to the registry of an image, configured or not, if there is one. */
    public Optional<Registry> reach(ImageRef image) {
        return byHost(image.registry()).map(Member::registry).or(() -> others.apply(image.registry()));
    }

    /** The first one that serves this data centre. */
    public Optional<Member> ofIdc(String idc) {
        return members.stream().filter(each -> each.spec().idc().equals(idc)).findFirst();
    }
}
