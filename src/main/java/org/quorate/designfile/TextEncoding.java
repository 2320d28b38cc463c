package org.quorate.designfile;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

/// The text that bytes are: UTF-8, UTF-16 as Windows saves it, or Windows-1252 where that is plain.
public final class TextEncoding {

    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /// @param text without a byte order mark
    /// @param notes what was assumed
    public record Decoded(String text, List<FileProblem> notes) {}

    private TextEncoding() {
    }

    /// @param file the name for messages
    /// @throws UnusableFileException if it is no text in one of them
    public static Decoded decode(String file, byte[] bytes) throws UnusableFileException {
        Optional<Charset> wide = wide(bytes);
        if (wide.isPresent()) {
            return new Decoded(withoutMark(new String(bytes, wide.get())), List.of());
        }
        // cheaper than a decoder that reports, which is asked only where a byte may have been replaced
        String text = new String(bytes, StandardCharsets.UTF_8);
        int line = text.indexOf('\uFFFD') < 0 ? 0 : firstWrongLine(bytes);
        if (line == 0) {
            return new Decoded(withoutMark(text), List.of());
        }
        if (!isPlainWindows(bytes)) {
            throw new UnusableFileException(
                    file,
                    List.of(new FileProblem(Severity.ERROR, line, 0,
                            "This byte is not valid UTF-8. Save the file as UTF-8, for example with "
                                    + "iconv -f WINDOWS-1252 -t UTF-8.")));
        }
        return new Decoded(new String(bytes, WINDOWS_1252), List.of(new FileProblem(Severity.INFO, line, 0,
                "The text is not UTF-8, so it is read as Windows-1252. Check that accented letters are correct.")));
    }

    /// Decodes any bytes. Only the ASCII characters of the result are reliable.
    static String lenient(byte[] bytes) {
        return new String(bytes, wide(bytes).orElse(StandardCharsets.UTF_8));
    }

    private static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /// UTF-16 by its mark, or by a first character from ASCII
    private static Optional<Charset> wide(byte[] bytes) {
        if (bytes.length < 2 || bytes.length % 2 != 0) {
            return Optional.empty();
        }
        int first = (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        boolean plain = bytes.length >= 4;
        if (first == 0xfeff || plain && isAscii(bytes[1]) && bytes[0] == 0 && bytes[2] == 0 && isAscii(bytes[3])) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        return first == 0xfffe || plain && isAscii(bytes[0]) && bytes[1] == 0 && isAscii(bytes[2]) && bytes[3] == 0
                ? Optional.of(StandardCharsets.UTF_16LE)
                : Optional.empty();
    }

    private static boolean isAscii(byte b) {
        return b >= ' ' || b == '\n' || b == '\r' || b == '\t';
    }

    /// counted from 1; 0: there is none
    private static int firstWrongLine(byte[] bytes) {
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        if (!StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), valid, true).isError()) {
            return 0;
        }
        valid.flip();
        return 1 + (int) valid.chars().filter(c -> c == '\n').count();
    }

    /// Whether each byte beyond ASCII stands alone, as letters with accents do: two in a row are damaged UTF-8 or another encoding.
    private static boolean isPlainWindows(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            int b = bytes[i] & 0xff;
            boolean undefined = b == 0x81 || b == 0x8d || b == 0x8f || b == 0x90 || b == 0x9d;
            boolean control = b < ' ' && b != '\n' && b != '\r' && b != '\t';
            boolean half = b >= 0xc0 && (i + 1 == bytes.length || (bytes[i + 1] & 0xff) >= 0x80);
            if (undefined || control || half) {
                return false;
            }
        }
        return true;
    }
}
