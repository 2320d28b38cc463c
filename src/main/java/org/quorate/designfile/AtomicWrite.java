package org.quorate.designfile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces a file's content in one step: temporary file in the same directory, flush to the disk, rename. Whatever
/// happens meanwhile, the name leads to the whole old content or to the whole new one. The next write in the
/// directory removes the temporary files of a process that was killed.
///
/// A file that gains a password is readable only by its owner from its creation, and so is each backup of a file with passwords.
public final class AtomicWrite {

    private static final int LINKS = 40;
    /// The attributes that show a write.
    private static final String STAMP = "size,lastModifiedTime,fileKey";
    /// The first number is the writer's process.
    private static final Pattern TEMPORARY = Pattern.compile("\\.quorate-(\\d{1,18})-\\p{XDigit}+\\.tmp");

    /// Chooses the file that gets the old content of `target`. If it is `target` itself, no file does.
    interface Backup {
        Path of(Path target) throws IOException;
    }

    /// Another program has written the file since it was read.
    static final class ChangedException extends IOException {}

    private final Path target;
    private final Path directory;
    private final Passwords passwords;

    private AtomicWrite(Path target, Passwords passwords) {
        this.target = target;
        this.passwords = passwords;
        this.directory = target.toAbsolutePath().getParent();
    }

    /// Writes one of Quorate's own files: only its owner can read it, no backup is kept, and the last writer wins.
    ///
    /// @throws IOException with a sentence for users; the file is as it was, and no temporary file is left
    public static void replace(Path file, byte[] content) throws IOException {
        write(file, content, Passwords.UNKNOWN, Optional.empty());
    }

    /// The same for a text, in UTF-8.
    public static void replace(Path file, String text) throws IOException {
        replace(file, text, Passwords.UNKNOWN);
    }

