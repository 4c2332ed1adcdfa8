package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.util.FormValidation;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.notify.NoticeForm;
import io.jenkins.plugins.greyrelease.notify.SignedJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import jenkins.model.Jenkins;
import org.jenkinsci.plugins.plaincredentials.StringCredentials;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.verb.POST;

/** A destination of notifications as typed on the system page, valid or not; texts that are not set are null. */
public final class NotifyEntry implements Describable<NotifyEntry> {
    private static final String LIST = "notify";

    private final String name;
    private final String url;
    private String form;
    private String secretId;
    private String credentialsId;
    private List<String> events;
    private String caCertificate;
    private String accounts;

    /**
     * A destination without a signature.
     *
     * @param name for messages
     * @param url its address
     */
    @DataBoundConstructor
    public NotifyEntry(String name, String url) {
        this.name = FormTexts.orNull(name);
        this.url = FormTexts.address(url);
    }

    /** For messages. */
    public @CheckForNull String getName() {
        return name;
    }

    /** Its address. */
    public @CheckForNull String getUrl() {
        return url;
    }

    /** Name of the form that it wants; null: the usual one. */
    public @CheckForNull String getForm() {
        return form;
    }

    /** Sets the name of the form that it wants. */
    @DataBoundSetter
    public void setForm(String form) {
        String name = FormTexts.orNull(form);
        this.form = SignedJson.NAME.equals(name) ? null : name;
    }

    /** Id of the secret text that signs notifications. */
    public @CheckForNull String getSecretId() {
        return secretId;
    }

    /** Sets the id of the secret text that signs notifications. */
    @DataBoundSetter
    public void setSecretId(String secretId) {
        this.secretId = FormTexts.orNull(secretId);
    }

    /** Id of a token, or of user and password. */
    public @CheckForNull String getCredentialsId() {
        return credentialsId;
    }

    /** Sets the id of a token, or of user and password. */
    @DataBoundSetter
    public void setCredentialsId(String credentialsId) {
        this.credentialsId = FormTexts.orNull(credentialsId);
    }

    /** The events that it gets; empty: all. */
    public List<String> getEvents() {
        return FormTexts.present(events);
    }

    /** Sets the events that it gets; each text may name several with commas between them. */
    @DataBoundSetter
    public void setEvents(List<String> events) {
        List<String> words = FormTexts.words(events);
        this.events = words.isEmpty() ? null : new ArrayList<>(words);
    }

    /** As {@link #getEvents}, for the form. */
    public String getEventsText() {
        return String.join(", ", getEvents());
    }

    /** What the receiver's certificate is checked against, in PEM form. */
    public @CheckForNull String getCaCertificate() {
        return caCertificate;
    }

    /** Sets what the receiver's certificate is checked against. */
    @DataBoundSetter
    public void setCaCertificate(String caCertificate) {
        this.caCertificate = FormTexts.orNull(caCertificate);
    }

    /** The Jenkins users of the chat's accounts, such as {@code U012AB3CD=alice}. */
    public @CheckForNull String getAccounts() {
        return accounts;
    }

    /** Sets the Jenkins users of the chat's accounts. */
    @DataBoundSetter
    public void setAccounts(String accounts) {
        this.accounts = FormTexts.orNull(accounts);
    }

    /** As {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} takes it. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("url", url);
        values.put("form", form);
        values.put("secretId", secretId);
        values.put("credentialsId", credentialsId);
        values.put("events", getEvents());
        values.put("caCertificate", caCertificate);
        values.put("accounts", accounts);
        return values;
    }

    /** Its form: what it offers and checks. */
    @Extension
    public static class DescriptorImpl extends ServerDescriptor.Named<NotifyEntry> {
        @Override
        String list() {
            return LIST;
        }

        @Override
        public String getDisplayName() {
            return Language.current().say("page.notification", "Notification");
        }

        /** Those of this plugin and of others. */
        @POST
        public ListBoxModel doFillFormItems(@QueryParameter String form) {
            return ConfigForms.names(new InstalledExtensions().all(NoticeForm.class), form);
        }

        /** Secret texts. */
        @POST
        public ListBoxModel doFillSecretIdItems(@QueryParameter String secretId) {
            return ConfigForms.credentials(secretId, ConfigForms.kinds(StringCredentials.class));
        }

        /** Whether there is such a secret. */
        @POST
        public FormValidation doCheckSecretId(
                @QueryParameter String secretId,
                @QueryParameter String name,
                @QueryParameter String url,
                @QueryParameter String form) {
            NotifyEntry entry = new NotifyEntry(null, null);
            entry.setForm(form);
            entry.setSecretId(secretId);
            return ConfigForms.checkBegun(
                    () -> ConfigForms.credentialsProblems(
                            secretId, FieldChecks.entry(LIST, entry.values(), "secretId")),
                    secretId,
                    name,
                    url);
        }

        /** Whether there are such events. */
        @POST
        public FormValidation doCheckEvents(@QueryParameter String value) {
            NotifyEntry entry = new NotifyEntry(null, null);
            entry.setEvents(FormTexts.words(value));
            return ConfigForms.check(() -> FieldChecks.entry(LIST, entry.values(), "events"));
        }

        /** Whether these are pairs, for a chat whose buttons are votes. */
        @POST
        public FormValidation doCheckAccounts(
                @QueryParameter String value, @QueryParameter String form, @QueryParameter String secretId) {
            NotifyEntry entry = new NotifyEntry(null, null);
            entry.setForm(form);
            entry.setSecretId(secretId);
            entry.setAccounts(value);
            return ConfigForms.check(() -> FieldChecks.entry(LIST, entry.values(), "accounts"));
        }

        /** Sends a test notification. Waits for the answer for a limited time. */
        @POST
        public FormValidation doSendTest(StaplerRequest2 request) {
            Jenkins.get().checkPermission(Jenkins.ADMINISTER);
            NotifyEntry entry = new NotifyEntry(request.getParameter("name"), request.getParameter("url"));
            entry.setForm(request.getParameter("form"));
            entry.setSecretId(request.getParameter("secretId"));
            entry.setCredentialsId(request.getParameter("credentialsId"));
            entry.setCaCertificate(request.getParameter("caCertificate"));
            return ConfigForms.tried(entry);
        }
    }
}
