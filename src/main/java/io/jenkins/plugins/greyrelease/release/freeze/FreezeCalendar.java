package io.jenkins.plugins.greyrelease.release.freeze;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The freezes and overrides of one cluster.
 *
 * @param invalid the error of each entry that cannot be parsed, by name. Such an entry freezes the cluster, because a
 *     typing error must not lift a freeze
 * @param overrides oldest first, including those that have expired
 * @param isForbidden whether the account lacks the permission to read the freezes, which are then not enforced
 */
public record FreezeCalendar(
        List<Freeze> freezes, Map<String, String> invalid, List<FreezeOverride> overrides, boolean isForbidden) {
    static final FreezeCalendar NONE = new FreezeCalendar(List.of(), Map.of(), List.of(), false);
    static final FreezeCalendar FORBIDDEN = new FreezeCalendar(List.of(), Map.of(), List.of(), true);

    public FreezeCalendar {
        freezes = List.copyOf(freezes);
        invalid = Collections.unmodifiableMap(new TreeMap<>(invalid));
        overrides = List.copyOf(overrides);
    }

    /** Parses the entries of the freezes' ConfigMap, and the lines of the overrides. */
    static FreezeCalendar parse(Map<String, String> entries, String overrides) {
        List<Freeze> freezes = new ArrayList<>();
        Map<String, String> invalid = new TreeMap<>();
        new TreeMap<>(entries).forEach((name, text) -> {
            try {
                freezes.add(Freeze.parse(name, text));
            } catch (IllegalArgumentException e) {
                invalid.put(name, Printable.line(e.getMessage()));
            }
        });
        return new FreezeCalendar(
                freezes,
                invalid,
                overrides
                        .lines()
                        .flatMap(line -> FreezeOverride.parse(line).stream())
                        .toList(),
                false);
    }

    public boolean isEmpty() {
        return freezes.isEmpty() && invalid.isEmpty();
    }

    /**
     * Returns why the cluster is frozen, or empty if it is not. Windows add up: one open window is enough, so that
     * Friday can have other hours than the rest of the week. A one-off period applies even inside a window.
     */
    public Optional<Message> frozen(Instant now) {
        List<Freeze> applying =
                freezes.stream().filter(each -> each.appliesAt(now)).toList();
        boolean isInWindow =
                applying.stream().flatMap(each -> each.window().stream()).anyMatch(window -> window.isOpen(now));
        List<Message> reasons = new ArrayList<>();
        applying.stream()
                .filter(each -> each.window().isEmpty() || !isInWindow)
                .forEach(each -> reasons.add(each.describe(now)));
        invalid.forEach((name, error) -> reasons.add(Message.of(
                "freeze.invalid",
                "freeze {0} is invalid, and applies until it is set again or lifted ({1})",
                name,
                error)));
        return Optional.of(Message.list(reasons)).filter(all -> !all.isEmpty());
    }

    /** Returns the overrides that are in effect. An app's newest override replaces its earlier ones. */
    public List<FreezeOverride> overridesAt(Instant now) {
        Map<String, FreezeOverride> newest = new TreeMap<>();
        overrides.forEach(each -> newest.put(each.app(), each));
        return newest.values().stream()
                .filter(each -> now.isBefore(each.until()))
                .toList();
    }

    public Optional<FreezeOverride> override(ReleaseSpec spec, Instant now) {
        return overridesAt(now).stream()
                .filter(each -> each.app().equals(spec.namespace() + "/" + spec.app()))
                .findFirst();
    }

    /** Returns why this release must not advance, or empty if it may. */
    public Optional<Message> blocks(ReleaseSpec spec, Instant now) {
        return frozen(now).filter(reason -> override(spec, now).isEmpty());
    }
}
