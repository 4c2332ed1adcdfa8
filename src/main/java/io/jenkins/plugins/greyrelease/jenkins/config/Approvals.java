package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.jenkins.config.FolderRule.Standing;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The folder restrictions that administrators have approved. Immutable.
 *
 * @param hashes the {@link Restricted#hash} at the time of approval, by the full name of the folder
 */
record Approvals(SortedMap<String, String> hashes) {
    /**
     * Replaces the hash when a user who may not approve restrictions has moved the folder. It never equals a real hash.
     */
    private static final String MOVED = "moved";

    Approvals {
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /**
     * The approval status of a folder's restriction.
     *
     * @param current the folder's current restriction; empty if it has none
     * @return empty if the folder has no restriction and none is approved for it
     */
    Optional<Standing> status(String folder, Optional<Restricted> current) {
        String approved = hashes.get(folder);
        if (current.isEmpty()) {
            return approved == null ? Optional.empty() : Optional.of(Standing.GONE);
        }
        if (current.get().hash().equals(approved)) {
            return Optional.of(Standing.APPROVED);
        }
        return Optional.of(current.get().earlierHash().equals(approved) ? Standing.EARLIER : Standing.WAITING);
    }

    /** Approves this hash for a folder. */
    Approvals with(String folder, String hash) {
        SortedMap<String, String> changed = new TreeMap<>(hashes);
        changed.put(folder, hash);
        return new Approvals(changed);
    }

    /** Approves the removal of a folder's restriction. */
    Approvals without(String folder) {
        SortedMap<String, String> changed = new TreeMap<>(hashes);
        changed.remove(folder);
        return new Approvals(changed);
    }

    /**
     * Removes the approvals of a deleted folder and its subfolders, so that a new folder of the same name is not
     * approved.
     */
    Approvals deleted(String folder) {
        SortedMap<String, String> changed = new TreeMap<>(hashes);
        changed.keySet().removeIf(name -> isIn(name, folder));
        return new Approvals(changed);
    }

    /**
     * Updates the approvals after a folder was renamed or moved with its contents. They stay valid, unless a
     * non-administrator has moved the folder out of a restricted parent folder. In that case they need a new approval.
     */
    Approvals moved(String before, String after, boolean byAdministrator) {
        SortedMap<String, String> changed = new TreeMap<>();
        boolean wider = !byAdministrator
                && hashes.keySet().stream()
                        .anyMatch(outer -> !outer.equals(before) && isIn(before, outer) && !isIn(after, outer));
        for (Map.Entry<String, String> each : hashes.entrySet()) {
            String name = each.getKey();
            if (!isIn(name, before)) {
                changed.putIfAbsent(name, each.getValue());
            } else {
                changed.put(after + name.substring(before.length()), wider ? MOVED : each.getValue());
            }
        }
        return new Approvals(changed);
    }

    private static boolean isIn(String name, String folder) {
        return name.equals(folder) || name.startsWith(folder + "/");
    }
}
