package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Checks that a design is written in the lowest format version that can hold it.
class FormatVersionTest {

    private static final List<String> DISKS = List.of("/srv/a.raw");
    private static final String VERSION_1 = """
            quorate: 1
            topology:
              virtualMachines:
                - {name: vm1} # the shop
            cluster:
              resources:
                - {primitive: web, agent: "systemd:nginx"}
            """;
    private static final String VERSION_2 = """
            quorate: 2
            topology:
              virtualMachines:
                - {name: vm1} # the shop
                - {name: vm2..vm4, cores: 2}
            """;

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text);
    }

    private static Design withDisks(Design design, List<String> disks) {
        return Edit.put("Set disks", List.of(design.topology().named(VirtualMachine.class, "vm1").orElseThrow().withDisks(disks)))
                .apply(design);
    }

    private static String savedWithDisks(String text, List<String> disks) throws UnusableFileException {
        DesignText.Parsed parsed = parsed(text);
        return DesignText.write(withDisks(parsed.design(), disks), parsed.comments());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | topology: {virtualMachines: [{name: a, cores: 2, disks: []}]}
            2 | settings: {profile: team.yaml}
            2 | settings: {waivers: [{rule: NET-05, reason: r, by: me}]}
            2 | settings: {waivers: [{rule: NET-05, reason: r, until: 2030-01-01}]}
            2 | cluster: {unknown: [constraints]}
            2 | cluster: {nodes: [{node: a, platform: x86_64}]}
            2 | cluster: {nodes: [{node: a, deviations: [token]}]}
            2 | topology: {networks: [{name: a, purpose: cluster, openPorts: [5405/udp]}]}
            2 | diagram: {a: {lanes: {line: [1]}}}
            2 | diagram: {a: {bends: {line: [1.5]}}}
            2 | scenarios: [{scenario: a, steps: [[a]], expect: {nobodyFenced: true}}]
            2 | scenarios: [{scenario: a, steps: [[a]], expect: {within: 60}}]
            1 | topology: {racks: [{name: a}], storage: [{name: b, place: a}]}
            1 | scenarios: [{scenario: a, steps: [["return:a", "return:host:a.example", "return:a.example/bmc"]]}]
            4 | topology: {hosts: [{name: a}], storage: [{name: b, place: a}]}
            4 | topology: {virtualMachines: [{name: a}], storage: [{name: b, place: a}]}
            4 | topology: {storage: [{name: a}, {name: b, luns: [{name: c, mirrors: [a]}]}]}
            6 | topology: {sites: [{name: a}], storage: [{name: b, luns: [{name: c, witness: a}]}]}
            5 | goals: [{survive: [host, return]}]
            6 | cluster: {nodes: [{entry: a, platform: Debian 13}]}
            6 | topology: {sites: [{name: a, gateway: false}]}
            6 | scenarios: [{scenario: a, steps: [["fail:cable:a/b"]]}]
            6 | scenarios: [{scenario: a, steps: [["return:a/gateway"]]}]
            1 | scenarios: [{scenario: a, steps: [["split:a/gateway"]]}]
            6 | topology: {hosts: [{name: a, interfaces: {eno1: 192.0.2.1/24}}]}
            6 | topology: {networks: [{name: n, purpose: cluster}], hosts: [{name: a, controller: {sharedPort: 1}, ports: [{network: n}]}]}
            6 | topology: {virtualMachines: [{name: a, resolves: {b: 192.0.2.2}}]}
            1 | cluster: {nodes: [{entry: a, attributes: {room: 7}}]}
            5 | goals: [{survive: [cold-start]}]
            5 | scenarios: [{scenario: a, steps: [[cold-start]]}]
            5 | scenarios: [{scenario: a, steps: [["cold-start-without:a"]]}]
            5 | goals: [{survive: [host], loseData: false}]
            4 | goals: [{survive: [host], loseData: true}]
            4 | topology: {switches: [{name: a}, {name: b, uplinks: [a]}]}
            7 | topology: {switches: [{name: a, uplinks: [b]}, {name: b, uplinks: [a]}]}
            4 | topology: {sites: [{name: x}, {name: y}], switches: [{name: a, place: x, uplinks: [b]}, {name: b, place: y, uplinks: [a]}]}
            4 | scenarios: [{scenario: a, steps: [["unreachable:gateway"]]}]
            4 | scenarios: [{scenario: a, steps: [["return:10.0.0.1"]]}]
            4 | scenarios: [{scenario: a, steps: [["return:fd00::1"]]}]
            4 | scenarios: [{scenario: a, steps: [["return:gateway@a"]]}]
            3 | topology: {virtualMachines: [{name: a, disks: [/a]}]}
            3 | topology: {virtualMachines: [{name: a, disks: [/a]}], networks: [{name: b, purpose: cluster, openPorts: [22/tcp]}]}
            """)
    void theNewestKeyDecidesWhateverTheFileClaims(int version, String line) throws UnusableFileException {
        for (int claimed = FormatVersion.LEAST; claimed <= FormatVersion.NEWEST; claimed++) {
            Design design = parsed("quorate: " + claimed + "\n" + line).design();
            assertThat(DesignText.print(design, Comments.NONE)).startsWith("quorate: " + version + "\n");
        }
    }

    @Test
    void aKeyOfVersion3MigratesTheFileInPlaceAndKeepsTheOldOne(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("web.yaml"), VERSION_2);
        DesignText.Parsed parsed = DesignFile.read(file);
        DesignFile.write(file, withDisks(parsed.design(), DISKS), parsed.comments());

        assertThat(file).hasContent(VERSION_2.replace("quorate: 2", "quorate: 3").replace("vm1}", "vm1, disks: [/srv/a.raw]}"));
        assertThat(folder.resolve("web.yaml.v2.bak")).hasContent(VERSION_2);
    }

    @ParameterizedTest
    @ValueSource(strings = {VERSION_1, VERSION_2})
    void removingTheKeyRestoresTheVersionAndTheMeaning(String text) throws UnusableFileException {
        DesignText.Parsed old = parsed(text);
        String raised = savedWithDisks(text, DISKS);
        DesignText.Parsed lowered = parsed(savedWithDisks(raised, List.of()));

        assertThat(parsed(raised).version()).isEqualTo(3);
        assertThat(parsed(raised).design()).isEqualTo(withDisks(old.design(), DISKS));
        assertThat(lowered.version()).isEqualTo(old.version());
        assertThat(lowered.design()).isEqualTo(old.design());
    }

    @Test
    void aPairOfSwitchesInAnOlderFileOpensWholeAndMigratesWithTheNextEdit(@TempDir Path folder) throws IOException, UnusableFileException {
        String old = """
                quorate: 4
                topology:
                  switches:
                    - {name: a, uplinks: [b]} # the core
                    - {name: b, uplinks: [a]}
                  virtualMachines:
                    - {name: vm1}
                """;
        Path file = Files.writeString(folder.resolve("core.yaml"), old);
        DesignText.Parsed parsed = DesignFile.read(file);
        DesignFile.write(file, withDisks(parsed.design(), DISKS), parsed.comments());

        assertThat(file).hasContent(old.replace("quorate: 4", "quorate: 7").replace("vm1}", "vm1, disks: [/srv/a.raw]}"));
        assertThat(folder.resolve("core.yaml.v4.bak")).hasContent(old);
    }

    @Test
    void formattingShortFormsWritesTheLowestVersion() throws UnusableFileException {
        String withKey = DesignText.format(parsed(VERSION_2.replace("cores: 2", "disks: [\"/srv/vm{n}.raw\"]")));

        assertThat(withKey).startsWith("quorate: 3\n").contains("vm2..vm4");
        assertThat(parsed(withKey).design().topology().named(VirtualMachine.class, "vm3").orElseThrow().disks())
                .containsExactly("/srv/vm3.raw");
        assertThat(DesignText.format(parsed(VERSION_2.replace("quorate: 2", "quorate: 3")))).startsWith("quorate: 2\n");
    }

    @Test
    void formattingDoesNotChangeOnlyTheVersionLineToRaiseIt() throws UnusableFileException {
        String withKey = DesignText.format(parsed(savedWithDisks(VERSION_2, DISKS))).replace("quorate: 3", "quorate: 2");

        assertThat(DesignText.format(parsed(withKey))).isEqualTo(withKey).startsWith("quorate: 2\n").contains("disks");
    }

    @Test
    void formattingDoesNotRaiseTheVersionForAnEvent() throws UnusableFileException {
        DesignText.Parsed withEvent = parsed(VERSION_2 + "scenarios: [{scenario: blackout, steps: [[cold-start]]}]\n");

        assertThat(DesignText.format(withEvent)).startsWith("quorate: 2\n\n");
    }

    @Test
    void aMergeHasTheVersionOfItsNewerSide() throws UnusableFileException {
        DesignText.Parsed theirs = parsed(VERSION_2.replace("cores: 2", "cores: 4"));
        DesignText.Parsed merged =
                parsed(new DesignMerge(parsed(VERSION_2), parsed(savedWithDisks(VERSION_2, DISKS)), theirs).text(Side.OURS));

        assertThat(merged.version()).isEqualTo(3);
        assertThat(merged.design()).isEqualTo(withDisks(theirs.design(), DISKS));
    }
}
