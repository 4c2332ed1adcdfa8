package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.preflight.ConflictingRelease;
import io.jenkins.plugins.greyrelease.release.preflight.GroupMember;
import io.jenkins.plugins.greyrelease.release.preflight.GroupRules;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the preflight of all members of a release group, until the group starts or is rejected. If any member shows that
 * the group is in progress or is rolling back, preflight starts again with that knowledge for all members.
 *
 * <p>Confined to the group's executor.
 */
final class GroupOpener {

    private final ReleaseSpec.Change.Group group;
    private final Function<ReleaseSpec, RunningRelease.Parts> parts;
    private final SerialExecutor serial;
    private final PendingCommands pendingCommands;
    private final Listener listener;
    private final Set<ExcludedCluster> excluded = new LinkedHashSet<>();
    private Optional<Attempt> current = Optional.empty();

    interface Listener {
        boolean hasStarted();

        /** @param members the members that the group changes or has changed, in order */
        void startGroup(String release, boolean isResumed, List<ReleaseStart.Result.Open> members);

        void refuse(boolean isInProgress, Message reason);
    }

    GroupOpener(
            ReleaseSpec.Change.Group group,
            Function<ReleaseSpec, RunningRelease.Parts> parts,
            SerialExecutor serial,
            PendingCommands pendingCommands,
            Listener listener) {
        this.group = group;
        this.parts = parts;
        this.serial = serial;
        this.pendingCommands = pendingCommands;
        this.listener = listener;
    }

    /** @param known what is known about the group, with the group's own release ID */
    void open(GroupMember known, IfBusyChoice choice) {
        close();
        Attempt attempt = new Attempt(known, choice);
        current = Optional.of(attempt);
        group.members().forEach(attempt::open);
    }

    void exclude(List<ExcludedCluster> clusters) {
        excluded.addAll(clusters);
    }

    /** See {@link ReleaseOpener#withAbandoned}. */
    ReleaseResult withAbandoned(ReleaseResult result) {
        ReleaseResult extended = result;
        for (ReleaseOpener opener :
                current.map(attempt -> attempt.openers.values()).orElse(List.of())) {
            extended = opener.withAbandoned(extended);
        }
        return extended;
    }

    void close() {
        current.ifPresent(attempt -> attempt.openers.values().forEach(ReleaseOpener::close));
        current = Optional.empty();
    }

    /** One preflight of all members. */
    private final class Attempt {
        private final GroupMember known;
        private final IfBusyChoice choice;
        private final Map<String, ReleaseOpener> openers = new LinkedHashMap<>();
        private final Map<String, ReleaseStart.Result.Open> opened = new HashMap<>();
        private final Map<String, Message> problems = new HashMap<>();

        Attempt(GroupMember known, IfBusyChoice choice) {
            this.known = known;
            this.choice = choice;
        }

        void open(ReleaseSpec member) {
            ReleaseOpener opener = new ReleaseOpener(
                    member, parts.apply(member), serial, pendingCommands, new MemberListener(member.app()));
            openers.put(member.app(), opener);
            opener.exclude(List.copyOf(excluded));
            opener.open(choice);
        }

        private void onOpen(String app, ReleaseStart.Result.Open open) {
            String release = group.layout().groupId(open.release(), app);
            Optional<Message> back =
                    Optional.of(open.back()).filter(reason -> open.state().intent() == FleetState.Intent.BACK);
            if (known.isInProgress() && !release.equals(known.release())) {
                problems.put(
                        app,
                        Message.plain(
                                ConflictingRelease.inGroup(open.state().spec().namespace(), app, release)));
            } else if (open.attached()
                    && (!known.isInProgress()
                            || back.isPresent() && known.rollbackReason().isEmpty())) {
                GroupOpener.this.open(new GroupMember(release, true, back), choice);
                return;
            } else {
                opened.put(app, open.withRollbackReason(known.rollbackReason().orElse(Message.NONE)));
            }
            finish();
        }

        private void finish() {
            if (opened.size() + problems.size() < group.members().size()) {
                return;
            }
            List<ReleaseStart.Result.Open> members = openers.keySet().stream()
                    .flatMap(app -> Stream.ofNullable(opened.get(app)))
                    .toList();
            List<Message> reasons = new ArrayList<>();
            openers.forEach((app, opener) -> {
                // A member that the group has never locked has nothing to roll back.
                if (problems.containsKey(app) && !opener.gone()) {
                    reasons.add(GroupReports.about(app, problems.get(app)));
                }
            });
            if (!known.isInProgress()) {
                GroupRules.problems(members).forEach(problem -> reasons.add(Message.plain(problem)));
            }
            if (members.isEmpty() && reasons.isEmpty()) {
                listener.refuse(false, Message.plain("the group no longer has a release in progress"));
            } else if (reasons.isEmpty()) {
                listener.startGroup(known.release(), known.isInProgress(), members);
            } else {
                listener.refuse(known.isInProgress(), Message.lines(reasons));
            }
        }

        private boolean isCurrent() {
            return current.filter(this::equals).isPresent();
        }

        private final class MemberListener implements ReleaseOpener.Listener {
            private final String app;

            MemberListener(String app) {
                this.app = app;
            }

            @Override
            public boolean hasStarted() {
                return known.isInProgress() || listener.hasStarted();
            }

            @Override
            public Optional<GroupMember> inGroup() {
                return Optional.of(new GroupMember(
                        group.layout().memberId(known.release(), app), known.isInProgress(), known.rollbackReason()));
            }

            @Override
            public void startRelease(ReleaseStart.Result.Open open, IfBusyChoice used) {
                if (isCurrent()) {
                    onOpen(app, open);
                }
            }

            @Override
            public void refuse(Message reason) {
                if (isCurrent()) {
                    problems.put(app, reason);
                    finish();
                }
            }
        }
    }
}
