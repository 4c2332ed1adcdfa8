package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.ForwardingHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Turns the events of all members into those of one release. The members' own records keep the original events.
 *
 * <p>Confined to the group's executor.
 */
final class GroupEvents {

    /** The group publishes these itself. */
    private static final Set<Kind> REPLACED = EnumSet.of(Kind.STARTED, Kind.ATTACHED, Kind.ENDED);

    /** Every member reports these in the same words. */
    private static final Set<Kind> SHARED =
            EnumSet.of(Kind.CHECK_PASSED, Kind.UNCHECKED, Kind.APPROVAL, Kind.UNREACHABLE, Kind.REACHABLE);

    private final ReleaseHooks hooks;

    /** For the last shared event of each kind and cluster: its text, and the members that have reported it. */
    private final Map<String, Map.Entry<String, Set<String>>> reported = new HashMap<>();

    GroupEvents(ReleaseHooks hooks) {
        this.hooks = hooks;
    }

    /** Returns the hooks for one member's release. */
    ReleaseHooks of(String app) {
        return new ForwardingHooks(hooks) {
            @Override
            public void event(ReleaseEvent event) {
                publish(app, event);
            }
        };
    }

    private void publish(String app, ReleaseEvent event) {
        if (REPLACED.contains(event.kind())) {
            return;
        }
        boolean isShared = event.cluster().isEmpty() || SHARED.contains(event.kind());
        if (!isShared) {
            hooks.event(named(app, event));
        } else if (isFirst(app, event)) {
            hooks.event(event);
        }
    }

    static ReleaseEvent named(String app, ReleaseEvent event) {
        return new ReleaseEvent(
                event.at(),
                event.kind(),
                event.cluster(),
                event.batch(),
                event.text().startsWith(app + " ") ? event.message() : GroupReports.about(app, event.message()),
                event.outcome());
    }

    /** If one member repeats an event, it has happened again. */
    private boolean isFirst(String app, ReleaseEvent event) {
        String key = event.kind() + " " + event.cluster().orElse("");
        Map.Entry<String, Set<String>> last = reported.get(key);
        if (last != null
                && last.getKey().equals(event.text())
                && last.getValue().add(app)) {
            return false;
        }
        reported.put(key, Map.entry(event.text(), new HashSet<>(Set.of(app))));
        return true;
    }
}
