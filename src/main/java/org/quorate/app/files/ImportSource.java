package org.quorate.app.files;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.quorate.importing.NamedText;

/// The files or folders of one import.
///
/// @param checksum of the texts that were read from them
record ImportSource(List<Path> files, long checksum) {

    ImportSource {
        files = files.stream().map(file -> file.toAbsolutePath().normalize()).toList();
    }

    static ImportSource of(List<Path> files, List<NamedText> texts) {
        CRC32 checksum = new CRC32();
        texts.stream().map(NamedText::text).sorted().forEach(text -> checksum.update(text.getBytes(StandardCharsets.UTF_8)));
        return new ImportSource(files, checksum.getValue());
    }

    /// @throws IllegalArgumentException if [#line] has not written the text
    static ImportSource parse(String line) {
        String[] words = line.split(" ");
        if (words.length < 2 || !Stream.of(words).skip(1).allMatch(word -> word.startsWith("file:"))) {
            throw new IllegalArgumentException("Expected a checksum and files: " + line);
        }
        return new ImportSource(Stream.of(words).skip(1).map(URI::create).map(Path::of).toList(), Long.parseLong(words[0]));
    }

    String line() {
        return checksum + files.stream().map(file -> " " + file.toUri()).collect(Collectors.joining());
    }
}
