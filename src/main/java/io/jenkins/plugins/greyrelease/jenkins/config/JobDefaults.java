package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Item;
import hudson.model.Job;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepArguments;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import jenkins.model.OptionalJobProperty;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.AncestorInPath;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.verb.POST;

/** The default arguments of a job's steps. Texts as typed, null for what is not set. */
public final class JobDefaults extends OptionalJobProperty<Job<?, ?>> {
    private String app;
    private String namespace;
    private String clusters;
    private String batches;
    private String approvers;

    /** Sets nothing. */
    @DataBoundConstructor
    public JobDefaults() {
        // the form calls setters
    }

    /**
     * The arguments of a step call, completed with the job's defaults for parameters that the step has.
     *
     * @param given by parameter name
     */
    public static Map<String, Object> under(Job<?, ?> job, StepSpec step, Map<String, Object> given) {
        JobDefaults defaults = job.getProperty(JobDefaults.class);
        return defaults == null ? given : ArgumentDefaults.under(step, defaults.values(), given);
    }

    private Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("app", app);
        values.put("namespace", namespace);
        values.put("clusters", clusters == null ? null : FormTexts.words(clusters));
        values.put("batches", batches);
        values.put("approvers", approvers == null ? null : FormTexts.words(approvers));
        return values;
    }

    /** Name of the Deployment. */
    public @CheckForNull String getApp() {
        return app;
    }

    /** Sets the name of the Deployment. */
    @DataBoundSetter
    public void setApp(String app) {
        this.app = FormTexts.orNull(app);
    }

    /** Where it lives, in every cluster. */
    public @CheckForNull String getNamespace() {
        return namespace;
    }

    /** Sets where it lives. */
    @DataBoundSetter
    public void setNamespace(String namespace) {
        this.namespace = FormTexts.orNull(namespace);
    }

    /** Names or {@code label:value} with commas between them, in order. */
    public @CheckForNull String getClusters() {
        return clusters;
    }

    /** Sets the clusters. */
    @DataBoundSetter
    public void setClusters(String clusters) {
        this.clusters = FormTexts.orNull(clusters);
    }

    /** Sizes with commas between them, in order. */
    public @CheckForNull String getBatches() {
        return batches;
    }

    /** Sets the sizes of the batches. */
    @DataBoundSetter
    public void setBatches(String batches) {
        this.batches = FormTexts.orNull(batches);
    }

    /** Users or groups with commas between them. */
    public @CheckForNull String getApprovers() {
        return approvers;
    }

    /** Sets who may approve. */
    @DataBoundSetter
    public void setApprovers(String approvers) {
        this.approvers = FormTexts.orNull(approvers);
    }

    /** Its form. */
    @Extension
    @Symbol("greyReleaseDefaults")
    public static class DescriptorImpl extends OptionalJobPropertyDescriptor {
        @Override
        public String getDisplayName() {
            return Language.current()
                    .say("page.default-arguments-of-steps", "Grey Release: default arguments of steps");
        }

        /** The fields of the steps that it stands for. */
        public List<FormField> getFields() {
            return List.of(
                    FormField.of(StepCatalog.CANARY_BATCH, "app"),
                    FormField.of(StepCatalog.CANARY_BATCH, "namespace"),
                    FormField.of(StepCatalog.CANARY_BATCH, "clusters"),
                    FormField.of(StepCatalog.CANARY_BATCH, "batches"),
                    FormField.of(StepCatalog.MANUAL_APPROVAL, "approvers"));
        }

        /** Whether it is a name. */
        @POST
        public FormValidation doCheckApp(@AncestorInPath Item job, @QueryParameter String value) {
            return check(job, "app", value);
        }

        /** Whether it is a name. */
        @POST
        public FormValidation doCheckNamespace(@AncestorInPath Item job, @QueryParameter String value) {
            return check(job, "namespace", value);
        }

        /** Whether these are sizes. */
        @POST
        public FormValidation doCheckBatches(@AncestorInPath Item job, @QueryParameter String value) {
            return check(job, "batches", value);
        }

        /** Whether each of them is, or selects, a cluster of the fleet. */
        @POST
        public FormValidation doCheckClusters(
                @AncestorInPath Item job, @QueryParameter String value, @QueryParameter String namespace) {
            if (job == null || !job.hasPermission(Item.CONFIGURE)) {
                return FormValidation.ok();
            }
            return ConfigForms.shown(ConfigForms.unknownClusters(job, namespace, value));
        }

        private static FormValidation check(Item job, String name, String value) {
            if (job == null || !job.hasPermission(Item.CONFIGURE) || FormTexts.orNull(value) == null) {
                return FormValidation.ok();
            }
            return ConfigForms.shown(StepArguments.problems(StepCatalog.CANARY_BATCH, name, value));
        }
    }
}
