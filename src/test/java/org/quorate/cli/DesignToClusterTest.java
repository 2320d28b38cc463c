package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xmlunit.assertj3.XmlAssert;

/// Takes one design from its file to pcs commands and a CIB, without cluster tools. In [JourneyTest], real pcs runs such commands.
class DesignToClusterTest {

    private static final String DESIGN = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    @Test
    void aDesignIsCheckedAndExportedAsPcsCommandsAndAsACib(@TempDir Path folder) throws IOException {
        Path script = folder.resolve("cluster.sh");
        Path cib = folder.resolve("cib.xml");

        succeeds("check", DESIGN);
        succeeds("export", DESIGN, "--format", "pcs", "--style", "plain", "-o", script.toString());
        succeeds("export", DESIGN, "--format", "cib", "-o", cib.toString());

        assertThat(Files.readString(script)).containsSubsequence("pcs cluster setup", "stonith create fence-node1 fence_ipmilan")
                .contains("vm-guest1 ocf:heartbeat:VirtualDomain", "cluster node add-guest guest1 vm-guest1");
        XmlAssert.assertThat(cib).nodesByXPath("//nodes/node[@uname='node1']").hasSize(1);
        XmlAssert.assertThat(cib).valueByXPath("//primitive[@id='fence-node1']/@type").isEqualTo("fence_ipmilan");
        XmlAssert.assertThat(cib).valueByXPath("//primitive[@id='vm-guest1']//nvpair[@name='remote-node']/@value").isEqualTo("guest1");
    }

    private static void succeeds(String... arguments) {
        CommandsTest.Outcome outcome = CommandsTest.run(arguments);
        assertThat(outcome.code()).as(outcome.out() + outcome.err()).isZero();
    }
}
