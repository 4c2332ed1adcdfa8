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
 * Cancels answers that are longer than any API server's, because answers are read into memory. Counts uncompressed
 * bytes. Does not limit watches and logs, see {@link LineStream}.
 *
 * @param most bytes of an answer
 */
record BoundedAnswers(long most) implements Interceptor {
    /** Twice what 5,000 pods of 25 KB take, all in one list. */
    static final long MOST = 256L << 20;

    /** The answer is too long to hold in memory. */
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
