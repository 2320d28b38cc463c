package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Checks that a text gets the current format version when it changes, and keeps its meaning.
class FormatVersionTest {

    /// In a later version, the resource would get its agent's operations, the node its host, and the name would be a range.
    private static final String VERSION_1 = """
            quorate: 1
            topology:
              hosts:
                - {name: n1}
              virtualMachines:
                - {name: vm1} # the shop
                - {name: vm2..vm4}
            cluster:
              nodes:
                - {node: n1}
              resources:
                - {primitive: web, agent: "systemd:nginx"}
            """;
    private static final String VERSION_2 = """
            quorate: 2
            topology:
              virtualMachines:
                - {name: vm1} # the shop
                - defaults: {cores: 2}
                - {name: vm2..vm4}
            """;

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text);
    }

    private static Design withDisk(Design design) {
        VirtualMachine machine = design.topology().named(VirtualMachine.class, "vm1").orElseThrow();
        return Edit.put("Set disks", List.of(machine.withDisks(List.of("/srv/a.raw")))).apply(design);
    }

    private static DesignText.Parsed savedWithDisk(String text) throws UnusableFileException {
        DesignText.Parsed old = parsed(text);
        return parsed(DesignText.write(withDisk(old.design()), old.comments()));
    }

    @Test
    void aNewTextHasTheCurrentVersionWhateverItsKeys() throws UnusableFileException {
        assertThat(DesignText.print(parsed("quorate: 1").design(), Comments.NONE)).isEqualTo("quorate: 9\n");
    }

    @Test
    void anEditRaisesTheVersionInPlaceAndKeepsTheOldFile(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("web.yaml"), VERSION_2);
        DesignText.Parsed old = DesignFile.read(file);

        DesignFile.write(file, withDisk(old.design()), old.comments());

        assertThat(file).hasContent(VERSION_2.replace("quorate: 2", "quorate: 9").replace("vm1}", "vm1, disks: [/srv/a.raw]}"));
        assertThat(folder.resolve("web.yaml.v2.bak")).hasContent(VERSION_2);
    }

    @Test
    void anEditOfVersion1DeniesTheShortFormsThatItDidNotMean() throws UnusableFileException {
        DesignText.Parsed saved = savedWithDisk(VERSION_1);

        assertThat(saved.design()).isEqualTo(withDisk(parsed(VERSION_1).design()));
        assertThat(saved.comments().text()).startsWith("quorate: 9\n")
                .contains("# the shop", "{name: vm2..vm4, id: vm2..vm4}", "{node: n1, asWritten: true}", "operations: []");
    }

    @ParameterizedTest
    @ValueSource(strings = {VERSION_1, VERSION_2})
    void formattingRaisesTheVersionOnlyIfItChangesMore(String text) throws UnusableFileException {
        DesignText.Parsed formatted = parsed(DesignText.format(parsed(text)));
        String earlier = formatted.comments().text().replace("quorate: 9", "quorate: 3");

        assertThat(formatted.version()).isEqualTo(9);
        assertThat(formatted.design()).isEqualTo(parsed(text).design());
        assertThat(DesignText.format(parsed(earlier))).isEqualTo(earlier);
    }

    @Test
    void aTextThatOnlyVersion1AcceptsKeepsThatVersion() throws UnusableFileException {
        String text = VERSION_1.replace("{node: n1}", "{node: n1, addresses: [\"192.0.2.{n}\"]}");

        assertThat(savedWithDisk(text).design()).isEqualTo(withDisk(parsed(text).design()));
        assertThat(parsed(DesignText.format(parsed(text))).design()).isEqualTo(parsed(text).design());
    }

    @Test
    void aMergeKeepsTheMeaningOfWhatOneSideAddedInVersion1() throws UnusableFileException {
        DesignText.Parsed theirs = parsed(VERSION_1 + "    - {primitive: mail, agent: \"systemd:postfix\"}\n");

        DesignText.Parsed merged = parsed(new DesignMerge(parsed(VERSION_1), savedWithDisk(VERSION_1), theirs).text(Side.OURS));

        assertThat(merged.version()).isEqualTo(9);
        assertThat(merged.design()).isEqualTo(withDisk(theirs.design()));
        assertThat(merged.design().topology().all(Primitive.class)).hasSize(2).allMatch(resource -> resource.operations().isEmpty());
    }

    @Test
    void changedDefaultsReachWhatTheOtherSideAddedInAnotherVersion() throws UnusableFileException {
        DesignText.Parsed ours = parsed(savedWithDisk(VERSION_2).comments().text() + "    - {name: vm5}\n");
        DesignText.Parsed theirs = parsed(VERSION_2.replace("cores: 2", "cores: 4"));

        String merged = new DesignMerge(parsed(VERSION_2), ours, theirs).text(Side.OURS);

        assertThat(merged).isEqualTo(ours.comments().text().replace("cores: 2", "cores: 4"));
    }
}
