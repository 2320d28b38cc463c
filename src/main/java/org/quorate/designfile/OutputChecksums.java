package org.quorate.designfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/// Records what Quorate wrote to which file, as one checksum of path and content per line.
///
/// A lost record only causes an extra copy, so no export fails because of this file.
final class OutputChecksums {

    private static final int KEPT_LINES = 2000;
    private static final String BACKUP = "backup\0";

    private final Path file;

    OutputChecksums(Path file) {
        this.file = file;
    }

    /// Whether Quorate wrote the present content of `candidate` to `output`.
    boolean contains(Path output, Path candidate) throws IOException {
        return contains(digestOf(output, ""), candidate);
    }

    /// Whether Quorate kept the present content of `candidate` as a backup of `output`.
    boolean containsBackup(Path output, Path candidate) throws IOException {
        return contains(digestOf(output, BACKUP), candidate);
    }

    private boolean contains(MessageDigest digest, Path candidate) throws IOException {
        try (InputStream in = new DigestInputStream(Files.newInputStream(candidate), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return lines().contains(HexFormat.of().formatHex(digest.digest()));
    }

    void add(Path output, byte[] content) {
        add(output, "", content);
    }

    /// Records a backup, whose content the user may have written. Returns false if it cannot be recorded.
    boolean addBackup(Path output, byte[] content) {
        return add(output, BACKUP, content);
    }

    private boolean add(Path output, String role, byte[] content) {
        Path folder = file.getParent();
        // Java gives an account without a home folder the relative path "?"
        if (folder == null || !folder.isAbsolute()) {
            return false;
        }
        try {
            List<String> lines = lines();
            Files.createDirectories(folder);
            if (lines.size() > 2 * KEPT_LINES) {
                AtomicWrite.replace(file, String.join("\n", lines.subList(lines.size() - KEPT_LINES, lines.size())) + "\n");
            }
            String checksum = HexFormat.of().formatHex(digestOf(output, role).digest(content));
            Files.writeString(file, checksum + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return true;
        } catch (IOException unwritable) {
            // the next export to this file keeps a numbered copy
            return false;
        }
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException missing) {
            return List.of();
        }
    }

    private static MessageDigest digestOf(Path output, String role) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((role + output.toRealPath() + "\0").getBytes(StandardCharsets.UTF_8));
            return digest;
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
