<?xml version="1.0" encoding="UTF-8"?>
<!-- False positives of SpotBugs. The Jenkins parent POM finds this file by its name. -->
<FindBugsFilter>
  <!-- Generated from src/main/openapi, never edited -->
  <Match>
    <Package name="~io\.jenkins\.plugins\.greyrelease\.(harbor|jira)\.api.*"/>
  </Match>
  <!-- The fixed path at which Kubernetes mounts a pod's ServiceAccount -->
  <Match>
    <Class name="io.jenkins.plugins.greyrelease.kube.client.ClusterCredentials$ServiceAccount"/>
    <Bug pattern="DMI_HARDCODED_ABSOLUTE_FILENAME"/>
  </Match>
  <!-- The switch covers every constant of its enum -->
  <Match>
    <Class name="io.jenkins.plugins.greyrelease.release.fleet.FleetTracker"/>
    <Method name="reached"/>
    <Bug pattern="SF_SWITCH_NO_DEFAULT"/>
  </Match>
  <!-- The arguments are used only before the step starts, and need not be serializable -->
  <Match>
    <Class name="io.jenkins.plugins.greyrelease.jenkins.stage.StagedCall"/>
    <Field name="arguments"/>
    <Bug pattern="SE_TRANSIENT_FIELD_NOT_RESTORED"/>
  </Match>
</FindBugsFilter>
