package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;

class NodePlatformsTest {

    private static final Path LIBRARY = Path.of("src/test/resources/cases/changes/library.yaml");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dune  | '  resourceDefaults:'          | '    - {entry: dune, platform: Debian 13}\\n  resourceDefaults:'
            birch | nodeId: 2, platform: Debian 12 | nodeId: 2, platform: Debian 13
            """)
    void aNewPlatformIsListedAndCanBeReverted(String node, String old, String replacement) throws Exception {
        String text = Files.readString(LIBRARY).replace("quorate: 4", "quorate: 6");
        Design before = DesignText.parse("before", text).design();
        Design after = DesignText.parse("after", text.replace(old, replacement.translateEscapes())).design();

        List<ObjectChange> changes = MetadataChanges.between(before, after);

        assertThat(changes).flatMap(ObjectChange::values).map(value -> value.name() + ": " + value.after().orElse(""))
                .containsExactly(node + ": Debian 13");
        assertThat(Restoration.of(changes, before).apply(after).topology()).isEqualTo(before.topology());
        assertThat(MetadataChanges.between(after, Restoration.of(changes, after).apply(before))).isEmpty();
    }

    @Test
    void filesWithoutPlatformsDoNotDifferFromTheirDesign() {
        assertThat(Answer.to("diff", LIBRARY.resolveSibling("unchanged.xml").toString(), LIBRARY.toString()).out())
                .startsWith("No configuration differences.");
    }
}
