package org.jenkinsci.plugins.workflow.cps;

import groovy.lang.GroovyObjectSupport;
import java.io.Serializable;

public class DSL extends GroovyObjectSupport implements Serializable {
    private static final long serialVersionUID = 1L;

    DSL() {}

    @Override
    public Object invokeMethod(String name, Object args) {
        throw new UnsupportedOperationException();
    }
}
