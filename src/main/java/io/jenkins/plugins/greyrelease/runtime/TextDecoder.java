package io.jenkins.plugins.greyrelease.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Text from the bytes of a file that somebody saved: UTF-8, UTF-16 or UTF-32, with or without a byte-order mark.
 * Without one they are told apart as YAML and JSON have it, by where the zeros of the first character are. PowerShell,
 * for one, writes UTF-16.
 */
public final class TextDecoder {
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    private static final char MARK = '\uFEFF';
    private static final byte[] ZIP = {'P', 'K', 3, 4};
    private static final byte[] OLD_OFFICE = {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0};

    private TextDecoder() {}

    /**
     * The text, without its byte-order mark.
     *
     * @throws EncodingException if it is none in these encodings
     */
    public static String decode(byte[] bytes) throws EncodingException {
        Charset charset = charset(bytes);
        // Validated first: a strict decoder would keep a second copy of the text, with two bytes for each character.
        int wrong = firstWrong(bytes, charset);
        if (wrong >= 0) {
            throw new EncodingException(problem(bytes, charset, wrong));
        }
        byte[] mark = String.valueOf(MARK).getBytes(charset);
        int start = startsWith(bytes, mark) ? mark.length : 0;
        return new String(bytes, start, bytes.length - start, charset);
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    /**
     * The text of a file that should be small. Never more is read than that, whatever was said of its length: a file
     * can grow, and {@code /dev/zero} has neither a length nor an end.
     *
     * @param most bytes
     * @throws EncodingException if it has more, or is no text
     */
    public static String read(InputStream in, int most) throws IOException {
        byte[] bytes = in.readNBytes(most + 1);
        if (bytes.length > most) {
            throw new EncodingException("has more than " + most + " bytes, the most that is read of such a file");
        }
        return decode(bytes);
    }

    /** As above, of a file on this machine. */
    public static String read(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, most);
        }
    }

    /** Whether it is UTF-8 without a byte-order mark, the one form that programs read which do not look for others. */
    public static boolean isPlain(byte[] bytes) throws EncodingException {
        return Arrays.equals(bytes, decode(bytes).getBytes(StandardCharsets.UTF_8));
    }

    private static Charset charset(byte[] bytes) {
        int[] first = new int[4];
        Arrays.fill(first, 1);
        for (int i = 0; i < Math.min(4, bytes.length); i++) {
            first[i] = bytes[i] & 0xff;
        }
        boolean wide = bytes.length >= 4;
        if (wide && first[0] == 0 && first[1] == 0) {
            return UTF_32BE;
        }
        if (wide && first[2] == 0 && first[3] == 0 && (first[1] == 0 || first[0] == 0xff && first[1] == 0xfe)) {
            return UTF_32LE;
        }
        if (first[0] == 0xfe && first[1] == 0xff || first[0] == 0 && first[1] != 0) {
            return StandardCharsets.UTF_16BE;
        }
        if (first[0] == 0xff && first[1] == 0xfe || first[0] != 0 && first[1] == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    private static String problem(byte[] bytes, Charset charset, int wrong) {
        if (startsWith(bytes, ZIP) || startsWith(bytes, OLD_OFFICE)) {
            return "is not text: it is an Excel workbook, another office document or a ZIP archive. If it is a"
                    + " spreadsheet, save the sheet as 'CSV UTF-8'";
        }
        if (charset != StandardCharsets.UTF_8) {
            return "begins as " + charset + " text, but is not; save it as UTF-8";
        }
        int line = 1;
        for (int i = 0; i < wrong; i++) {
            line += bytes[i] == '\n' ? 1 : 0;
        }
        String guess = chinese(bytes, wrong) ? "GB18030 (Chinese Windows)" : "an older encoding, such as Windows-1252";
        String from = chinese(bytes, wrong) ? "GB18030" : "WINDOWS-1252";
        return "is not UTF-8 text: line " + line + " has the byte 0x"
                + String.format("%02X", bytes[wrong]) + ". If it is text in " + guess
                + ", save it as UTF-8: in an editor, or with iconv -f " + from + " -t UTF-8";
    }

    /** The index of the first byte that cannot be decoded, or -1. */
    private static int firstWrong(byte[] bytes, Charset charset) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        var decoder = charset.newDecoder();
        var out = CharBuffer.allocate(4096);
        CoderResult result;
        do {
            result = decoder.decode(in, out.clear(), true);
        } while (result.isOverflow());
        return result.isError() ? Math.min(in.position(), bytes.length - 1) : -1;
    }

    /** Whether bytes above ASCII come in pairs, as the usual characters of GB18030 do, at least two in a row. */
    private static boolean chinese(byte[] bytes, int from) {
        int run = 0;
        while (from + run < bytes.length && (bytes[from + run] & 0xff) > 0xa0) {
            run++;
        }
        return run >= 4 && run % 2 == 0;
    }

    /** Bytes that are no text, or too many. The message says why and what to do; it goes on after the file's name. */
    public static final class EncodingException extends IOException {
        private static final long serialVersionUID = 1L;

        private EncodingException(String problem) {
            super(problem);
        }
    }
}
