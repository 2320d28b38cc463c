package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.SetupNotice;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class FenceEndpointTest {

    @Test
    void theDefaultPortSelectsTheSameBmc() {
        RuleVerdict.of("FEN-10", atOneAddress("fence_ipmilan", "623").design()).about("a", "b");
        RuleVerdict.of("FEN-10", atOneAddress("fence_ipmilan", "6231").design()).findsNothing();
    }

    @Test
    void pdusAtDifferentPortsHaveTheirOwnOutlets() {
        Designs design =
                atOneAddress("fence_apc_snmp", "1161").param("a", "pcmk_host_map", "node1:1").param("b", "pcmk_host_map", "node2:1");

        RuleVerdict.of("FEN-11", design.design()).findsNothing();
    }

    @Test
    void aSharedAddressDoesNotIdentifyAHost() {
        Designs design = atOneAddress("fence_ipmilan", "6231").host("h1").host("h2").on("node1", "h1").on("node2", "h2")
                .network("bmc", Network.Purpose.MANAGEMENT).switches("sw", "bmc").controller("h1", "192.0.2.1", "bmc", "sw");

        RuleVerdict.of("FEN-50", design.design()).findsNothing();
    }

    @ParameterizedTest
    @CsvSource({"623, true", "6231, false"})
    void theTablesCompareThePortToo(String port, boolean conflicts) {
        Designs design = atOneAddress("fence_ipmilan", port).host("h1").host("h2").on("node1", "h1").on("node2", "h2");
        DesignTable hosts = MachineTable.hosts(design.design(), design.facts());
        int column = hosts.columns().stream().map(Table.Column::id).toList().indexOf("bmc-address");
        List<SetupNotice> notices = SetupNotice.of(FencingTable.of(FencingSetup.of(design.design(), design.facts())));

        assertThat(hosts.cell(new Position(1, column)).state() == Table.State.ERROR).isEqualTo(conflicts);
        assertThat(notices.stream().anyMatch(notice -> notice.kind() == SetupNotice.Kind.CONFLICT)).isEqualTo(conflicts);
    }

    private static Designs atOneAddress(String agent, String secondPort) {
        return Designs.cluster().nodes(2).fence("a", agent, "node1").fence("b", agent, "node2").param("a", "ip", "192.0.2.1")
                .param("b", "ip", "192.0.2.1").param("b", "ipport", secondPort);
    }
}
