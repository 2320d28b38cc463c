package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;

/// Designs that people write in an editor.
class WrittenByHandTest {

    @Test
    void namesThatLeadNowhereAreErrorsWithTheirPlace() {
        CheckAnswer answer = CheckAnswer.to("text-dangling-names.yaml");

        assertThat(answer.errors()).contains("RES-40 drbd-clone", "RES-40 g", "OPS-09 l");
        assertThat(answer.places("RES-40")).containsExactly("text-dangling-names.yaml:11:31", "text-dangling-names.yaml:13:32");
        assertThat(answer.places("OPS-09")).containsExactly("text-dangling-names.yaml:15:51");
        Stated.assertIn(answer.of("RES-40").getFirst().states("drdb").json().path("fix").asString(), "drbd");
        answer.of("RES-40").getLast().states("pgg");
        answer.only("OPS-09").states("score", "INFINTY", "INFINITY");
    }

    @Test
    void tenMistakesAreKnownAtOnce() {
        Answer answer = Answer.to("check", "text-ten-mistakes.yaml");
        List<String> lines = answer.err().lines().map(line -> line.replaceFirst(".*text-ten-mistakes.yaml:", "")).toList();

        assertThat(answer.code()).isEqualTo(2);
        assertThat(lines).zipSatisfy(List.of("12:7: hypervisr kvm1 hypervisor", "17:7: kvm2 9", "22:6:", "33:29: cores two",
                "34:40: memory 8G 8192",
                "36:7: 35", "44:40: kmv3 kvm3", "51:50: FEN-09 fence-kvm2 kmv2 kvm2", "65:110: OPS-11 vm3 remote-nod remote-node",
                "66:43: guest4 guest1", "70:43: RES-04 web-on-guest1 wbe web"), (line, values) -> Stated.assertIn(line,
                        values.split(" ", -1)));
    }

    @Test
    void slipsOfSyntaxHideNothingBelowThem() {
        Answer answer = Answer.typing("""
                quorate: 1
                design:
                  title: Shop: two nodes
                topology:
                  racks
                    - {name: r1}
                  hosts:
                    - name: a
                      rack: r1
                    place: r1
                    - name: "b
                      ipmi: {address: 10.0.9.2}
                \t  cores: 8
                    - {name: c, ports: [{network: lan]}
                cluster:
                  resources: [{primitive: a, agent: "ocf:heartbeat:pqsql"}]
                """, "check", "-");

        assertThat(answer.err().lines().map(line -> line.split(":")[1])).containsExactly("3", "6", "9", "10", "11", "12", "13", "14",
                "16");
        Stated.assertIn(answer.err(), "controller", "pgsql");
    }

    @Test
    void aNodeWithoutMachineRunsOnTheHostOfItsName() {
        assertThat(SimulateAnswer.to("text-no-machine.yaml", "--fail", "host:a,host:b").dead())
                .containsExactly("node:a < host:a", "node:b < host:b");
    }

    @Test
    void whichMachineANodeRunsOnIsNotKnownWithoutSuchAHost() {
        String design = """
                quorate: 1
                topology: {hosts: [{name: a}, {name: b}, {name: c}]}
                cluster: {nodes: [{node: a, nodeId: 1}, {node: b, nodeId: 2}, {node: n3, nodeId: 3}]}
                """;

        SimulateAnswer.typing(design, "--fail", "host:c").states("assumed", "n3");
    }

    @Test
    void aHostMapWithoutPortNamesNoTarget() {
        SimulateAnswer portless = failed("pcmk_host_map: 'a:;b:'");
        SimulateAnswer listed = failed("pcmk_host_list: a b, pcmk_host_map: 'a:;b:'");
        SimulateAnswer mapped = failed("pcmk_host_map: 'a:vm-a;b:vm-b'");

        assertThat(portless.unfenced()).containsExactly("b []");
        assertThat(portless.assumed()).isEmpty();
        assertThat(CheckAnswer.typing(azure("pcmk_host_map: 'a:;b:'")).only("FEN-12").json().path("because")).hasSize(2);
        assertThat(CheckAnswer.typing(azure("pcmk_host_map: 'a:1,b:2'")).only("FEN-12").json().path("because")).hasSize(1);
        assertThat(listed.fenced()).isEqualTo(mapped.fenced()).containsExactly("b by a [f] gone");
        assertThat(listed.assumed().values()).containsExactly("b");
        assertThat(mapped.assumed()).isEmpty();
    }

    private static SimulateAnswer failed(String parameters) {
        return SimulateAnswer.typing(azure(parameters), "--fail", "b");
    }

    private static String azure(String parameters) {
        return """
                quorate: 1
                cluster:
                  nodes: [{node: a, nodeId: 1}, {node: b, nodeId: 2}]
                  resources: [{primitive: f, agent: "stonith:fence_azure_arm", parameters: {%s}}]
                """.formatted(parameters);
    }

    @Test
    void aDesignWithoutAChangeIsNotWritten(@TempDir Path folder) throws IOException {
        Path file = Files.copy(Path.of("src/test/resources/cases/text-template.yaml"), folder.resolve("text-template.yaml"));
        FileTime old = FileTime.fromMillis(0);
        Files.setLastModifiedTime(file, old);

        Answer answer = Answer.to("fix", file.toString(), "FEN-48");

        assertThat(answer.code()).isZero();
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(old);
        assertThat(file).hasSameBinaryContentAs(Path.of("src/test/resources/cases/text-template.yaml"));
        assertThat(CheckAnswer.to(file.toString()).rules()).doesNotContain("FEN-48");
    }

    /// pcs adds a monitor where none is given.
    @Test
    void aRemedyLeavesTheCommentBesideItsLineAndAllOtherLines(@TempDir Path folder) throws IOException {
        Path file = Files.copy(Path.of("src/test/resources/cases/text-comment.yaml"), folder.resolve("text-comment.yaml"));
        List<String> before = Files.readAllLines(file);

        assertThat(Answer.to("fix", file.toString(), "NOD-02").code()).isZero();

        List<String> after = Files.readAllLines(file);
        assertThat(after).anyMatch(line -> line.contains("# the big one")).anyMatch(line -> line.contains("nodeId: 1"));
        assertThat(after).containsAll(before.stream().filter(line -> !line.contains("database-server-1.example.org"))
                .map(line -> line.replace("quorate: 1", "quorate: 9")).toList());
    }

    @Test
    void theScriptAddsNoMonitorThatTheDesignDoesNotHave() {
        assertThat(Answer.to("export", "text-no-operations.yaml", "--format", "cib").out()).doesNotContain("<op ");
        assertThat(Answer.to("export", "text-no-operations.yaml", "--format", "pcs").out())
                .contains("new resource op remove ip monitor", "new resource op remove pg monitor");
        assertThat(CheckAnswer.to("text-no-operations.yaml").warnings()).contains("RES-24 ip");
    }
}
