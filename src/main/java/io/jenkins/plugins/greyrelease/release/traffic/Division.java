package io.jenkins.plugins.greyrelease.release.traffic;

import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.Optional;

/**
 * The traffic split between the two versions of an app.
 *
 * @param share the new version's share in tenths of a percent. It applies to the requests that {@code match} and
 *     {@code users} do not cover
 * @param match requests that always go to the new version
 * @param mirror the percentage of the old version's requests that is mirrored to the new version
 * @param users the users on the new version; all other users with an ID stay on the old version
 * @param mark see {@link TrafficPolicy#marksLane}
 */
public record Division(int share, int mirror, List<RequestMatch> match, Optional<UserShare> users, String mark) {
    public Division {
        match = List.copyOf(match);
    }

    /** Creates a split that marks no requests. */
    public Division(int share, int mirror, List<RequestMatch> match, Optional<UserShare> users) {
        this(share, mirror, match, users, "");
    }

    /** Returns a copy that marks the requests for the new version, if the policy asks for it. */
    public Division marked(TrafficPolicy policy) {
        return new Division(share, mirror, match, users, policy.marksLane());
    }

    /** Creates a split by weight only. */
    public static Division of(int share) {
        return new Division(share, 0, List.of(), Optional.empty());
    }

    /**
     * Creates the split that the policy specifies for a batch.
     *
     * @param batch the batch number, starting at 1. It is 0 until the first batch is complete
     */
    public static Division of(int share, TrafficPolicy policy, int batch) {
        List<RequestMatch> match = policy.match().stream()
                .flatMap(text -> RequestMatch.read(text).stream())
                .toList();
        int batches = policy.usersShare().size();
        if (batches == 0) {
            return new Division(share, policy.mirror(), match, Optional.empty()).marked(policy);
        }
        int percent = batch < 1 ? 0 : policy.usersShare().get(Math.min(batch, batches) - 1);
        String[] by = policy.usersBy().split(" ", 2);
        return new Division(
                        share, policy.mirror(), match, Optional.of(new UserShare(by[0], by[1], policy.ids(), percent)))
                .marked(policy);
    }

    /** Returns a copy with a different percentage of users on the new version. */
    Division withUsers(int percent) {
        return new Division(
                share,
                mirror,
                match,
                users.map(each -> new UserShare(each.in(), each.name(), each.ids(), percent)),
                mark);
    }

    /**
     * Whether routing by user ID keeps some users on the old version. These users stay there even if the weights send
     * all other requests to the new version.
     */
    public boolean keepsUsersOnStable() {
        return users.filter(each -> each.percent() < 100).isPresent();
    }

    /** Whether any request goes to this version. */
    public boolean sendsTo(Track track) {
        return track == Track.STABLE
                ? share < TrafficPolicy.ALL || keepsUsersOnStable()
                : share > 0
                        || !match.isEmpty()
                        || users.filter(each -> each.percent() > 0).isPresent();
    }
}
