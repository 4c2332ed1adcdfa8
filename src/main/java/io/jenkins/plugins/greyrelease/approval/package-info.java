/**
 * The approval model: vote subjects, voting rules, quorums and the approval record. The classes are pure values. Users
 * are looked up through {@link io.jenkins.plugins.greyrelease.approval.ApproverDirectory}, and the time is passed in.
 */
package io.jenkins.plugins.greyrelease.approval;
