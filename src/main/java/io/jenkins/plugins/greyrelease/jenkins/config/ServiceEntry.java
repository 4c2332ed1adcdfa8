package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.util.FormValidation;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jenkinsci.plugins.plaincredentials.StringCredentials;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** Jira, SonarQube, GitLab or Prometheus as typed on the system page, valid or not; texts that are not set are null. */
public final class ServiceEntry implements Describable<ServiceEntry> {
    private final String url;
    private String credentialsId;
    private String caCertificate;
    private String webhookSecretId;
    private String accounts;
    private boolean publicComments;

    /**
     * A server without credentials.
     *
     * @param url its address
     */
    @DataBoundConstructor
    public ServiceEntry(String url) {
        this.url = FormTexts.address(url);
    }

    /** Its address. */
    public @CheckForNull String getUrl() {
        return url;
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

    /** What the server's certificate is checked against, in PEM form. */
    public @CheckForNull String getCaCertificate() {
        return caCertificate;
    }

    /** Sets what the server's certificate is checked against. */
    @DataBoundSetter
    public void setCaCertificate(String caCertificate) {
        this.caCertificate = FormTexts.orNull(caCertificate);
    }

    /** Id of the secret text that SonarQube signs its webhooks with. */
    public @CheckForNull String getWebhookSecretId() {
        return webhookSecretId;
    }

    /** Sets the id of the secret text that SonarQube signs its webhooks with. */
    @DataBoundSetter
    public void setWebhookSecretId(String webhookSecretId) {
        this.webhookSecretId = FormTexts.orNull(webhookSecretId);
    }

    /** The Jenkins users of Jira's accounts, such as {@code asmith=alice, bob=bob}. */
    public @CheckForNull String getAccounts() {
        return accounts;
    }

    /** Sets the Jenkins users of Jira's accounts. */
    @DataBoundSetter
    public void setAccounts(String accounts) {
        this.accounts = FormTexts.orNull(accounts);
    }

    /** Whether customers of Jira's service desks may read the comments of runs. */
    public boolean isPublicComments() {
        return publicComments;
    }

    /** Sets whether customers of Jira's service desks may read the comments of runs. */
    @DataBoundSetter
    public void setPublicComments(boolean publicComments) {
        this.publicComments = publicComments;
    }

    /** As {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} takes it. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("url", url);
        values.put("credentialsId", credentialsId);
        values.put("caCertificate", caCertificate);
        values.put("webhookSecretId", webhookSecretId);
        values.put("accounts", accounts);
        values.put("publicComments", publicComments ? true : null);
        return values;
    }

    /** Its form: what it offers and checks. */
    @Extension
    public static class DescriptorImpl extends ServerDescriptor<ServiceEntry> {
        @Override
        List<String> problems(String key, @CheckForNull String value) {
            return FieldChecks.service(Collections.singletonMap(key, value), key);
        }

        @Override
        public String getDisplayName() {
            return Language.current().say("page.server", "Server");
        }

        /** Secret texts. */
        @POST
        public ListBoxModel doFillWebhookSecretIdItems(@QueryParameter String webhookSecretId) {
            return ConfigForms.credentials(webhookSecretId, ConfigForms.kinds(StringCredentials.class));
        }

        /** Whether there is such a secret. */
        @POST
        public FormValidation doCheckWebhookSecretId(@QueryParameter String value) {
            return ConfigForms.checkCredentials(value, List::of);
        }

        /** Whether these are pairs. */
        @POST
        public FormValidation doCheckAccounts(@QueryParameter String value) {
            return ConfigForms.check(() -> problems("accounts", FormTexts.orNull(value)));
        }

        /** Whether it is an address. */
        @POST
        public FormValidation doCheckUrl(@QueryParameter String url, @QueryParameter String credentialsId) {
            return ConfigForms.checkBegun(() -> problems("url", FormTexts.address(url)), url, credentialsId);
        }
    }
}
