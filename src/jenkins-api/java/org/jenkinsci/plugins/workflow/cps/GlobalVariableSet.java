package org.jenkinsci.plugins.workflow.cps;

import hudson.ExtensionPoint;
import hudson.model.Run;
import java.util.Collection;

public abstract class GlobalVariableSet implements ExtensionPoint {
    public Collection<GlobalVariable> forRun(Run<?, ?> run) {
        throw new UnsupportedOperationException();
    }
}
