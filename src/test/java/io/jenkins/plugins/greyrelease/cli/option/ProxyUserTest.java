package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Authenticator.RequestorType;
import java.net.PasswordAuthentication;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyUserTest {
    private static String credentialsFor(String variable, String value, String host, int port, RequestorType who) {
        PasswordAuthentication found = new ProxyUser(Map.of(variable, value))
                .requestPasswordAuthenticationInstance(host, null, port, "http", "", "basic", null, who);
        return found == null ? "nobody" : found.getUserName() + " " + new String(found.getPassword());
    }

    @ParameterizedTest
    @CsvSource({
        "HTTPS_PROXY, http://ann:s3cret@proxy.corp:3128, ann s3cret",
        "https_proxy, ann:s3cret@proxy.corp:3128/, ann s3cret",
        "HTTP_PROXY, http://ann:a%40b%3Ac+d@proxy.corp, ann a@b:c+d",
        "http_proxy, http://ann:100%sure@x@PROXY.corp:3128, ann 100%sure@x",
        "HTTPS_PROXY, http://proxy.corp:3128, nobody",
        "HTTPS_PROXY, http://ann:s3cret@proxy.corp:8080, nobody",
        "HTTPS_PROXY, http://ann:s3cret@other.corp:3128, nobody",
        "NO_PROXY, http://ann:s3cret@proxy.corp:3128, nobody",
    })
    void proxyGetsItsCredentialsFromTheEnvironment(String variable, String value, String who) {
        assertThat(credentialsFor(variable, value, "proxy.corp", 3128, RequestorType.PROXY))
                .isEqualTo(who);
    }

    @Test
    void serversNeverReceiveTheProxyPassword() {
        assertThat(credentialsFor(
                        "HTTPS_PROXY", "http://ann:s3cret@proxy.corp:3128", "proxy.corp", 3128, RequestorType.SERVER))
                .isEqualTo("nobody");
    }
}
