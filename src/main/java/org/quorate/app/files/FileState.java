package org.quorate.app.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;

/// What a file was like at a moment, to see later whether somebody else has changed it.
///
/// @param checksum of its content
public record FileState(FileTime time, long size, long checksum) {

    /// @return empty when there is no file that can be read
    public static Optional<FileState> of(Path file) {
        try {
            FileTime time = Files.getLastModifiedTime(file);
            byte[] content = Files.readAllBytes(file);
            return Optional.of(of(time, content));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private static FileState of(FileTime time, byte[] content) {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return new FileState(time, content.length, checksum.getValue());
    }

    /// Whether the file held this text.
    public boolean held(String text) {
        return hasContentOf(of(time, text.getBytes(StandardCharsets.UTF_8)));
    }

    /// @return empty when none was written there
    public static Optional<FileState> read(Properties about) {
        return Optional.ofNullable(about.getProperty("file.time")).map(time -> new FileState(FileTime.from(Instant.parse(time)),
                Long.parseLong(about.getProperty("file.size", "")), Long.parseLong(about.getProperty("file.checksum", ""))));
    }

    public void write(Properties about) {
        about.setProperty("file.time", time.toInstant().toString());
        about.setProperty("file.size", Long.toString(size));
        about.setProperty("file.checksum", Long.toString(checksum));
    }

    public boolean hasContentOf(FileState other) {
        return size == other.size && checksum == other.checksum;
    }
}
