package io.jenkins.plugins.greyrelease.kube.client;

import java.io.IOException;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import okio.BufferedSource;
import okio.ForwardingSource;
import okio.Okio;

/**
 * Cancels responses that are larger than any API server would send, because responses are read into memory. It counts
 * uncompressed bytes. Watches and logs are not limited here; see {@link LineStream}.
 *
 * @param most the maximum response size in bytes
 */
record BoundedAnswers(long most) implements Interceptor {
    /** Twice the size of a single list of 5,000 pods of 25 KB each. */
    static final long MOST = 256L << 20;

    /** Thrown if a response is too large to hold in memory. */
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLongException(long most) {
            super("it has more than " + most + " bytes");
        }
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        boolean endless = chain.request().header(OpenStreams.NAME) != null;
        Response response = chain.proceed(chain.request());
        ResponseBody body = response.body();
        if (endless || body == null) {
            return response;
        }
        if (body.contentLength() > most) {
            response.close();
            throw new TooLongException(most);
        }
        return response.newBuilder().body(new Counted(body, most)).build();
    }

    private static final class Counted extends ResponseBody {
        private final ResponseBody body;
        private final BufferedSource source;

        Counted(ResponseBody body, long most) {
            this.body = body;
            this.source = Okio.buffer(new ForwardingSource(body.source()) {
                private long left = most;

                @Override
                public long read(Buffer sink, long bytes) throws IOException {
                    long read = super.read(sink, bytes);
                    left -= Math.max(read, 0);
                    if (left < 0) {
                        throw new TooLongException(most);
                    }
                    return read;
                }
            });
        }

        @Override
        public MediaType contentType() {
            return body.contentType();
        }

        @Override
        public long contentLength() {
            return body.contentLength();
        }

        @Override
        public BufferedSource source() {
            return source;
        }
    }
}
