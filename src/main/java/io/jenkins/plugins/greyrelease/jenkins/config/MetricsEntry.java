package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.metric.MetricSource;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** A source of metrics as typed on the system page, valid or not; texts that are not set are null. */
public final class MetricsEntry implements Describable<MetricsEntry> {
    private final String name;
    private final String type;
    private final String url;
    private String credentialsId;
    private String caCertificate;

    /**
     * A source that needs no credentials.
     *
     * @param name by which a step chooses it
     * @param type name of a {@link MetricSource}
     * @param url its address
     */
    @DataBoundConstructor
    public MetricsEntry(String name, String type, String url) {
        this.name = FormTexts.orNull(name);
        this.type = FormTexts.orNull(type);
        this.url = FormTexts.address(url);
    }

    /** By which a step chooses it. */
    public @CheckForNull String getName() {
        return name;
    }

    /** The kind of server. */
    public @CheckForNull String getType() {
        return type;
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

    /** As {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} takes it. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("type", type);
        values.put("url", url);
        values.put("credentialsId", credentialsId);
        values.put("caCertificate", caCertificate);
        return values;
    }

    /** Its form: what it offers and checks. */
    @Extension
    public static class DescriptorImpl extends ServerDescriptor.Named<MetricsEntry> {
        @Override
        String list() {
            return "metrics";
        }

        @Override
        public String getDisplayName() {
            return Language.current().say("page.source-of-metrics", "Source of metrics");
        }

        /** Those of this plugin and of others. */
        @POST
        public ListBoxModel doFillTypeItems(@QueryParameter String type) {
            return ConfigForms.names(new InstalledExtensions().all(MetricSource.class), type);
        }
    }
}
