package io.jenkins.plugins.greyrelease.jenkins.step;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import hudson.model.Run;
import hudson.model.TextParameterDefinition;
import io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsMarkup;
import io.jenkins.plugins.greyrelease.jenkins.approval.VoteOrigin;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.StepTasks;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs.Comment;
import io.jenkins.plugins.greyrelease.step.approval.VoteRequest;
import java.util.ArrayList;
import java.util.List;
import org.kohsuke.stapler.Stapler;

/** What a vote's form has between the question and the buttons: the briefing, and a field for a comment. */
public final class VoteField extends TextParameterDefinition {
    private static final long serialVersionUID = 1L;

    private final String question;
    private final ArrayList<String> briefing;
    private final Comment comment;
    private final String approval;
    /** The question and the briefing with their codes; null: stored by an earlier version. */
    private final String questionMessage;

    private final String briefingMessages;

    /** @param approval its id */
    VoteField(VoteRequest asked, String approval) {
        super(RoundContext.COMMENT, "", "");
        this.question = asked.question().text();
        this.briefing = new ArrayList<>(Message.texts(asked.briefing()));
        this.briefingMessages = Message.store(asked.briefing());
        this.questionMessage = Message.store(List.of(asked.question()));
        this.comment = asked.comment();
        this.approval = approval;
    }

    Message question() {
        return Message.load(questionMessage, List.of(question)).get(0);
    }

    Comment comment() {
        return comment;
    }

    /** Whether to ask for a comment. */
    public boolean isCommented() {
        return comment != Comment.NONE;
    }

    /** The question, where a dialog shows the fields: in its title, Jenkins drops capital letters and digits. */
    public String getQuestion() {
        return Stapler.getCurrentRequest2().getRequestURI().endsWith("/dialog")
                ? Language.current().of(question())
                : "";
    }

    /** The briefing as HTML. */
    public String getBriefing() {
        return briefing.isEmpty()
                ? ""
                : new ApprovalsMarkup(PageReader.current()).summary(Message.load(briefingMessages, briefing));
    }

    public String getApproval() {
        return approval;
    }

    /** Where votes are sent to, below Jenkins' own URL. */
    public String getVotes() {
        return StepTasks.path(Stapler.getCurrentRequest2().findAncestorObject(Run.class)) + "grey-approvals/vote";
    }

    /** The label of the field. Blue Ocean sends no fields with a no. */
    @Override
    public String getDescription() {
        Language language = Language.current();
        String label = comment == Comment.REQUIRED
                ? language.say(
                        "page.your-comment-without-one-an", "Your comment: without one an approval does not count")
                : language.say("page.your-comment-if-you-have", "Your comment, if you have one");
        return VoteOrigin.current().equals(VoteOrigin.BLUE_OCEAN)
                ? label + ". "
                        + language.say(
                                "page.to-say-no-with-a", "To say no with a comment, vote on the run's page Approvals")
                : label;
    }

    /** The type by which Blue Ocean knows how to show the field. */
    @Override
    public String getType() {
        return TextParameterDefinition.class.getSimpleName();
    }

    /**
     * The comment in a form: Jenkins drops the fields of an input that is rejected.
     *
     * @param form what Jenkins' forms send as {@code json}; null: there is none
     */
    static String sent(String form) {
        if (form == null) {
            return "";
        }
        try {
            JsonNode fields = Json.readTree(form).path("parameter");
            for (JsonNode field :
                    fields.isArray() ? fields : Json.createArrayNode().add(fields)) {
                if (field.path("name").asText().equals(RoundContext.COMMENT)) {
                    return field.path("value").asText();
                }
            }
            return "";
        } catch (JsonProcessingException e) {
            // an answer that no form of Jenkins has sent
            return "";
        }
    }
}
