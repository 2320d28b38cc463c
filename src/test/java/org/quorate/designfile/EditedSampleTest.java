package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// An edit of the reference sample changes the lines that an administrator would change.
class EditedSampleTest {

    private final DesignText.Parsed sample;
    private final String text;

    EditedSampleTest() throws IOException, UnusableFileException {
        sample = DesignFile.read(Path.of("samples/scale-out-16-64-64.yaml"));
        text = sample.comments().text();
    }

    private String saved(Design next) {
        return DesignText.write(next, sample.comments());
    }

    private Design replacing(String old, String next) throws UnusableFileException {
        return DesignText.parse("expanded.yaml", DesignText.print(sample.design(), Comments.NONE).replace(old, next)).design();
    }

    @Test
    void oneGuestLeavesItsRange() throws UnusableFileException {
        assertThat(saved(replacing("guest37, cores: 2", "guest37, cores: 4"))).isEqualTo(text.replace("guest01..guest64, cores: 2", """
                guest01..guest36, cores: 2, memory: 8192, storage: [san-1]}
                    - {name: guest37, cores: 4, memory: 8192, storage: [san-1]}
                    - {name: guest38..guest64, cores: 2"""));
    }

    @ParameterizedTest
    @CsvSource({"Debian 12, Debian 13", "/etc/libvirt/qemu/, /srv/qemu/"})
    void aRangeWithLeadingZerosChangesAsAWhole(String old, String next) throws UnusableFileException {
        assertThat(saved(replacing(old, next))).isEqualTo(text.replace(old, next));
    }

    @ParameterizedTest
    @CsvSource({"sw-m1, sw-m2", "sw-m2, sw-m1"})
    void aDeletedSwitchLeavesTheDefaults(String deleted, String other) {
        Design next = Edit.remove("Delete", List.of(ElementId.of(deleted))).apply(sample.design());

        assertThat(saved(next)).isEqualTo(text.replace("sw-m1..sw-m2", other).replace(", through: " + deleted, ""));
    }

    @Test
    void neighboursThatLoseADefaultAreWrittenOutTogether() throws UnusableFileException {
        String expanded = DesignText.print(sample.design(), Comments.NONE);
        String unplugged = expanded.replaceAll("(10.0.9.1[67], port: \\{network: management), through: sw-m1", "$1");

        String saved = saved(DesignText.parse("expanded.yaml", unplugged).design());

        assertThat(saved).contains("{node: node01..node16, platform: Debian 12}")
                .containsSubsequence("node05", "- defaults: {}", "node06", "node07", "- defaults:", "node08");
        assertThat(saved.substring(saved.indexOf("name: node06"), saved.indexOf("name: node07"))).doesNotContain("defaults");
    }

    @Test
    void aDeletedFeedLeavesAListInTheDefaults() {
        Design next = Edit.remove("Delete", List.of(ElementId.of("feed-a"))).apply(sample.design());

        assertThat(saved(next)).doesNotContain("feed-a").contains("- defaults: {place: hall-1, supplies: [{}, {source: feed-b}]}");
    }
}
