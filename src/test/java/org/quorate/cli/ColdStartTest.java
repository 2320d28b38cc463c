package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the starts that wait for startup fencing or unfencing.
class ColdStartTest {

    private static final Path CASES = Path.of("src/test/resources/cases/cold-start");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node-only-in-cib     | retired              | retired                     | false
            node-only-in-cib     | stonith-enabled=true | startup-fencing=false       | true
            node-only-in-cib     | pcmk_host_list=a3    | pcmk_host_list=a3,retired   | true
            node-only-in-cib     | resource-stickiness=100 | requires=quorum          | true
            unfencing-impossible | Stopped              | Stopped                     | false
            unfencing-impossible | Stopped              | Started                     | true
            unfencing-impossible | a3" meta provides=unfencing target-role=Stopped | " meta provides=unfencing | false
            unfencing-impossible | target-role=Stopped op monitor interval=60s | '\nlocation ban keys rule -inf: defined #uname' | false
            unfencing-impossible | resource-stickiness=100 | requires=fencing         | true
            """)
    void aServiceStartsOnlyAfterTheFencingThatItRequires(String name, String text, String replacement, boolean starts, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("crm.txt"), Files.readString(CASES.resolve(name + ".crm")).replace(text, replacement));
        SimulateAnswer answer = SimulateAnswer.to(file.toString(), CASES.resolve("corosync.conf").toString());
        assertThat(answer.json().get("placement").get("front").isString()).isEqualTo(starts);
    }

    @Test
    void anAbsentNodeWithoutFenceDeviceIsAnError() {
        assertThat(CheckAnswer.to(CASES + "/node-only-in-cib.crm", CASES + "/corosync.conf").errors())
                .containsExactly("NOD-14 node:retired");
    }
}
