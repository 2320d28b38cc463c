package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncompleteInputTest {

    private static final Path LISTING = Path.of("src/test/resources/importing/pasted/pcs-config-hides-node-attributes.txt");
    private static final String CONF = LISTING.resolveSibling("corosync.conf").toString();
    private static final String COMMANDS = """
            pcs cluster setup shop n1 n2
            pcs property set stonith-enabled=false
            pcs resource create web ocf:heartbeat:Dummy
            """;

    @Test
    void aSkippedLineIsAnnouncedFirstAndCausesNoFinding() {
        String text = COMMANDS + "pcs property set stonith-enabled=$FENCING\n";
        Answer check = Answer.typing(text, "check", "-", "--partly");

        assertThat(Answer.typing(COMMANDS, "check", "-", "--partly").out()).contains("FEN-01").doesNotContain("INCOMPLETE");
        assertThat(check.out()).startsWith("Check incomplete: ").contains("--partly skipped 1 line.")
                .doesNotContain(": error ", "Fix:", "fix:");
        assertThat(Answer.typing(text, "import", "-", "--partly", "-o", "-").err()).startsWith("INCOMPLETE");
        assertThat(Answer.typing(text, "simulate", "-", "--partly").out()).startsWith("INCOMPLETE");
        assertThat(Answer.typing(text, "check", "-", "--partly", "--format", "json").out()).containsPattern("\"incomplete\" ?: \"--partly");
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
        assertThat(new ObjectMapper().readTree(answer.out()).get("unjudged").findValuesAsText("rule")).contains("RES-22");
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
    void aSkippedLineDisablesRulesOnlyIfItCanChangeTheCluster(String line, boolean isHarmless) {
        String known = COMMANDS + "pcs resource create a IPaddr2 ip=10.0.0.9\npcs resource create b IPaddr2 ip=10.0.0.9\n";
        String out = Answer.typing("#!/bin/sh\n" + known + line + "\n", "check", "-", "--partly").out();
        assertThat(out.contains("error RES-25")).isEqualTo(isHarmless);
        assertThat(out.contains("rules skipped")).isEqualTo(!isHarmless);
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
        String before = Answer.typing("#!/bin/sh\n" + line + "\n" + COMMANDS, "check", "-", "--partly").out();
        String after = Answer.typing("#!/bin/sh\n" + COMMANDS + line + "\n", "check", "-", "--partly").out();

        assertThat(before.contains("rules skipped")).isEqualTo(!runsRules);
        assertThat(after).contains("INCOMPLETE", "rules skipped");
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
