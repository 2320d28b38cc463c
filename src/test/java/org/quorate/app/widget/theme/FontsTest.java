package org.quorate.app.widget.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignAIkonHandler;

/// Where fonts are read from.
class FontsTest {

    @Test
    void aFontInAnArchiveIsUnpackedOnce(@TempDir Path folder) throws IOException {
        URL packed = new MaterialDesignAIkonHandler().getFontResource();
        assertThat(packed.getProtocol()).isEqualTo("jar");
        Path file = Path.of(Fonts.file(packed, folder.resolve("fonts")));
        assertThat(file).hasBinaryContent(packed.openStream().readAllBytes());
        Object written = Files.getLastModifiedTime(file);
        assertThat(Fonts.file(packed, folder.resolve("fonts"))).isEqualTo(file.toUri());
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(written);
        try (Stream<Path> files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void oneThatIsAFileOrCannotBeUnpackedIsReadWhereItIs(@TempDir Path folder) throws IOException {
        URL packed = new MaterialDesignAIkonHandler().getFontResource();
        Path occupied = Files.createFile(folder.resolve("occupied"));
        assertThat(Fonts.file(packed, occupied)).isEqualTo(URI.create(packed.toExternalForm()));
        URL bare = Objects.requireNonNull(FontsTest.class.getResource("/fonts/Inter-Regular.ttf"));
        assertThat(Fonts.file(bare, folder.resolve("fonts"))).isEqualTo(URI.create(bare.toExternalForm()));
        assertThat(folder.resolve("fonts")).doesNotExist();
    }
}
