package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The name and the stages of a release group. Each member's request contains the layout, so that any member leads to
 * all others.
 *
 * @param stages the members of each stage, such as {@code cart} or {@code statefulset/db}
 */
public record GroupLayout(String name, List<List<String>> stages) {

    public static final int MAX_MEMBERS = 100;

    private static final int RADIX = 36;
    private static final int ID_DIGITS = 2;

    public GroupLayout {
        stages = stages.stream().map(List::copyOf).toList();
    }

    /** Parses the result of {@link #text}. */
    public static Optional<GroupLayout> read(String text) {
        String[] parts = text.split("=", 2);
        return parts.length < 2
                ? Optional.empty()
                : Optional.of(new GroupLayout(
                        parts[0],
                        Stream.of(parts[1].split(","))
                                .map(stage -> List.of(stage.split("\\+")))
                                .toList()));
    }

    /** Returns the stored form, such as {@code checkout=inventory+pricing,cart}. */
    public String text() {
        return stages.stream().map(stage -> String.join("+", stage)).collect(Collectors.joining(",", name + "=", ""));
    }

    public List<String> members() {
        return stages.stream().flatMap(List::stream).toList();
    }

    /** Returns the layout of the group that undoes this one. */
    public GroupLayout reversed() {
        List<List<String>> reversed = new ArrayList<>(stages);
        Collections.reverse(reversed);
        return new GroupLayout(name, reversed);
    }

    /** Returns the name of a member's workload, without its kind. */
    public static String app(String member) {
        return member.substring(member.indexOf('/') + 1);
    }

    public static WorkloadKind kind(String member) {
        return Stream.of(WorkloadKind.values())
                .filter(kind -> kind.app(app(member)).equals(member))
                .findFirst()
                .orElse(WorkloadKind.DEPLOYMENT);
    }

    /** Returns the stage of an app, counted from 1; 0 for an app that is not a member. */
    public int stage(String app) {
        return IntStream.rangeClosed(1, stages.size())
                .filter(stage ->
                        stages.get(stage - 1).stream().map(GroupLayout::app).anyMatch(app::equals))
                .findFirst()
                .orElse(0);
    }

    public boolean includes(String app) {
        return position(app) > 0;
    }

    /**
     * Returns a member's own release ID. Members cannot share an ID, because routes record their changes by ID and
     * several members can use one route. The IDs follow that of the group, so each can be computed from any other.
     */
    public String memberId(String groupId, String app) {
        return shifted(groupId, position(app));
    }

    /** The inverse of {@link #memberId}. */
    public String groupId(String memberId, String app) {
        return shifted(memberId, -position(app));
    }

    /** Counted from 1; 0 for an app that is not a member. */
    private int position(String app) {
        return members().stream().map(GroupLayout::app).toList().indexOf(app) + 1;
    }

    private static String shifted(String id, int offset) {
        int start = id.length() - ID_DIGITS;
        int range = RADIX * RADIX;
        int value = Math.floorMod(Integer.parseInt(id.substring(start), RADIX) + offset, range);
        return id.substring(0, start) + Integer.toString(range + value, RADIX).substring(1);
    }

    /** Describes the stages, such as {@code inventory, pricing → cart}. */
    public String describe() {
        return stages.stream().map(stage -> String.join(", ", stage)).collect(Collectors.joining(" → "));
    }
}
