package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class IncompleteInputTest {

    private static final Path LISTING = Path.of("src/test/resources/importing/pasted/pcs-config-hides-node-attributes.txt");
    private static final String CONF = LISTING.resolveSibling("corosync.conf").toString();
    private static final String CONDITION = "If the skipped lines change nothing";
    private static final String COMMANDS = """
            pcs cluster setup shop n1 n2
            pcs property set stonith-enabled=false
            pcs resource create web ocf:heartbeat:Dummy
            """;

    @Test
    void aSkippedLineIsAnnouncedFirstAndMakesTheFindingsConditional() {
        String text = COMMANDS + "pcs property set stonith-enabled=$FENCING\n";
        Answer check = Answer.typing(text, "check", "-", "--partly");

        assertThat(Answer.typing(COMMANDS, "check", "-", "--partly").out()).contains("FEN-01").doesNotContain("INCOMPLETE");
        assertThat(check.out()).startsWith("Check incomplete: ").contains("--partly skipped 1 line.");
        assertThat(unconditional(check.out())).doesNotContain(": error ", "Fix:", "fix:");
        assertThat(check.out()).contains("FEN-01");
        assertThat(check.code()).isZero();
        assertThat(Answer.typing(text, "import", "-", "--partly", "-o", "-").err()).startsWith("INCOMPLETE");
        assertThat(Answer.typing(text, "simulate", "-", "--partly").out()).startsWith("INCOMPLETE");
        assertThat(Answer.typing(text, "check", "-", "--partly", "--format", "json").out()).containsPattern("\"incomplete\" ?: \"--partly");
    }

    private static String unconditional(String output) {
        return output.split(CONDITION, 2)[0];
    }

    @Test
    void aFindingThatDependsOnASkippedLineChangesNoExitCode() throws IOException {
        String script = Files.readString(Path.of("src/test/resources/cases/paste/01-partly.sh"));
        Answer check = Answer.typing(script, "check", "-", "--partly", "--fail-on", "info");

        assertThat(check.out()).startsWith("Check incomplete: ").containsSubsequence("possible finding", CONDITION, "error FEN-03");
        assertThat(check.code()).isZero();
        assertThat(Answer.typing(script, "check", "-", "--partly", "--assume", "rest=none").out()).contains("error FEN-03");
        assertThat(Answer.typing(script.replace("make smoke-test", ""), "check", "-", "--partly").code()).isEqualTo(1);
    }

    /// The scripts are random parts of a faulty one.
    @Test
    void aSkippedLineHidesNoFindingAndAddsNone() throws IOException {
        List<String> commands = List.of("pcs property set no-quorum-policy=ignore", "pcs property set stonith-enabled=false",
                "pcs stonith create f fence_xvm pcmk_host_list=n1", "pcs resource create a IPaddr2 ip=10.0.0.9",
                "pcs resource create b IPaddr2 ip=10.0.0.9", "pcs resource create www apache", "pcs quorum update wait_for_all=0");
        List<String> skipped = List.of("make test", "pcs property set no-quorum-policy=$POLICY", "pcs constraint order a before b",
                "pcs resource create c Dummy op monitor nic=eth1", "source settings.sh");
        Random random = new Random(1);
        for (int i = 0; i < 20; i++) {
            List<String> lines = new ArrayList<>(List.of("#!/bin/sh", "pcs cluster setup shop n1 n2", "pcs resource create db Dummy"));
            commands.stream().filter(_ -> random.nextBoolean()).forEach(lines::add);
            List<String> expected = allFindings(lines);
            lines.add(1 + random.nextInt(lines.size()), skipped.get(random.nextInt(skipped.size())));

            assertThat(allFindings(lines)).as("%s", lines).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    private static List<String> allFindings(List<String> lines) throws IOException {
        JsonNode json = new ObjectMapper().readTree(Answer.typing(String.join("\n", lines), "check", "-", "--partly", "--format", "json")
                .out());
        return Stream.of("findings", "ifNothingElse").flatMap(field -> json.path(field).findValuesAsString("message").stream()).toList();
    }

    @Test
    void aSkippedLineDoesNotAffectAnotherCluster(@TempDir Path folder) throws IOException {
        Path whole = Files.writeString(Files.createDirectory(folder.resolve("a")).resolve("whole.sh"),
                COMMANDS + "pcs resource create ip ocf:heartbeat:IPaddr2 ip=10.0.0.9\npcs resource create www ocf:heartbeat:apache\n");
        Path partial = Files.writeString(Files.createDirectory(folder.resolve("b")).resolve("partial.sh"),
                COMMANDS.replace("shop n1 n2", "mail m1 m2") + "./more.sh\n");

        assertThat(Answer.typing("", "check", "--partly", whole.getParent().toString(), partial.getParent().toString()).out())
                .contains("RES-55");
    }

    @Test
    void aRefusedFileIsAnnouncedFirst(@TempDir Path folder) throws IOException {
        Path refused = Files.writeString(folder.resolve("commands.sh"), COMMANDS + "./more.sh\n");
        Answer answer = Answer.typing("", "check", refused.toString(), CONF);

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.out()).startsWith("Check incomplete: ").contains("commands.sh could not be read").doesNotContain("add the file");
    }

    @Test
    void nodeAttributesThatAListingOmitsCauseNoFinding() throws IOException {
        Answer answer = Answer.to("check", LISTING.toString(), CONF, "--format", "json");

        assertThat(answer.findings("RES-22")).isEmpty();
        assertThat(new ObjectMapper().readTree(answer.out()).get("unjudged").findValuesAsString("rule")).contains("RES-22");
        assertThat(Answer.typing("", "check", LISTING.toString(), CONF, "--assume", "rest=none").out()).contains("warning RES-22: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            logger building the cluster                          # true
            figlet done                                          # true
            for h in $(seq 3); do ssh n$h mkdir /srv; done       # true
            if [ -d /srv ]; then rmdir /srv; fi                  # true
            for r in a b; do pcs resource delete $r; done        # false
            for r in $(./list); do echo $r; done                 # false
            if true; then cp new /etc/corosync/corosync.conf; fi # false
            retry 3 pcs resource delete b                        # false
            setup-fencing                                        # false
            $TOOL b                                              # false
            ./more                                               # false
            monitor interval=5s                                  # false
            utilization cpu=2                                    # false
            """)
    void aSkippedLineMakesFindingsConditionalOnlyIfItCanChangeTheCluster(String line, boolean isHarmless) {
        String known = COMMANDS + "pcs resource create a IPaddr2 ip=10.0.0.9\npcs resource create b IPaddr2 ip=10.0.0.9\n";
        String out = Answer.typing("#!/bin/sh\n" + known + line + "\n", "check", "-", "--partly").out();
        assertThat(out).contains("error RES-25");
        assertThat(unconditional(out).contains("error RES-25")).isEqualTo(isHarmless);
        assertThat(out.contains(CONDITION)).isEqualTo(!isHarmless);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            terraform apply                        # true
            ./prepare.sh > /dev/null               # true
            pcs resource delete $OLD               # true
            pcs resource frobnicate web            # true
            source settings.sh                     # false
            ./prepare.sh > settings                # false
            pcs host auth n1 addr=$ADDRESS n2      # false
            pcs -f work.xml resource delete $OLD   # false
            """)
    void theSetupEndsTheEffectOfASkippedLineThatLeavesNothingBehind(String line, boolean runsRules) {
        String before = Answer.typing("#!/bin/sh\n" + line + "\n" + COMMANDS, "check", "-", "--partly", "--verbose").out();
        String after = Answer.typing("#!/bin/sh\n" + COMMANDS + line + "\n", "check", "-", "--partly", "--verbose").out();

        assertThat(before.contains(CONDITION)).isEqualTo(!runsRules);
        assertThat(after).contains("INCOMPLETE", CONDITION);
    }

    @Test
    void aFilteredListingGetsAWarning() {
        String session = "[root@n1 ~]# pcs config | grep Resource\nResources:\n Resource: a (class=ocf provider=heartbeat type=Dummy)\n";
        assertThat(Answer.typing(session, "check", "-").err()).contains(":2: This output is filtered");
    }

    @Test
    void theFilesOfANodeAreReadWithoutACib(@TempDir Path folder) throws IOException {
        String nodes = "node {\nring0_addr: n1\nnodeid: 1\n}\nnode {\nring0_addr: n2\nnodeid: 2\n}\n";
        Files.writeString(folder.resolve("corosync.conf"), "totem {\nversion: 2\n}\nnodelist {\n" + nodes + "}\n");
        Files.writeString(Files.createDirectories(folder.resolve("n1/etc")).resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 n1\n");
        CheckAnswer.to(folder.toString()).only("NET-21").states("127.0.1.1");
    }

    @Test
    void aSkippedLineThatSeemsHarmlessIsStillReported() {
        String text = COMMANDS + "figlet done\n";
        assertThat(Answer.typing(text, "check", "-", "--partly").out()).contains("INCOMPLETE: --partly skipped 1 line.");
        assertThat(Answer.typing(text, "check", "-", "--partly", "--format", "json").out()).containsPattern("\"incomplete\" ?: \"--partly");
    }
}
