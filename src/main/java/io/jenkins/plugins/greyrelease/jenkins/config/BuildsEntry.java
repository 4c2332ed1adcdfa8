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

/** Where Dockerfiles are built, as typed on the system page, valid or not; texts that are not set are null. */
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

    /** Name of the cluster that builds. */
    public @CheckForNull String getCluster() {
        return cluster;
    }

    /** The namespace of the builds. */
    public @CheckForNull String getNamespace() {
        return namespace;
    }

    /** Sets the namespace of the builds. */
    @DataBoundSetter
    public void setNamespace(String namespace) {
        this.namespace = FormTexts.orNull(namespace);
    }

    /** BuildKit's image. */
    public @CheckForNull String getImage() {
        return image;
    }

    /** Sets BuildKit's image. */
    @DataBoundSetter
    public void setImage(String image) {
        this.image = FormTexts.orNull(image);
    }

    /** Name of the Secret that the image is pulled with. */
    public @CheckForNull String getPullSecret() {
        return pullSecret;
    }

    /** Sets the name of the Secret that the image is pulled with. */
    @DataBoundSetter
    public void setPullSecret(String pullSecret) {
        this.pullSecret = FormTexts.orNull(pullSecret);
    }

    /** Id of the credentials that builders use for registries. */
    public @CheckForNull String getCredentialsId() {
        return credentialsId;
    }

    /** Sets the id of the credentials that builders use for registries. */
    @DataBoundSetter
    public void setCredentialsId(String credentialsId) {
        this.credentialsId = FormTexts.orNull(credentialsId);
    }

    /** The platform of the images. */
    public @CheckForNull String getPlatform() {
        return platform;
    }

    /** Sets the platform of the images. */
    @DataBoundSetter
    public void setPlatform(String platform) {
        this.platform = FormTexts.orNull(platform);
    }

    /** The CPU of a build. */
    public @CheckForNull String getCpu() {
        return cpu;
    }

    /** Sets the CPU of a build. */
    @DataBoundSetter
    public void setCpu(String cpu) {
        this.cpu = FormTexts.orNull(cpu);
    }

    /** The memory of a build. */
    public @CheckForNull String getMemory() {
        return memory;
    }

    /** Sets the memory of a build. */
    @DataBoundSetter
    public void setMemory(String memory) {
        this.memory = FormTexts.orNull(memory);
    }

    /** How long a build may take. */
    public @CheckForNull String getTimeout() {
        return timeout;
    }

    /** Sets how long a build may take. */
    @DataBoundSetter
    public void setTimeout(String timeout) {
        this.timeout = FormTexts.orNull(timeout);
    }

    /** As {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} takes it. */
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

    /** Its form: what it checks. */
    @Extension
    public static class DescriptorImpl extends Descriptor<BuildsEntry> {
        @Override
        public String getDisplayName() {
            return Language.current().say("page.builds", "Builds");
        }

        /** Whether it is a namespace. */
        @POST
        public FormValidation doCheckNamespace(@QueryParameter String cluster, @QueryParameter String namespace) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setNamespace(namespace);
            return ConfigForms.checkBegun(() -> FieldChecks.builds(entry.values(), "namespace"), cluster, namespace);
        }

        /** Whether it can be an image. */
        @POST
        public FormValidation doCheckImage(@QueryParameter String cluster, @QueryParameter String image) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setImage(image);
            return ConfigForms.checkBegun(() -> FieldChecks.builds(entry.values(), "image"), cluster, image);
        }

        /** Users with their passwords, and tokens. */
        @POST
        public ListBoxModel doFillCredentialsIdItems(@QueryParameter String credentialsId) {
            return ConfigForms.credentials(
                    credentialsId,
                    ConfigForms.kinds(StandardUsernamePasswordCredentials.class, StringCredentials.class));
        }

        /** Whether there are such credentials. */
        @POST
        public FormValidation doCheckCredentialsId(@QueryParameter String value) {
            return ConfigForms.checkCredentials(value, List::of);
        }

        /** Whether it is a platform. */
        @POST
        public FormValidation doCheckPlatform(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setPlatform(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "platform"));
        }

        /** Whether it is a quantity. */
        @POST
        public FormValidation doCheckCpu(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setCpu(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "cpu"));
        }

        /** Whether it is a quantity. */
        @POST
        public FormValidation doCheckMemory(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setMemory(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "memory"));
        }

        /** Whether it is a time. */
        @POST
        public FormValidation doCheckTimeout(@QueryParameter String value) {
            BuildsEntry entry = new BuildsEntry(null);
            entry.setTimeout(value);
            return ConfigForms.check(() -> FieldChecks.builds(entry.values(), "timeout"));
        }
    }
}
