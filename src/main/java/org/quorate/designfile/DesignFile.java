package org.quorate.designfile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;

/// Designs in files.
public final class DesignFile {

    /// no design is larger
    private static final long MAX_BYTES = 64L * 1024 * 1024;

    /// what git and diff3 write where two changes meet
    private static final Pattern CONFLICT = Pattern.compile("(?m)^<<<<<<< \\S{1,60}");

    private DesignFile() {
    }

    /// @throws UnusableFileException if the file is there and holds no usable design
    /// @throws IOException           if it cannot be read; the message is a sentence for users
    public static DesignText.Parsed read(Path file) throws IOException, UnusableFileException {
        return DesignText.parse(FileNames.of(file), readText(file));
    }

    /// Writes a design in one step: the file has the old content or the new one, at any moment. The content before it
    /// stays beside it as `NAME.bak`, or for good as `NAME.v0.bak` when it has an older version of the format. Links are
    /// followed, permissions are kept. A file that says it all as it is stays untouched. For a user's design, use [OutputFiles].
    ///
    /// @param comments of the text that the design came from, which is changed only where the design has changed
    /// @throws IOException if it cannot be written; the message is a sentence for users, the file is as it was
    public static void write(Path file, Design design, Comments comments) throws IOException {
        String text = withByteOrderMarkOf(file, DesignText.write(design, comments));
        if (!holds(file, text.getBytes(StandardCharsets.UTF_8))) {
            writeText(file, text, Passwords.of(design));
        }
    }

    /// Returns the text with a byte order mark if the file has one.
    static String withByteOrderMarkOf(Path file, String text) throws IOException {
        byte[] present = Files.isRegularFile(file) && Files.isReadable(file) ? Files.readAllBytes(file) : new byte[0];
        return (hasByteOrderMark(present) ? "\uFEFF" : "") + text;
    }

    private static boolean hasByteOrderMark(byte[] bytes) {
        return bytes.length > 2 && bytes[0] == (byte) 0xef && bytes[1] == (byte) 0xbb && bytes[2] == (byte) 0xbf;
    }

    /// Whether a file has exactly this content.
    public static boolean holds(Path file, byte[] content) throws IOException {
        return Files.isRegularFile(file) && Files.isReadable(file) && Files.size(file) == content.length
                && Arrays.equals(Files.readAllBytes(file), content);
    }

    /// Writes any text the same way. For a file that the user names as the output, use [OutputFiles].
    public static void writeText(Path file, String text, Passwords passwords) throws IOException {
        AtomicWrite.write(file, text.getBytes(StandardCharsets.UTF_8), passwords, old -> backup(old, text));
    }

    /// Lets the owner of a file run it.
    static void makeExecutable(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(file));
            permissions.add(PosixFilePermission.OWNER_EXECUTE);
            Files.setPosixFilePermissions(file, permissions);
        }
    }

    static Path backup(Path file, String next) {
        return olderVersion(file, next).map(number -> file.resolveSibling(file.getFileName() + ".v" + number + ".bak"))
                .orElseGet(() -> plainBackup(file));
    }

    static Path plainBackup(Path file) {
        return file.resolveSibling(file.getFileName() + ".bak");
    }

    private static Optional<Integer> olderVersion(Path file, String next) {
        try {
            return DesignText.versionOf(leadingText(file)).filter(version -> version < DesignText.versionOf(next).orElse(0));
        } catch (IOException noText) {
            return Optional.empty();
        }
    }

    private static void requireWithinLimit(Path file, long size) throws UnusableFileException {
        if (size > MAX_BYTES) {
            throw unusable(FileNames.of(file), 0,
                    "The file is larger than the limit of %d million bytes.".formatted(MAX_BYTES / 1_000_000));
        }
    }

    /// The text of a file that may hold a design or a configuration.
    ///
    /// @throws UnusableFileException if it is too large or no text
    /// @throws IOException           if it cannot be read; the message is a sentence for users
    public static String readText(Path file) throws IOException, UnusableFileException {
        try {
            if (Files.isDirectory(file)) {
                throw new IOException(file + " cannot be read: it is a directory.");
            }
            requireWithinLimit(file, Files.size(file));
            try (InputStream in = Files.newInputStream(file)) {
                // A pipe states no size.
                byte[] bytes = in.readNBytes((int) MAX_BYTES + 1);
                requireWithinLimit(file, bytes.length);
                return decoded(file, bytes);
            }
        } catch (FileSystemException wrong) {
            throw unreadable(file, wrong);
        }
    }

    /// The sentence for users about a file that could not be read.
    public static IOException unreadable(Path file, FileSystemException wrong) {
        return new IOException(FileTrouble.sentence("read", file, wrong), wrong);
    }

    /// The text that bytes are.
    ///
    /// @throws UnusableFileException if they are no text
    public static String decoded(Path file, byte[] bytes) throws UnusableFileException {
        return decode(FileNames.of(file), bytes).text();
    }

    /// The same, with what has to be known about the encoding.
    public static TextEncoding.Decoded decode(String file, byte[] bytes) throws UnusableFileException {
        Optional<String> other = otherThanText(bytes);
        if (other.isPresent()) {
            throw unusable(file, 0, other.get());
        }
        TextEncoding.Decoded decoded = TextEncoding.decode(file, bytes);
        refuseConflict(file, decoded.text());
        return decoded;
    }

    private static void refuseConflict(String file, String text) throws UnusableFileException {
        Matcher mark = text.contains("<<<<<<< ") ? CONFLICT.matcher(text) : null;
        if (mark != null && mark.find()) {
            throw unusable(file, 1 + (int) text.substring(0, mark.start()).chars().filter(c -> c == '\n').count(),
                    "An unresolved merge conflict starts here (%s). Keep one version, and remove the conflict markers.".formatted(mark.group()));
        }
    }

    /// What files are that are easily mistaken for the wanted ones: Pacemaker keeps old configurations in bzip2.
    private static Optional<String> otherThanText(byte[] bytes) {
        int first = bytes.length < 2 ? -1 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        return switch (first) {
            case 0x1f8b -> Optional.of("The file is compressed with gzip; unpack it first.");
            case 0x425a -> bytes.length > 2 && bytes[2] == 'h' ? Optional.of("The file is compressed with bzip2; unpack it first.") : Optional.empty();
            case 0xfd37 -> Optional.of("The file is compressed with xz; unpack it first.");
            default -> Optional.empty();
        };
    }

    private static UnusableFileException unusable(String file, int line, String message) {
        return new UnusableFileException(file, List.of(new FileProblem(Severity.ERROR, line, 0, message)));
    }

    /// Whether a design is there, which no export may replace.
    public static boolean isDesign(Path file) throws IOException {
        return Files.isRegularFile(file) && DesignText.looksLikeDesign(leadingText(file));
    }

    /// Returns as much of any file as a design can have, in a form that shows its version line.
    private static String leadingText(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextEncoding.lenient(in.readNBytes((int) MAX_BYTES));
        }
    }
}
