package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;

/// A mistake is told once, at its place, and with a remedy that changes something.
class OneMistakeTest {

    private static final String NODES = "node 1: n1\nnode 2: n2\nnode 3: n3\n";

    @TempDir
    private Path folder;

    @Test
    void drbdOutsideOfAClone() {
        assertThat(CheckAnswer.typing(NODES + "primitive d ocf:linbit:drbd params drbd_resource=r0").rules()).contains("RES-30")
                .doesNotContain("RES-29");
    }

    @Test
    void whatIsPromotableIsNotToBeMadeSo() {
        CheckAnswer answer = CheckAnswer.typing(NODES + """
                primitive db ocf:heartbeat:pgsql
                ms dbs db meta notify=true
                primitive web ocf:pacemaker:Dummy
                order o Mandatory: dbs:promote web:start
                property stonith-enabled=false
                """);

        assertThat(answer.only("RES-22").states("web", "dbs", "o").isFixable()).isFalse();
    }

    @Test
    void aFindingWithOtherNumbersIsNotSettled() throws IOException {
        Files.writeString(folder.resolve("crm.txt"), NODES + "property have-watchdog=true stonith-watchdog-timeout=30\n");
        Files.writeString(folder.resolve("sbd"), "SBD_DELAY_START=no\nSBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=35\n");
        corosyncConf();
        Answer fixed = Answer.to("fix", folder.toString(), "-o", "-");

        assertThat(CheckAnswer.to(folder.toString()).rules()).contains("FEN-41", "FEN-60");
        assertThat(CheckAnswer.typing(fixed.out()).rules()).contains("FEN-60").doesNotContain("FEN-41");
        assertThat(fixed.err()).as("neither fixed nor new").contains("FEN-41").doesNotContain("FEN-60");
    }

    @Test
    void aPropertyHasItsLineInEachListing() throws IOException {
        Path file = folder.resolve("crm.txt");
        Files.writeString(file,
                NODES + "property cib-bootstrap-options: \\\n\thave-watchdog=false \\\n\tcluster-name=c stonith-enabled=false\n");
        assertThat(CheckAnswer.to(corosyncConf().toString(), file.toString()).places("FEN-01")).containsExactly("crm.txt:6");

        Files.writeString(file, "Cluster Properties:\n cluster-name: c\n stonith-enabled: false\n");
        assertThat(CheckAnswer.to(file.toString()).places("FEN-01")).containsExactly("crm.txt:3");
    }

    private Path corosyncConf() throws IOException {
        String node = "  node {\n    name: n%1$d\n    nodeid: %1$d\n    ring0_addr: 192.0.2.%1$d\n  }\n";
        return Files.writeString(folder.resolve("corosync.conf"), "totem {\n  version: 2\n  cluster_name: c\n}\nnodelist {\n"
                + node.formatted(1) + node.formatted(2) + node.formatted(3) + "}\nquorum {\n  provider: corosync_votequorum\n}\n");
    }
}
