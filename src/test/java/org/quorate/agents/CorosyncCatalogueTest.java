package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorosyncCatalogueTest {

    @ParameterizedTest
    @CsvSource({"totem, token", "totem.interface, knet_link_priority", "nodelist.node, ring7_addr", "quorum.device.heuristics, exec_ping",
            "logging.logger_subsys, debug", "system, sched_rr", "resources.system.memory_used, poll_period"})
    void knowsTheOptionsOfEachSection(String section, String name) {
        assertThat(CorosyncCatalogue.find(section, name)).isPresent();
    }

    @Test
    void knowsNoOthers() {
        assertThat(CorosyncCatalogue.find("totem", "two_node")).isEmpty();
        assertThat(CorosyncCatalogue.find("nodelist.node", "ringx_addr")).isEmpty();
        assertThat(CorosyncCatalogue.find("quorum.device.heuristics", "exec_")).isEmpty();
        assertThat(CorosyncCatalogue.of("no.section")).isEmpty();
    }

    @Test
    void saysWhatAnOptionMeans() {
        assertThat(CorosyncCatalogue.find("totem", "transport").orElseThrow()).satisfies(option -> {
            assertThat(option.values()).containsExactly("knet", "udp", "udpu");
            assertThat(option.help()).contains("Values: knet, udp, udpu. Default: knet.");
        });
        assertThat(CorosyncCatalogue.find("totem", "link_mode").orElseThrow().help()).endsWith("Only in Corosync 3.");
    }

    @Test
    void everyOptionIsKnownOnceAndExplained() {
        for (String section : CorosyncCatalogue.sections()) {
            List<CorosyncOption> options = CorosyncCatalogue.of(section);
            assertThat(options).extracting(CorosyncOption::name).doesNotHaveDuplicates();
            assertThat(options).allSatisfy(option -> {
                assertThat(option.meaning()).endsWith(".");
                assertThat(option.takes()).isNotEmpty();
                assertThat(option.version()).isIn("", "2", "3");
            });
        }
    }
}
