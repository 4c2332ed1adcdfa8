package io.jenkins.plugins.greyrelease.simulator.apiserver;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * Converts models to and from JSON without the modules that fabric8 registers for its clients. A bug in those modules
 * would otherwise affect both ends of a simulated connection, and no test would detect it. {@link StrictDecoder} parses
 * client input.
 */
public final class PlainJson {

    public static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(MicroTimes.module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP))
            .build();

    private PlainJson() {}
}
