package org.quorate.designfile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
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

/// Replaces a file's content in one step: temporary file in the same directory, flush to the disk, rename. Whatever
/// happens meanwhile, the name leads to the whole old content or to the whole new one.
final class AtomicWrite {

    private static final int LINKS = 40;

    /// Chooses the file that gets the old content of `target`. If it is `target` itself, no file does.
    interface Backup {
        Path of(Path target) throws IOException;
    }

    private final Path target;
    private final Backup backup;
    private final Path directory;

    private AtomicWrite(Path target, Backup backup) {
        this.target = target;
        this.backup = backup;
        this.directory = target.toAbsolutePath().getParent();
    }

    /// @throws IOException with a sentence for users; the file is as it was, and no temporary file is left
    static void write(Path file, byte[] content, Backup backup) throws IOException {
        try {
            new AtomicWrite(followed(file.toAbsolutePath()), backup).write(content);
        } catch (IOException | ReadOnlyFileSystemException wrong) {
            throw new IOException(FileTrouble.sentence("written", file, wrong), wrong);
        }
    }

    /// Tries the steps of [#write] that can be refused, and changes nothing.
    static void requireWritable(Path file) throws IOException {
        try {
            AtomicWrite trial = new AtomicWrite(followed(file.toAbsolutePath()), target -> target);
            if (Files.exists(trial.target) && !Files.isWritable(trial.target)) {
                throw new AccessDeniedException(trial.target.toString());
            }
            Files.delete(trial.temporary(new byte[0]));
        } catch (IOException | ReadOnlyFileSystemException wrong) {
            throw new IOException(FileTrouble.sentence("written", file, wrong), wrong);
        }
    }

    /// Whether writing to either name replaces the same file. False if one of them cannot be written.
    static boolean isSameTarget(Path one, Path other) {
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

    private void write(byte[] content) throws IOException {
        boolean replaces = Files.exists(target);
        if (replaces && !Files.isWritable(target)) {
            throw new AccessDeniedException(target.toString());
        }
        Path fresh = temporary(content);
        try {
            if (replaces) {
                keepPermissions(fresh);
                keepBackup();
            }
            Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            flushDirectory();
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private Path temporary(byte[] content) throws IOException {
        Path fresh = Files.createFile(hidden());
        try {
            fill(fresh, content);
            return fresh;
        } catch (IOException wrong) {
            Files.deleteIfExists(fresh);
            throw wrong;
        }
    }

    private Path hidden() {
        return directory.resolve(".%s.%x.tmp".formatted(target.getFileName(), System.nanoTime()));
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
            Files.setPosixFilePermissions(fresh, old.permissions());
            try {
                next.setGroup(old.group());
                next.setOwner(old.owner());
            } catch (FileSystemException notRoot) {
                // only root gives a file away; for a member of its group the group stays
            }
        }
    }

    /// the old content, itself in one step
    private void keepBackup() throws IOException {
        Path kept = backup.of(target);
        if (kept.equals(target)) {
            return;
        }
        Path copy = hidden();
        try {
            Files.copy(target, copy, StandardCopyOption.COPY_ATTRIBUTES);
            flush(copy);
            Files.move(copy, kept, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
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
