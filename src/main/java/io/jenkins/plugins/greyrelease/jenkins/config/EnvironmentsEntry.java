package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.model.Descriptor;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** The settings for test environments as entered on the system page, possibly invalid. Unset strings are null. */
public final class EnvironmentsEntry implements Describable<EnvironmentsEntry> {

    private final String prefix;
    private String quota;
    private String maxCount;
    private String maxKeep;
    private String clusterDomain;

    @DataBoundConstructor
    public EnvironmentsEntry(String prefix) {
        this.prefix = FormTexts.orNull(prefix);
    }

    public @CheckForNull String getPrefix() {
        return prefix;
    }

    public @CheckForNull String getQuota() {
        return quota;
    }

    @DataBoundSetter
    public void setQuota(String quota) {
        this.quota = FormTexts.orNull(quota);
    }

    public @CheckForNull String getMaxCount() {
        return maxCount;
    }

    @DataBoundSetter
    public void setMaxCount(String maxCount) {
        this.maxCount = FormTexts.orNull(maxCount);
    }

    public @CheckForNull String getMaxKeep() {
        return maxKeep;
    }

    @DataBoundSetter
    public void setMaxKeep(String maxKeep) {
        this.maxKeep = FormTexts.orNull(maxKeep);
    }

    public @CheckForNull String getClusterDomain() {
        return clusterDomain;
    }

    @DataBoundSetter
    public void setClusterDomain(String clusterDomain) {
        this.clusterDomain = FormTexts.orNull(clusterDomain);
    }

    /** The values in the format that {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} accepts. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("prefix", prefix);
        values.put("quota", quota);
        values.put("maxCount", maxCount);
        values.put("maxKeep", maxKeep);
        values.put("clusterDomain", clusterDomain);
        return values;
    }

    /** Validates the form. */
    @Extension
    public static class DescriptorImpl extends Descriptor<EnvironmentsEntry> {

        @Override
        public String getDisplayName() {
            return Language.current().say("page.test-environments", "Test environments");
        }

        @POST
        public FormValidation doCheckPrefix(@QueryParameter String value) {
            return check("prefix", value);
        }

        @POST
        public FormValidation doCheckQuota(@QueryParameter String value) {
            return check("quota", value);
        }

        @POST
        public FormValidation doCheckMaxCount(@QueryParameter String value) {
            return check("maxCount", value);
        }

        @POST
        public FormValidation doCheckMaxKeep(@QueryParameter String value) {
            return check("maxKeep", value);
        }

        @POST
        public FormValidation doCheckClusterDomain(@QueryParameter String value) {
            return check("clusterDomain", value);
        }

        private static FormValidation check(String key, String value) {
            Map<String, Object> cluster =
                    Map.of("testEnvironments", Collections.singletonMap(key, FormTexts.orNull(value)));
            return ConfigForms.check(() -> FieldChecks.entry("clusters", cluster, "testEnvironments." + key));
        }
    }
}
