package org.quorate.designfile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.util.List;
import org.quorate.model.Design;
import org.quorate.text.Identifiers;

/// Creates a folder with all its files in one step, and never replaces anything.
public final class NewFolder {

    /// A file of the folder.
    public record Entry(String name, String text, boolean isExecutable) {}

    private NewFolder() {
    }

    /// Returns the created folder. Its name gets a number if `name` is in use.
    ///
    /// @param source the design whose values the files contain
    /// @throws IOException with a sentence for users; nothing is left in `parent`
    public static Path create(Path parent, String name, List<Entry> entries, Design source) throws IOException {
        Path folder = parent.resolve(Identifiers.unique(name, 2, each -> !Files.exists(parent.resolve(each), LinkOption.NOFOLLOW_LINKS)));
        try {
            return fillAndRename(Files.createTempDirectory(parent, ".quorate-"), entries, folder, Passwords.of(source));
        } catch (IOException | ReadOnlyFileSystemException failure) {
            throw new IOException(FileTrouble.sentence("written", folder, failure), failure);
        }
    }

    private static Path fillAndRename(Path temporary, List<Entry> entries, Path folder, Passwords passwords) throws IOException {
        try {
            for (Entry entry : entries) {
                DesignFile.writeText(temporary.resolve(entry.name()), entry.text(), passwords);
                if (entry.isExecutable()) {
                    DesignFile.makeExecutable(temporary.resolve(entry.name()));
                }
            }
            return Files.move(temporary, folder);
        } catch (IOException failure) {
            for (Entry entry : entries) {
                Files.deleteIfExists(temporary.resolve(entry.name()));
            }
            Files.delete(temporary);
            throw failure;
        }
    }
}
