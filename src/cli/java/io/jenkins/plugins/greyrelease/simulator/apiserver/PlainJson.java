package io.jenkins.plugins.greyrelease.simulator.apiserver;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * Models as JSON and back, without what fabric8 registers for its own clients: a fault in that would be on both sides
 * of a simulated connection and show in no test. {@link StrictDecoder} reads what others write.
 */
public final class PlainJson {

    public static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(MicroTimes.module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP))
            .build();

    private PlainJson() {}
}
