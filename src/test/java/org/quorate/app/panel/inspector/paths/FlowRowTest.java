package org.quorate.app.panel.inspector.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.analysis.paths.PathAssumption;
import org.quorate.analysis.paths.Route;

class FlowRowTest {

    private static List<FlowRow> rows(String design, String object, String... edits) {
        Facts facts = Facts.of(CabledDesigns.design(design, edits).topology());
        return FlowRow.of(facts.topology().elements().stream().filter(each -> each.name().equals(object)).findFirst().orElseThrow(), facts);
    }

    @Test
    void aServiceHasTheFlowsOfItsGroupAndAPathToEachCopy() {
        List<FlowRow> rows = rows("mirrored-rooms", "app");

        assertThat(rows).map(FlowRow::title).containsExactly("Storage: lun-shop", "Clients: vip");
        assertThat(rows.getFirst().cutsAll()).containsExactlyInAnyOrder("network san", "san-a", "n1/port3");
        assertThat(rows.getLast().cutsAll()).containsExactlyInAnyOrder("network public", "sw-a", "n1/port2");
        assertThat(rows.getFirst().traces()).map(trace -> trace.stops().getLast().element().value()).containsOnly("array-a", "array-b");
    }

    @Test
    void theFlowsToAllPeersAreOneRow() {
        FlowRow link = rows("base", "n1").getFirst();

        assertThat(link.cutsAll()).contains("sw0", "n1/port1");
        assertThat(link.cutsSome()).containsExactly("n2/port1", "n3/port1");
    }

    @Test
    void aRoutedFenceDeviceNamesItsAssumptionAndIsReachedInCableOrder() {
        FlowRow row = rows("mirrored-rooms", "fence-n2").getFirst();

        assertThat(row.status()).isEqualTo(Route.Status.ASSUMED);
        assertThat(row.assumptions()).contains(PathAssumption.Kind.ROUTED.text("n2/bmc"));
        assertThat(row.traces()).anySatisfy(trace -> assertThat(trace.stops()).map(stop -> stop.element().value())
                .endsWith("n1", "sw-a", "out-of-band", "sw-b", "n2"));
    }

    @Test
    void aPortOnTheWrongSwitchHasNoPath() {
        assertThat(rows("mirrored-rooms", "app", "san, through: san-a", "san, through: sw-a"))
                .anyMatch(row -> row.status() == Route.Status.CUT && row.cutsAll().contains("sw-a"));
    }
}
