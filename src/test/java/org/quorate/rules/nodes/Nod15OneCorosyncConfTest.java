package org.quorate.rules.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;

class Nod15OneCorosyncConfTest {

    private static final String FILE = """
            totem {
                version: 2
                cluster_name: shop
                token: 3000
            }
            nodelist {
                node {
                    name: a
                    nodeid: 1
                    ring0_addr: 192.0.2.1
                }
                node {
                    name: b
                    nodeid: 2
                    ring0_addr: 192.0.2.2
                }
            }
            logging {
                debug: off
            }
            """;

    @TempDir
    Path report;

    private String with(String ofB) throws IOException {
        Files.writeString(Files.createDirectories(report.resolve("a")).resolve("corosync.conf"), FILE);
        Files.writeString(report.resolve("a/DC"), "");
        Files.writeString(Files.createDirectories(report.resolve("b")).resolve("corosync.conf"), ofB);
        return report.toString();
    }

    @Test
    void whatDiffersIsNamed() throws IOException {
        CheckAnswer answer = CheckAnswer.to(with(FILE.replace("3000", "5000").replace("192.0.2.1", "192.0.2.7")));

        assertThat(answer.warnings()).contains("NOD-15 node:b");
        answer.only("NOD-15").states("nodelist", "totem.token");
    }

    @Test
    void whatPartsTheNodesIsAnErrorAndStaysInTheDesign() throws IOException {
        String design = Answer.to("import", with(FILE.replace("shop", "store")), "-o", "-").out();

        assertThat(design).contains("deviations:");
        assertThat(CheckAnswer.typing(design).only("NOD-15").cites("totem.cluster_name").severity()).isEqualTo("error");
    }

    @Test
    void commentsIndentationAndLoggingMayDiffer() throws IOException {
        assertThat(CheckAnswer.to(with("# mine\n" + FILE.replace("    ", "\t").replace("off", "on"))).rules())
                .anyMatch(rule -> rule.startsWith("QUO-"))
                .doesNotContain("NOD-15");
    }
}
