package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;

/// Only what changes is written.
class InPlaceTest {

    private static final String BY_HAND =
            """
                    # Our sites
                    topology:
                        racks:          # in the order of the hall
                        - name:   'r1'
                          site: "berlin"

                        # the new one
                        - {site: berlin, name: r2}   # leased
                        sites: [{name: berlin}, {name: "bonn"}]
                        feeds:
                        - {name: f, ups: false} # no supply yet
                    quorate: 9
                    # the end
                    """;

    private static String after(String text, UnaryOperator<Design> change) throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("hand.yaml", text);
        return DesignText.inPlace(change.apply(parsed.design()), parsed.comments()).orElseThrow();
    }

    private static UnaryOperator<Design> edit(Edit edit) {
        return edit::apply;
    }

    private static UnaryOperator<Design> waive(String... rules) {
        return design -> design.withSettings(
                design.settings().withWaivers(List.of(rules).stream()
                        .map(rule -> new Settings.Waiver(rule, Optional.empty(), "", "", Optional.empty(), Optional.empty())).toList()));
    }

    @Test
    void aMisspeltKeyIsCorrectedInItsPlace() throws UnusableFileException {
        String text =
                """
                        quorate: 9
                        cluster:
                          resources:
                            - primitive: ip
                              agent: ocf:heartbeat:IPaddr2
                              parameters:
                                ip: 10.0.0.9
                                netmsk: 24 # as the router has it
                              # end of ip
                        """;
        String next = text.replace("netmsk", "cidr_netmask").replace("      # end",
                "      operations: [{name: monitor, interval: 10s}]\n      # end");
        assertThat(DesignText.write(DesignText.parse("x.yaml", next).design(), DesignText.parse("x.yaml", text).comments()))
                .isEqualTo(next);
    }

    @Test
    void aRenameChangesItsLine() throws UnusableFileException {
        assertThat(after(BY_HAND, edit(Edit.rename(ElementId.of("r1"), "rack 1"))))
                .isEqualTo(BY_HAND.replace("'r1'\n", "'rack 1'\n      id: r1\n"));
        assertThat(after(BY_HAND, edit(Edit.rename(ElementId.of("r2"), "rack2"))))
                .isEqualTo(BY_HAND.replace("{site: berlin, name: r2}", "{site: berlin, name: rack2, id: r2}"));
    }

    @Test
    void whatGoesTakesItsCommentsAlong() throws UnusableFileException {
        assertThat(after(BY_HAND, edit(Edit.remove("", List.of(ElementId.of("r2"))))))
                .isEqualTo(BY_HAND.replace("\n    # the new one\n    - {site: berlin, name: r2}   # leased\n", "\n"));
        assertThat(after(BY_HAND, edit(Edit.remove("", List.of(ElementId.of("bonn"))))))
                .isEqualTo(BY_HAND.replace(", {name: \"bonn\"}", ""));
    }

    @Test
    void itemsInBracketsKeepTheirCommentsInAnotherOrder() throws UnusableFileException {
        String text = """
                quorate: 9
                topology:
                  sites: [
                    {name: berlin},
                    {name: bonn}  # leased
                    ]
                """;
        Design reordered = DesignText.parse("next.yaml", "{quorate: 9, topology: {sites: [{name: bonn}, {name: berlin}]}}").design();

        assertThat(after(text, _ -> reordered)).containsSubsequence("bonn", "berlin").containsPattern("bonn.*# leased");
    }

    @Test
    void theHeadingOfASectionStays() throws UnusableFileException {
        String text = """
                quorate: 9
                topology:
                  sites:
                    # ===== north =====
                    # the old one
                    - {name: a}
                    - {name: b}
                  # ---------- racks ----------
                  racks:
                    - {name: r}
                """;
        assertThat(after(text, edit(Edit.remove("", List.of(ElementId.of("a"))))))
                .isEqualTo(text.replace("    # the old one\n    - {name: a}\n", ""));
        assertThat(after(text, edit(Edit.remove("", List.of(ElementId.of("r"))))))
                .isEqualTo(text.replace("  racks:\n    - {name: r}\n", ""));
    }

    @Test
    void aNewPartStandsWhereTheProgramWouldWriteIt() throws UnusableFileException {
        assertThat(after(BY_HAND, waive("FEN-03")))
                .isEqualTo(BY_HAND.replace("# no supply yet\n", "# no supply yet\nsettings:\n  waivers:\n    - {rule: FEN-03}\n"));
    }

    @Test
    void aNewItemIsOneNewLine() throws UnusableFileException {
        String waived = "quorate: 9\nsettings:\n    waivers:\n    # first\n    - {rule: A-1} # why\n    - {rule: A-3}";
        assertThat(after(waived, waive("A-1", "A-2", "A-3"))).isEqualTo(waived.replace("# why\n", "# why\n    - {rule: A-2}\n"));
        assertThat(after(waived, waive("A-1", "A-3", "A-4"))).isEqualTo(waived + "\n    - {rule: A-4}");
        assertThat(after(waived, waive("A-1"))).isEqualTo(waived.replace("\n    - {rule: A-3}", ""));
    }

    @Test
    void aNewItemLooksLikeItsNeighbours() throws UnusableFileException {
        String lines = "quorate: 9\nsettings:\n  waivers:\n  - rule: A-1\n  - rule: A-3\n";
        assertThat(after(lines, waive("A-1", "A-3", "A-4"))).isEqualTo(lines + "  - rule: A-4\n");
        String brackets = "quorate: 9\nsettings:\n  waivers: [\n    {rule: A-1}, # 1\n    {rule: A-3}  # 3\n  ]\n";
        assertThat(after(brackets, waive("A-1", "A-3", "A-4")))
                .isEqualTo(brackets.replace("{rule: A-3}  # 3\n", "{rule: A-3},  # 3\n    {rule: A-4}\n"));
    }

    @Test
    void otherLineBreaksStay() throws UnusableFileException {
        String windows = BY_HAND.replace("\n", "\r\n");
        assertThat(after(windows, waive("FEN-03"))).isEqualTo(after(BY_HAND, waive("FEN-03")).replace("\n", "\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void aFileWithoutAChangeIsNotWritten(String mark, @TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("hand.yaml"), mark + BY_HAND);
        DesignText.Parsed parsed = DesignFile.read(file);

        DesignFile.write(file, parsed.design(), parsed.comments());
        assertThat(folder).isDirectoryNotContaining("glob:**.bak");

        DesignFile.write(file, Edit.remove("", List.of(ElementId.of("bonn"))).apply(parsed.design()), parsed.comments());
        assertThat(Files.readString(file)).isEqualTo(mark + BY_HAND.replace(", {name: \"bonn\"}", ""));
    }
}
