package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code jiraChange}.
 *
 * @param issue key of the ticket; empty: the run creates its own
 * @param project where to create it
 * @param summary of a new ticket
 * @param type of a new ticket
 * @param fields of a new ticket, by Jira's ids
 * @param require allowed statuses; empty: any that is not closed
 * @param transitions of the ticket during the run
 * @param transitionFields what these may ask for, by Jira's ids or names
 * @param comment a line; empty: none
 */
public record JiraChangeArgs(
        Optional<String> issue,
        Optional<String> project,
        Optional<String> summary,
        String type,
        Map<String, Object> fields,
        List<String> require,
        TicketTransitions transitions,
        Map<String, Object> transitionFields,
        Optional<String> comment)
        implements ClusterlessTask {
    public static final Pattern KEY = Pattern.compile("[A-Z][A-Z0-9_]{1,254}-[1-9]\\d{0,17}");
    private static final Pattern PROJECT = Pattern.compile("[A-Z][A-Z0-9_]{1,254}");
    private static final int LONGEST_SUMMARY = 255;

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static JiraChangeArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(JiraChangeSpec.JIRA_CHANGE, given);
        JiraChangeArgs args = new JiraChangeArgs(
                reader.text("issue"),
                reader.text("project"),
                reader.text("summary"),
                reader.text("type").orElse("Task"),
                fields(reader, "fields", "[customfield_10010: 'x']"),
                reader.texts("require"),
                TicketTransitions.read(reader, reader.value("transition")),
                fields(reader, "transitionFields", "[resolution: 'Done']"),
                reader.text("comment"));
        args.together(reader);
        reader.end();
        return args;
    }

    private static Map<String, Object> fields(ArgumentReader reader, String parameter, String example) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (reader.value(parameter) instanceof Map<?, ?> map) {
            map.forEach((name, value) -> fields.put(String.valueOf(name), value));
        } else if (reader.has(parameter)) {
            reader.bad(parameter, "must be a map, such as " + example);
        }
        return fields;
    }

    private void together(ArgumentReader reader) {
        if (issue.filter(key -> !KEY.matcher(key).matches()).isPresent()) {
            reader.bad("issue", "must be the key of a ticket, such as CHG-12");
        }
        if (project.filter(key -> !PROJECT.matcher(key).matches()).isPresent()) {
            reader.bad("project", "must be the key of a project, such as CHG");
        }
        if (summary.filter(text -> text.length() > LONGEST_SUMMARY || text.contains("\n"))
                .isPresent()) {
            reader.bad("summary", "must be one line of at most " + LONGEST_SUMMARY + " characters");
        }
        if (!reader.has("issue") && (!reader.has("project") || !reader.has("summary"))) {
            reader.problem("give either 'issue', or 'project' and 'summary'");
        }
        if (reader.has("transitionFields") && !reader.has("transition")) {
            reader.misplaced("transitionFields", "is only for a 'transition', which is missing");
        }
        for (String name : List.of("project", "summary", "type", "fields")) {
            if (reader.has("issue") && reader.has(name)) {
                reader.misplaced(name, "is only for a ticket that is created, and 'issue' names one");
            }
        }
    }

    @Override
    public boolean isCheck() {
        return !require.isEmpty();
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new JiraChangeRun(host, this);
    }
}
