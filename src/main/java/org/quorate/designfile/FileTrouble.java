package org.quorate.designfile;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.util.Objects;

/// What went wrong with a file, in a sentence.
public final class FileTrouble {

    private FileTrouble() {
    }

    /// For a caller that does not know the file. A failure that Quorate has worded keeps its message.
    public static String sentence(IOException wrong) {
        if (wrong instanceof FileSystemException ofFile && ofFile.getFile() != null) {
            return sentence("used", Path.of(ofFile.getFile()), wrong);
        }
        return wrong instanceof CharacterCodingException ? "A file is not UTF-8 text."
                : Objects.toString(wrong.getMessage(), "A file could not be read or written.");
    }

    /// @param verb `read` or `written`
    public static String sentence(String verb, Path file, Exception wrong) {
        String reason = switch (wrong) {
            case NoSuchFileException missing when file.toString().equals(missing.getFile()) -> "it does not exist";
            case NoSuchFileException _ -> "its directory does not exist";
            case AccessDeniedException denied -> "permission is denied for " + denied.getFile();
            case NotDirectoryException other -> other.getFile() + " is not a directory";
            case FileAlreadyExistsException other -> "a file named " + other.getFile() + " already exists";
            case DirectoryNotEmptyException other -> "the directory " + other.getFile() + " is not empty";
            case CharacterCodingException _ -> "its text is not valid UTF-8";
            case FileSystemLoopException _ -> "its symbolic links form a loop";
            case ReadOnlyFileSystemException _ -> "the file system is read-only";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            case IOException other when other.getMessage() != null -> other.getMessage();
            default -> "the system gives no reason";
        };
        return "%s cannot be %s: %s.".formatted(file, verb, reason);
    }
}
