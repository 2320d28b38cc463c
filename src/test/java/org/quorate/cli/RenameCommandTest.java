package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenameCommandTest {

    private static final String TEXT = """
            quorate: 9
            topology:
              racks: [{name: web}]
              hosts:
                - defaults: {controller: {address: "10.0.9.{n}"}} # iLO
                - {name: node5..node7, place: web} # old
            cluster:
              nodes: [{node: node5..node7}]
              fencing: {by: [controller]}
              resources: [{primitive: web, agent: "systemd:nginx"}]
              constraints: [{location: home, resource: web, node: node7, score: 50}]
            """;

    private Path file;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("shop.yaml"), TEXT);
    }

    @Test
    void aNodeLeavesItsRangeWithItsHostAndKeepsItsNumber() {
        assertThat(CommandsTest.run("rename", file.toString(), "node7", "lion").code()).isZero();
        assertThat(file).hasContent(TEXT.replace("..node7", "..node6").replace("node: node7", "node: lion")
                .replace("# old\n", "# old\n    - {name: lion, id: node7, place: web}\n")
                .replace("node6}]", "node6}, {node: lion, id: node.node7}]"));
    }

    @Test
    void aGuestNodeIsRenamedAlthoughNoObjectHasItsName() throws IOException {
        String guest = "{primitive: box, agent: \"ocf:heartbeat:VirtualDomain\", meta: {remote-node: elm, remote-addr: 10.0.0.5}}, ";
        Files.writeString(file, TEXT.replace("resources: [", "resources: [" + guest).replace("node: node7", "node: elm"));

        assertThat(CommandsTest.run("rename", file.toString(), "elm", "box").code()).isEqualTo(2);
        assertThat(CommandsTest.run("rename", file.toString(), "elm", "oak").code()).isZero();
        assertThat(file).content().contains("remote-node: oak", ", node: oak").doesNotContain("elm");
    }

    @Test
    void aQuorumDevicesNewNameIsOnlyAssumedToBeItsHosts() throws IOException {
        Files.writeString(file, TEXT + "  quorumDevices: [{name: qnetd1, net: {host: qnetd1}}]\n");
        assertThat(CommandsTest.run("rename", file.toString(), "qnetd1", "judge").err())
                .matches("(?i)Renamed qnetd1 to judge.\n(?=.*assumed).*judge.*\n");
        assertThat(CommandsTest.run("rename", file.toString(), "judge", "10.0.0.991").err()).doesNotContainIgnoringCase("assumed");
        assertThat(file).content().contains("host: judge");
    }

    @Test
    void anIdChoosesAmongThingsOfOneName() {
        assertThat(CommandsTest.run("rename", file.toString(), "--id", "resource.web", "www").code()).isZero();
        assertThat(file)
                .hasContent(TEXT.replace("primitive: web", "primitive: www, id: resource.web").replace("resource: web", "resource: www"));
    }

    @Test
    void aDefinitionThatKeepsTheOldNameIsTold() {
        assertThat(CommandsTest
                .run("rename", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "guest1", "mail", "-o", "-").err())
                .contains("Assumed libvirt definition: vm-mail still uses /etc/libvirt/qemu/guest1.xml.");
    }

    @ParameterizedTest
    @CsvSource({"nod7, lion, Did you mean node7?", "web, www, web and resource.web", "node7, node6, The name node6 is already in use",
            "node7, home, The name home is already in use", "node7, a b, Use letters"})
    void whatCannotBeDoneLeavesTheFile(String old, String name, String why) {
        CommandsTest.Outcome outcome = CommandsTest.run("rename", file.toString(), old, name);
        assertThat(outcome.code()).isNotZero();
        assertThat(outcome.err()).contains(why);
        assertThat(file).hasContent(TEXT);
    }
}
