package org.jenkinsci.plugins.workflow.actions;

import hudson.model.Action;
import java.util.Map;
import org.jenkinsci.plugins.workflow.graph.FlowNode;

public abstract class ArgumentsAction implements Action {
    public static Map<String, Object> getArguments(FlowNode n) {
        throw new UnsupportedOperationException();
    }
}
