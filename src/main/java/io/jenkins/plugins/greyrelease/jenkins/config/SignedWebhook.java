package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.model.UnprotectedRootAction;
import hudson.security.csrf.CrumbExclusion;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;

/**
 * An address of Jenkins where another service sends messages. There is no login: the receiver has to refuse a message
 * that is not signed with a secret of the configuration.
 */
public abstract class SignedWebhook implements UnprotectedRootAction {
    private static final int LONGEST = 1 << 20;

    /** No link: there is nothing for people to see. */
    @Override
    public @CheckForNull String getIconFileName() {
        return null;
    }

    /** The message; empty if it is too long, which is answered then. */
    protected static Optional<byte[]> body(StaplerRequest2 request, StaplerResponse2 response, String tooLong)
            throws IOException {
        byte[] body = request.getInputStream().readNBytes(LONGEST + 1);
        if (body.length > LONGEST) {
            answer(response, HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE, tooLong);
            return Optional.empty();
        }
        return Optional.of(body);
    }

    /** Answers in plain text. */
    protected static void answer(StaplerResponse2 response, int status, String words) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getOutputStream().write(words.getBytes(StandardCharsets.UTF_8));
    }

    /** Other services have no crumb; the signature protects their requests. For one address, and none below it. */
    protected abstract static class CrumbFree extends CrumbExclusion {
        private final String path;

        protected CrumbFree(String urlName) {
            path = "/" + urlName;
        }

        @Override
        public boolean process(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            String asked = request.getPathInfo();
            if (asked == null || !asked.equals(path) && !asked.equals(path + "/")) {
                return false;
            }
            chain.doFilter(request, response);
            return true;
        }
    }
}
