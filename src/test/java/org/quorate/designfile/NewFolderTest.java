package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.model.Design;

class NewFolderTest {

    private static final NewFolder.Entry SCRIPT = new NewFolder.Entry("run.sh", "first", true);

    @Test
    void anExistingFolderIsKept(@TempDir Path parent) throws IOException {
        Path first = NewFolder.create(parent, "shop", List.of(SCRIPT), Design.EMPTY);
        Path second = NewFolder.create(parent, "shop", List.of(new NewFolder.Entry("run.sh", "second", false)), Design.EMPTY);

        assertThat(first.resolve("run.sh")).isExecutable().hasContent("first");
        assertThat(second.resolve("run.sh")).hasContent("second");
        assertThat(parent.toFile().list()).containsExactlyInAnyOrder("shop", "shop-2");
    }

    @Test
    void aFailureLeavesNothing(@TempDir Path parent) {
        List<NewFolder.Entry> entries = List.of(SCRIPT, new NewFolder.Entry("missing/file", "", false));

        assertThatIOException().isThrownBy(() -> NewFolder.create(parent, "shop", entries, Design.EMPTY))
                .withMessageContaining("shop cannot be written");
        assertThat(parent).isEmptyDirectory();
    }
}
