package io.jenkins.plugins.greyrelease.harbor;

import io.jenkins.plugins.greyrelease.harbor.HarborPolicy.Filter;
import io.jenkins.plugins.greyrelease.harbor.api.model.Artifact;
import io.jenkins.plugins.greyrelease.harbor.api.model.ReplicationEnd;
import io.jenkins.plugins.greyrelease.harbor.api.model.ReplicationExecution;
import io.jenkins.plugins.greyrelease.harbor.api.model.ReplicationFilter;
import io.jenkins.plugins.greyrelease.harbor.api.model.ReplicationPolicy;
import io.jenkins.plugins.greyrelease.harbor.api.model.ReplicationTask;
import io.jenkins.plugins.greyrelease.harbor.api.model.ScanReport;
import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.http.HttpFailure.Reason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the models of the generated client to plain values. Any field of a model may be null. */
final class HarborAnswers {
    private static final Pattern LAST_NUMBER = Pattern.compile(".*/(\\d{1,18})/?");

    private HarborAnswers() {}

    static HarborPolicy policy(ReplicationPolicy read) {
        List<ReplicationFilter> filters = Optional.ofNullable(read.getFilters()).orElse(List.of());
        return new HarborPolicy(
                number(read.getId()),
                text(read.getName()),
                Boolean.TRUE.equals(read.getEnabled()),
                end(read.getSrcRegistry()),
                end(read.getDestRegistry()),
                text(read.getDestNamespace()),
                Optional.ofNullable(read.getDestNamespaceReplaceCount()).orElse(-1),
                filters.stream().map(HarborAnswers::filter).toList());
    }

    private static Filter filter(ReplicationFilter read) {
        String pattern = Objects.toString(read.getValue(), "");
        return new Filter(text(read.getType()), pattern, "excludes".equals(read.getDecoration()));
    }

    /** Returns empty for the local Harbor (id 0), whose URL is not one that other systems use. */
    private static Optional<String> end(ReplicationEnd read) {
        return Optional.ofNullable(read).filter(end -> number(end.getId()) != 0).map(end -> text(end.getUrl()));
    }

    static SyncProgress progress(ReplicationExecution read) {
        int ended = count(read.getSucceed()) + count(read.getFailed()) + count(read.getStopped());
        return new SyncProgress(text(read.getStatus()), text(read.getStatusText()), ended, count(read.getTotal()));
    }

    /** Tasks name their resource like {@code shop/cart [2 item(s) in total]}. */
    static Optional<String> task(List<ReplicationTask> read, String repository) {
        return read.stream()
                .filter(task -> text(task.getSrcResource())
                        .replaceFirst("[ :@\\[].*", "")
                        .equals(repository))
                .map(task -> text(task.getStatus()))
                .findFirst();
    }

    static List<String> tags(Artifact read) {
        return Optional.ofNullable(read.getTags()).orElse(List.of()).stream()
                .map(tag -> text(tag.getName()))
                .toList();
    }

    /**
     * There is one report for each scanner or format. Returns an unfinished report if there is one, otherwise the
     * worst.
     */
    static Optional<Scan> scan(Artifact read) {
        Map<String, ScanReport> reports =
                Optional.ofNullable(read.getScanOverview()).orElse(Map.of());
        return new TreeMap<>(reports)
                .values().stream()
                        .map(HarborAnswers::scan)
                        .reduce((a, b) -> a.done() && (!b.done() || worse(b, a)) ? b : a);
    }

    /** An unknown severity ranks above every severity except critical. */
    private static boolean worse(Scan one, Scan other) {
        int difference = known(one).compareTo(known(other));
        return difference == 0 ? one.unknown() && !other.unknown() : difference > 0;
    }

    private static Severity known(Scan scan) {
        Severity known = scan.severity().orElse(Severity.NONE);
        return scan.unknown() && known != Severity.CRITICAL ? Severity.HIGH : known;
    }

    private static Scan scan(ScanReport read) {
        Map<String, Integer> counts = Optional.ofNullable(read.getSummary())
                .map(summary -> summary.getSummary())
                .orElse(Map.of());
        int percent = Optional.ofNullable(read.getCompletePercent()).orElse(100);
        return new Scan(text(read.getScanStatus()), percent, Severity.of(text(read.getSeverity())), counts);
    }

    /**
     * Reads the execution id from the Location header.
     *
     * @throws HttpFailure if the header has no id
     */
    static long number(Map<String, List<String>> headers, String system) {
        String location = headers.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("Location"))
                .map(header -> header.getValue().get(0))
                .findFirst()
                .orElse("");
        Matcher number = LAST_NUMBER.matcher(location);
        if (!number.matches()) {
            throw new HttpFailure(
                    system,
                    "start a replication",
                    Reason.UNEXPECTED,
                    201,
                    "it does not say which execution it began",
                    "");
        }
        return Long.parseLong(number.group(1));
    }

    static HttpFailure unreadable(String system) {
        // Omit the parser's exception, because it quotes the response.
        return HttpFailure.unexpected(
                system,
                "read what Harbor answered",
                "it is not what Harbor 2.x answers",
                "is this a Harbor, and not a proxy's page?");
    }

    private static String text(String read) {
        return read == null ? "" : read;
    }

    private static long number(Long read) {
        return read == null ? 0 : read;
    }

    private static int count(Integer read) {
        return read == null ? 0 : read;
    }
}
