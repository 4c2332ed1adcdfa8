package io.jenkins.plugins.greyrelease.approval;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Defines who may vote and how many votes are required.
 *
 * @param approvers users and groups; if empty, everyone with permission to approve
 * @param quorum the number of distinct users who must approve, at least 1
 * @param separateDuties whether users involved in the change are barred from approving it
 * @param delegates maps an approver to the delegate who may vote in their place
 * @param commentNeeded whether an approving vote counts only with a comment
 * @param window the times at which the run may continue; empty if unrestricted
 */
public record ApprovalRules(
        List<String> approvers,
        int quorum,
        boolean separateDuties,
        Map<String, String> delegates,
        boolean commentNeeded,
        Optional<ApprovalWindow> window) {
    public ApprovalRules {
        approvers = List.copyOf(approvers);
        delegates = Collections.unmodifiableMap(new LinkedHashMap<>(delegates));
    }
}
