package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cuts the direct cable of a two-node cluster on real Corosync and Pacemaker. `lab test` fails if the prediction differs.
@Tag("realcluster")
class LabDirectCableTest {

    private static final String DESIGN = "src/test/resources/lab/direct-cable.yaml";

    @TempDir
    Path folder;

    @Test
    void withOneLinkTheClusterSplitsAndOneNodeIsFenced() throws IOException {
        LabUser user = new LabUser(folder);

        String output = user.output("lab", "test", "--quiet", user.copy(DESIGN));

        System.out.println(output);
        assertThat(output).containsPattern("two +fence-two at \\d+ s +fence-two at").containsPattern("address +one, .* one, ");
    }

    @Test
    void withTwoLinksNothingHappensUntilTheSecondFails() throws IOException {
        LabUser user = new LabUser(folder);
        Path design = Path.of(user.copy(DESIGN));
        Files.writeString(design, Files.readString(design).replace("network: direct}]", "network: direct}, {number: 1, network: lan}]")
                .replace("[10.0.0.1]", "[10.0.0.1, 10.0.1.1]").replace("[10.0.0.2]", "[10.0.0.2, 10.0.1.2]"));

        String output = user.output("lab", "test", "--quiet", design.toString(), "--do", "cable:one/two", "--then", "two/link1");

        System.out.println(output);
        assertThat(output.substring(0, output.indexOf("After two/link1"))).containsPattern("Quorum +one, two +one, two")
                .containsPattern("address +two +two").doesNotContain("Fencing of");
        assertThat(output).containsPattern("two +fence-two at \\d+ s +fence-two at");
    }
}
