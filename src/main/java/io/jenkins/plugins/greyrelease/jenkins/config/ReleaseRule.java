package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.model.Descriptor;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.Map;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** One line of a folder's restriction: clusters, and the namespaces in them. What is not set is null. */
public final class ReleaseRule implements Describable<ReleaseRule> {
    private String clusters;
    private String namespaces;

    /** Every cluster, every namespace. */
    @DataBoundConstructor
    public ReleaseRule() {
        // the form calls setters, which narrow it
    }

    /** Names or {@code label:value} with commas between them; null: every cluster. */
    public @CheckForNull String getClusters() {
        return clusters;
    }

    /** Sets the clusters. */
    @DataBoundSetter
    public void setClusters(String clusters) {
        this.clusters = FormTexts.orNull(clusters);
    }

    /** Names with commas between them; null: every namespace. */
    public @CheckForNull String getNamespaces() {
        return namespaces;
    }

    /** Sets the namespaces. */
    @DataBoundSetter
    public void setNamespaces(String namespaces) {
        this.namespaces = FormTexts.orNull(namespaces);
    }

    ReleaseScope scope() {
        return new ReleaseScope(FormTexts.words(clusters), FormTexts.words(namespaces));
    }

    /** Its form. */
    @Extension
    @Symbol("greyReleaseRule")
    public static class DescriptorImpl extends Descriptor<ReleaseRule> {
        @Override
        public String getDisplayName() {
            return Language.current().say("page.clusters-and-namespaces", "Clusters and namespaces");
        }

        /** Whether each of them is, or selects, a cluster of the fleet. */
        @POST
        public FormValidation doCheckClusters(@QueryParameter String value) {
            return ConfigForms.check(() -> ConfigForms.unknownClusters(value));
        }

        /** Whether these are names of namespaces. */
        @POST
        public FormValidation doCheckNamespaces(@QueryParameter String value) {
            return ConfigForms.check(
                    () -> FieldChecks.entry("clusters", Map.of("namespaces", FormTexts.words(value)), "namespaces"));
        }
    }
}
