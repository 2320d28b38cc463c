package org.quorate.designfile;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

/// Decodes UTF-8, UTF-16 and Windows-1252.
///
/// The detectors of libraries count letters, and misread short files in Windows-1252: juniversalchardet takes `Größe` for Greek, and
/// ICU takes `niño` for ISO 8859-2. So a fixed rule chooses the charset.
public final class TextEncoding {

    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    /// The byte order mark, or two Latin letters.
    private static final Pattern BIG_ENDIAN = Pattern.compile("\\xFE\\xFF|(?:\\x00[^\\x00]){2}");
    private static final Pattern LITTLE_ENDIAN = Pattern.compile("\\xFF\\xFE|(?:[^\\x00]\\x00){2}");

    /// @param text without a byte order mark
    /// @param notes what was assumed
    public record Decoded(String text, List<FileProblem> notes) {}

    private TextEncoding() {
    }

    /// @param file the name for messages
    /// @throws UnusableFileException at the first byte that is no character
    public static Decoded decode(String file, byte[] bytes) throws UnusableFileException {
        Charset charset = charsetOf(bytes);
        CharBuffer characters = CharBuffer.allocate(bytes.length);
        boolean isDamaged = charset.newDecoder().decode(ByteBuffer.wrap(bytes), characters, true).isError();
        String text = characters.flip().toString();
        if (isDamaged) {
            throw new UnusableFileException(file, List.of(new FileProblem(Severity.ERROR, lineAt(text, text.length()), 0,
                    "A byte in this line is not valid UTF-8. Retype the character, or save the file as UTF-8.")));
        }
        if (charset.equals(WINDOWS_1252)) {
            int line = lineAt(text, CharMatcher.ascii().negate().indexIn(text));
            return new Decoded(text, List.of(new FileProblem(Severity.WARNING, line, 0,
                    "The text is not UTF-8, so it is read as Windows-1252. Check that accented letters are correct.")));
        }
        return new Decoded(text.startsWith("\uFEFF") ? text.substring(1) : text, List.of());
    }

    /// Decodes any bytes. Only the ASCII characters of the result are reliable.
    static String lenient(byte[] bytes) {
        return new String(bytes, charsetOf(bytes));
    }

    /// Whether the charset is an assumption, because the bytes are not Unicode.
    static boolean isAssumed(byte[] bytes) {
        return charsetOf(bytes).equals(WINDOWS_1252);
    }

    private static Charset charsetOf(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(bytes.length, 4), StandardCharsets.ISO_8859_1);
        if (BIG_ENDIAN.matcher(start).lookingAt()) {
            return StandardCharsets.UTF_16BE;
        }
        if (LITTLE_ENDIAN.matcher(start).lookingAt()) {
            return StandardCharsets.UTF_16LE;
        }
        // Windows-1252 would garble the intact letters of damaged UTF-8.
        return Utf8.isWellFormed(bytes) || hasUtf8Letter(bytes) ? StandardCharsets.UTF_8 : WINDOWS_1252;
    }

    private static boolean hasUtf8Letter(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).chars().anyMatch(c -> c > 0x7F && c != 0xFFFD);
    }

    private static int lineAt(String text, int index) {
        return 1 + CharMatcher.is('\n').countIn(text.substring(0, index));
    }
}
