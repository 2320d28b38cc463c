package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.Stated;
import org.quorate.analysis.Facts;
import org.quorate.corosync.CorosyncImport;
import org.quorate.corosync.CorosyncParts;
import org.quorate.rules.Problem;

class Net20OptionsFitTest {

    private static final String SOUND = """
            totem {
            version: 2
            cluster_name: c
            #totem
            }
            nodelist {
            node {
            ring0_addr: 127.0.0.1
            ring1_addr: 127.0.1.1
            name: one
            nodeid: 1
            }
            }
            logging {
            #logging
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: 2 | # none                                          | version
            version: 2 | version: 3                                      | version
            name: one  | # none                                          | name
            '#totem'   | join: 4000                                      | join 4000 3600
            '#totem'   | join: 3600                                      |
            '#totem'   | token_retransmits_before_loss_const: 100        | token 30
            '#totem'   | token_retransmits_before_loss_const: 99         |
            '#totem'   | ip_version: ipv6                                | ip_version 127.0.0.1
            '#totem'   | ip_version: ipv6-4                              |
            '#totem'   | interface {;linknumber: 0;ttl: 5;}              | ttl
            '#totem'   | interface {;linknumber: 0;ttl: 1;}              |
            '#totem'   | interface {;linknumber: 2;mcastport: 5409;}     | linknumber 2
            '#logging' | debug: yes                                      | debug
            '#logging' | to_syslog: true                                 | to_syslog
            '#logging' | to_syslog: on                                   |
            """)
    void refusesWhatCorosyncRefuses(String old, String changed, String reason, @TempDir Path folder) throws Exception {
        hold(SOUND.replace(old, changed.replace(';', '\n')), reason, folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '# none'                                            | mcastaddr
            interface {;linknumber: 0;mcastport: 5405;}         | mcastaddr
            cluster_name: c                                     |
            interface {;linknumber: 0;mcastaddr: 239.1.1.1;}    |
            interface {;linknumber: 0;broadcast: yes;}          |
            """)
    void multicastNeedsAnAddress(String totem, String reason, @TempDir Path folder) throws Exception {
        hold(SOUND.replace("ring1_addr", "#").replace("cluster_name: c", "transport: udp\n" + totem.replace(';', '\n')), reason, folder);
    }

    /// @param reason the refused option, then values that the message must state
    private static void hold(String text, String reason, Path folder) throws Exception {
        CorosyncParts parts = CorosyncImport.parts("corosync.conf", text, false);
        Facts facts = Designs.cluster().named(parts.clusterName()).with(parts.nodes().getFirst()).corosync(_ -> parts.corosync()).facts();
        List<Problem> found = new Net20OptionsFit().check(facts).toList();

        assertThat(found).hasSize(reason == null ? 0 : 1).allSatisfy(problem -> {
            List<String> expected = List.of(reason.split(" ", -1));
            assertThat(problem.target().option()).contains(expected.getFirst());
            Stated.assertIn(problem.message(), expected.stream().skip(1).toArray(String[]::new));
        });
        Path file = Files.writeString(folder.resolve("corosync.conf"), text);
        assertThat(RealTool.require("corosync").run(folder, "-t", "-c", file.toString()).exit() == 0).isEqualTo(found.isEmpty());
    }
}
