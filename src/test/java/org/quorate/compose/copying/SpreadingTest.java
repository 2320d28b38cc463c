package org.quorate.compose.copying;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.compose.Repetition;
import org.quorate.compose.drop.Room;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Plan;
import org.quorate.compose.plan.PlannedCluster;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;

class SpreadingTest {

    /// Three racks with one cluster node each; guest1 prefers node1.
    private final Design design = PlannedCluster.of(new Plan("shop", 0, 3, 2, new Plan.Machines(3, "10.0.0.11"), Optional.empty(),
            new Plan.Machines(0, ""), new Plan.Machines(1, "10.0.0.101"), Optional.of(Plan.Service.NGINX), Optional.empty(),
            Optional.empty(), "", false, Optional.empty(), Infrastructure.NONE));

    @Test
    void copiesOfAVmPreferTheLeastUsedNodes() {
        Design after = Room.best(design, ways(VirtualMachine.class, "guest1").getFirst().verdict().apply(20));

        assertThat(vmsByNode(after)).isEqualTo(Map.of("node1", 7L, "node2", 7L, "node3", 7L));
        assertThat(after.topology().named(LocationConstraint.class, "location-vm-guest2-node2-100")).isPresent();
    }

    @Test
    void copiesCanStayWithTheOriginal() {
        assertThat(vmsByNode(Room.best(design, ways(VirtualMachine.class, "guest1").getLast().verdict().apply(2))))
                .isEqualTo(Map.of("node1", 3L));
    }

    @Test
    void copiesOfAHostUseThePdusOfTheirRacksWithoutOutlets() {
        Design after = Room.best(design, ways(Host.class, "node1").getFirst().verdict().apply(3));
        List<Host> copies = after.topology().all(Host.class).skip(3).toList();

        assertThat(copies).extracting(host -> host.place().orElseThrow().value()).containsExactly("rack-2", "rack-3", "rack-1");
        copies.forEach(host -> assertThat(host.supplies()).hasSize(2).allSatisfy(supply -> {
            assertThat(after.topology().find(supply.source(), Pdu.class).orElseThrow().rack()).isEqualTo(host.place());
            assertThat(supply.outlet()).isEmpty();
        }));
    }

    @Test
    void theContentsOfACopiedRackAreNotSpread() {
        assertThat(ways(Rack.class, "rack-1")).hasSize(1);
    }

    private List<Repetition> ways(Class<? extends Element> type, String name) {
        return Copying.repetitions(design, List.of(Room.id(design, type, name)), Design.EMPTY);
    }

    private static Map<String, Long> vmsByNode(Design design) {
        return design.topology().all(LocationConstraint.class).filter(each -> each.resources().getFirst().startsWith("vm-"))
                .flatMap(each -> each.place() instanceof LocationConstraint.OnNode on ? Stream.of(on.node()) : Stream.empty())
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    }
}
