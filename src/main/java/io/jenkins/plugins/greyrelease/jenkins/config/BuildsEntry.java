package io.jenkins.plugins.greyrelease.jenkins.config;

import com.cloudbees.plugins.credentials.common.StandardUsernamePasswordCredentials;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.model.Descriptor;
import hudson.util.FormValidation;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jenkinsci.plugins.plaincredentials.StringCredentials;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** The settings for Dockerfile builds as entered on the system page, possibly invalid. Unset strings are null. */
public final class BuildsEntry implements Describable<BuildsEntry> {
    private final String cluster;
    private String namespace;
    private String image;
    private String pullSecret;
    private String credentialsId;
    private String platform;
    private String cpu;
    private String memory;
    private String timeout;

    /** @param cluster name of a cluster of the fleet */
    @DataBoundConstructor
    public BuildsEntry(String cluster) {
        this.cluster = FormTexts.orNull(cluster);
    }

    public @CheckForNull String getCluster() {
        return cluster;
    }

    public @CheckForNull String getNamespace() {
        return namespace;
    }

    @DataBoundSetter
    public void setNamespace(String namespace) {
        this.namespace = FormTexts.orNull(namespace);
    }

    /** The BuildKit image. */
    public @CheckForNull String getImage() {
        return image;
    }

    @DataBoundSetter
    public void setImage(String image) {
        this.image = FormTexts.orNull(image);
    }

    /** The name of the pull Secret for the BuildKit image. */
    public @CheckForNull String getPullSecret() {
        return pullSecret;
    }

    @DataBoundSetter
    public void setPullSecret(String pullSecret) {
        this.pullSecret = FormTexts.orNull(pullSecret);
    }

    /** Id of the credentials that builders use for registries. */
    public @CheckForNull String getCredentialsId() {
        return credentialsId;
    }

    @DataBoundSetter
    public void setCredentialsId(String credentialsId) {
        this.credentialsId = FormTexts.orNull(credentialsId);
    }

    public @CheckForNull String getPlatform() {
        return platform;
    }

    @DataBoundSetter
    public void setPlatform(String platform) {
        this.platform = FormTexts.orNull(platform);
    }

    /** The CPU request and limit of a build. */
    public @CheckForNull String getCpu() {
        return cpu;
    }

    @DataBoundSetter
    public void setCpu(String cpu) {
        this.cpu = FormTexts.orNull(cpu);
    }

    /** The memory request and limit of a build. */
    public @CheckForNull String getMemory() {
        return memory;
    }

    @DataBoundSetter
    public void setMemory(String memory) {
        this.memory = FormTexts.orNull(memory);
    }

    public @CheckForNull String getTimeout() {
        return timeout;
    }

    @DataBoundSetter
    public void setTimeout(String timeout) {
        this.timeout = FormTexts.orNull(timeout);
    }

    /** The values in the format that {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} accepts. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("cluster", cluster);
        values.put("namespace", namespace);
        values.put("image", image);
        values.put("pullSecret", pullSecret);
        values.put("credentialsId", credentialsId);
        values.put("platform", platform);
        values.put("cpu", cpu);
        values.put("memory", memory);
        values.put("timeout", timeout);
        return values;
    }

    /** Validates the form. */
    @Extension
    public static class DescriptorImpl extends Descriptor<BuildsEntry> {
        @Override
        public String getDisplayName() {
            return Language.current().say("page.builds", "Builds");
        }

        @POST
        public FormValidation doCheckNamespace(@QueryParameter String cluster, @QueryParameter String namespace) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setNamespace(namespace);
            return ConfigForms.checkUnlessEmpty(
                    () -> FieldChecks.builds(entry.values(), "namespace"), cluster, namespace);
        }

        @POST
        public FormValidation doCheckImage(@QueryParameter String cluster, @QueryParameter String image) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setImage(image);
            return ConfigForms.checkUnlessEmpty(() -> FieldChecks.builds(entry.values(), "image"), cluster, image);
        }

        /** Lists username/password and secret text credentials. */
        @POST
        public ListBoxModel doFillCredentialsIdItems(@QueryParameter String credentialsId) {
            return ConfigForms.credentials(
                    credentialsId,
                    ConfigForms.kinds(StandardUsernamePasswordCredentials.class, StringCredentials.class));
        }

        /** Checks that the credentials exist. */
        @POST
        public FormValidation doCheckCredentialsId(@QueryParameter String value) {
            return ConfigForms.checkCredentials(value, List::of);
        }

        @POST
        public FormValidation doCheckPlatform(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setPlatform(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "platform"));
        }

        @POST
        public FormValidation doCheckCpu(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setCpu(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "cpu"));
        }

        @POST
        public FormValidation doCheckMemory(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setMemory(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "memory"));
        }

        @POST
        public FormValidation doCheckTimeout(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setTimeout(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "timeout"));
        }
    }
}