    /// The same for a text that other users may read, unless it has passwords.
    public static void replace(Path file, String text, Passwords passwords) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), passwords, Optional.empty());
    }

    /// Writes a user's file, unless another program changes it meanwhile.
    static void write(Path file, byte[] content, Passwords passwords, Backup backup) throws IOException {
        write(file, content, passwords, Optional.of(backup));
    }

    private static void write(Path file, byte[] content, Passwords passwords, Optional<Backup> backup) throws IOException {
        try {
            new AtomicWrite(followed(file.toAbsolutePath()), passwords).write(content, backup);
        } catch (ChangedException changed) {
            throw new IOException(file + " was changed by another program, so nothing was written. Try again.", changed);
        } catch (IOException | ReadOnlyFileSystemException wrong) {
            throw new IOException(FileTrouble.sentence("written", file, wrong), wrong);
        }
    }

    /// Tries the steps of [#write] that can be refused, and changes nothing.
    public static void requireWritable(Path file) throws IOException {
        try {
            Files.delete(new AtomicWrite(followed(file.toAbsolutePath()), Passwords.NONE).createTemporary());
        } catch (IOException | ReadOnlyFileSystemException wrong) {
            throw new IOException(FileTrouble.sentence("written", file, wrong), wrong);
        }
    }

    /// Whether writing to either name replaces the same file. False if one of them cannot be written.
    public static boolean isSameTarget(Path one, Path other) {
        try {
            Path first = followed(one.toAbsolutePath());
            Path second = followed(other.toAbsolutePath());
            return first.getFileName().equals(second.getFileName()) && Files.isSameFile(first.getParent(), second.getParent());
        } catch (IOException unwritable) {
            return false;
        }
    }

    /// the file that a link leads to, which need not exist yet
    private static Path followed(Path file) throws IOException {
        Path at = file;
        for (int i = 0; i < LINKS && Files.isSymbolicLink(at); i++) {
            at = at.resolveSibling(Files.readSymbolicLink(at));
        }
        if (Files.isSymbolicLink(at)) {
            throw new FileSystemLoopException(file.toString());
        }
        if (Files.isDirectory(at)) {
            throw new IOException("it is a directory");
        }
        if (Files.exists(at) && !Files.isRegularFile(at)) {
            throw new IOException("it is not a regular file");
        }
        Path parent = at.toAbsolutePath().getParent();
        if (Files.exists(parent) && !Files.isDirectory(parent)) {
            throw new NotDirectoryException(parent.toString());
        }
        return at;
    }

    private void write(byte[] content, Optional<Backup> backup) throws IOException {
        Path fresh = createTemporary();
        try {
            if (Files.exists(target)) {
                keepPermissions(fresh);
            }
            fill(fresh, content);
            if (backup.isPresent() && Files.exists(target)) {
                keepBackup(backup.get(), content);
            }
            move(fresh, target);
            flushDirectory();
        } finally {
            Files.deleteIfExists(fresh);
        }
        removeLeftovers();
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path createTemporary() throws IOException {
        if (Files.exists(target) && !Files.isWritable(target)) {
            throw new AccessDeniedException(target.toString());
        }
        // An existing file may be private.
        return !passwords.mayExist() && !Files.exists(target) ? Files.createFile(hidden()) : createPrivate(hidden());
    }

    private static Path createPrivate(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : Files.createFile(file);
    }

    /// Creates a backup, and returns when it is on the disk.
    static void copy(Path source, Path copy, boolean isPrivate) throws IOException {
        if (isPrivate) {
            byte[] content = Files.readAllBytes(source);
            fill(createPrivate(copy), content);
        } else {
            Files.copy(source, copy, StandardCopyOption.COPY_ATTRIBUTES);
            flush(copy);
        }
    }

    /// The owner of a file that already has all the passwords has chosen who may read them.
    private boolean gainsPassword() throws IOException {
        if (!passwords.mayExist() || !Files.isReadable(target)) {
            return passwords.mayExist();
        }
        return !passwords.areAllIn(new String(Files.readAllBytes(target), StandardCharsets.UTF_8));
    }

    private Path hidden() {
        return directory.resolve(".quorate-%s-%x.tmp".formatted(ProcessHandle.current().pid(), ThreadLocalRandom.current().nextLong()));
    }

    private void removeLeftovers() {
        try (DirectoryStream<Path> neighbours = Files.newDirectoryStream(directory)) {
            for (Path neighbour : neighbours) {
                Matcher name = TEMPORARY.matcher(neighbour.getFileName().toString());
                if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                    Files.deleteIfExists(neighbour);
                }
            }
        } catch (IOException | DirectoryIteratorException notPermitted) {
            // the file itself is written
        }
    }

    /// Writes all of it, and returns when it is on the disk.
    static void fill(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    private void keepPermissions(Path fresh) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(target, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (view != null) {
            PosixFileAttributes old = view.readAttributes();
            PosixFileAttributeView next = Files.getFileAttributeView(fresh, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            Set<PosixFilePermission> permissions = new HashSet<>(old.permissions());
            if (gainsPassword()) {
                permissions.retainAll(PosixFilePermissions.fromString("rwx------"));
            }
            Files.setPosixFilePermissions(fresh, permissions);
            try {
                next.setGroup(old.group());
                next.setOwner(old.owner());
            } catch (FileSystemException notRoot) {
                // only root gives a file away; for a member of its group the group stays
            }
        }
    }

    /// Keeps the old content, itself in one step. Only renames follow the test for another program's write.
    private void keepBackup(Backup backup, byte[] content) throws IOException {
        Map<String, Object> before = Files.readAttributes(target, STAMP);
        Path kept = backup.of(target);
        Path copy = hidden();
        try {
            if (!kept.equals(target)) {
                copy(target, copy, passwords.mayExist());
            }
            if (!before.equals(Files.readAttributes(target, STAMP)) && !DesignFile.holds(target, content)) {
                throw new ChangedException();
            }
            if (!kept.equals(target)) {
                move(copy, kept);
            }
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    static void flush(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /// makes the rename itself durable where the system lets directories be opened
    private void flushDirectory() {
        try {
            flush(directory);
        } catch (IOException notHere) {
            // Windows does not open directories; the content is safe in either file
        }
    }
}
