package org.quorate.designfile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Writes exports, designs and other results without losing the user's files.
///
/// Quorate's own unchanged output, or the design that it edits, becomes `NAME.bak`, which the next run replaces. Any other content,
/// also in `NAME.bak`, is kept as `NAME.1.bak`, `NAME.2.bak` and so on, which no run replaces.
public final class OutputFiles {

    private final OutputChecksums checksums;
    private final Predicate<Path> isAsRead;
    private final Passwords passwords;

    /// @param checksumFile records what Quorate wrote; without it, every replaced file gets a numbered copy
    /// @param passwords if the files may contain one, only their owner can read them
    public OutputFiles(Path checksumFile, Passwords passwords) {
        this(new OutputChecksums(checksumFile), _ -> true, passwords);
    }

    private OutputFiles(OutputChecksums checksums, Predicate<Path> isAsRead, Passwords passwords) {
        this.checksums = checksums;
        this.isAsRead = isAsRead;
        this.passwords = passwords;
    }

    /// Saves an edited file only if it still has the content that was read. The test is part of the write, so no change slips past it.
    public OutputFiles expecting(Predicate<Path> isAsRead) {
        return new OutputFiles(checksums, isAsRead, passwords);
    }

    /// Returns a message for the user if a numbered copy was kept.
    ///
    /// @throws IOException with a sentence for users; the file is unchanged
    public Optional<String> write(Path file, byte[] content) throws IOException {
        List<String> messages = new ArrayList<>();
        AtomicWrite.write(file, content, passwords, target -> backup(file, target, content, messages));
        checksums.add(file, content);
        return messages.stream().findFirst();
    }

    /// Writes a text in UTF-8.
    public Optional<String> writeText(Path file, String text) throws IOException {
        return write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Writes a text that its owner may run.
    public Optional<String> writeScript(Path file, String text) throws IOException {
        Optional<String> message = writeText(file, text);
        DesignFile.makeExecutable(file);
        return message;
    }

    /// Saves a design, and keeps the byte order mark of its file. A file that already has this text is not touched.
    public Optional<String> saveDesign(Path file, String design) throws IOException {
        String text = DesignFile.withByteOrderMarkOf(file, design);
        return DesignFile.holds(file, text.getBytes(StandardCharsets.UTF_8)) ? Optional.empty() : rewrite(file, text);
    }

    /// Writes the new version of a file that the user edits. The old version becomes `NAME.bak`, whoever wrote it.
    public Optional<String> rewrite(Path file, String text) throws IOException {
        List<String> messages = new ArrayList<>();
        AtomicWrite.write(file, text.getBytes(StandardCharsets.UTF_8), passwords, target -> {
            if (!isAsRead.test(target)) {
                throw new AtomicWrite.ChangedException();
            }
            boolean isFirstCopy = Files.notExists(numbered(target, 1));
            byte[] old = Files.readAllBytes(target);
            if (TextEncoding.isAssumed(old)) {
                messages.add("Converted %s from Windows-1252 to UTF-8. Check that accented letters are correct. A copy is kept as %s."
                        .formatted(target.getFileName(), shown(file, numberedCopy(target, target))));
            }
            Path backup = DesignFile.backup(target, text);
            boolean isRecorded = checksums.addBackup(file, old);
            // without records, each save would keep another copy
            if (isRecorded || isFirstCopy) {
                keepForeignBackup(file, target, backup, messages);
            }
            return backup;
        });
        return messages.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", messages));
    }

    /// Returns the backup that `target` needs, or `target` itself if it needs none.
    ///
    /// @param target the existing file to which the name `file` leads
    private Path backup(Path file, Path target, byte[] content, List<String> messages) throws IOException {
        if (Files.size(target) == 0 || DesignFile.holds(target, content)) {
            return target;
        }
        if (!checksums.contains(file, target)) {
            messages.add(message(file, target, numberedCopy(target, target)));
            return target;
        }
        Path backup = DesignFile.backup(target, new String(content, StandardCharsets.UTF_8));
        keepForeignBackup(file, target, backup, messages);
        return backup;
    }

    private void keepForeignBackup(Path file, Path target, Path backup, List<String> messages) throws IOException {
        boolean hasContent = Files.isRegularFile(backup) && Files.size(backup) > 0;
        if (hasContent && !checksums.contains(file, backup) && !checksums.containsBackup(file, backup)) {
            messages.add(message(file, backup, numberedCopy(backup, target)));
        }
    }

    private static Path numbered(Path target, int number) {
        return target.resolveSibling(target.getFileName() + "." + number + ".bak");
    }

    /// Copies `source` to the first free numbered name beside `target`, unless an earlier copy has the same content.
    private Path numberedCopy(Path source, Path target) throws IOException {
        for (int number = 1;; number++) {
            Path copy = numbered(target, number);
            try {
                AtomicWrite.copy(source, copy, passwords.mayExist());
                return copy;
            } catch (FileAlreadyExistsException taken) {
                if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(copy) && Files.mismatch(source, copy) < 0) {
                    return copy;
                }
            }
        }
    }

    private static String message(Path file, Path replaced, Path copy) {
        return "Replaced %s, which was edited or which Quorate did not write. A copy is kept as %s.".formatted(replaced.getFileName(),
                shown(file, copy));
    }

    /// A link can lead to another folder.
    private static Path shown(Path file, Path copy) {
        return Files.isSymbolicLink(file) ? copy : copy.getFileName();
    }
}
