package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.Verdict;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Scenario;
import org.quorate.model.VirtualMachine;

/// Hosts that become VMs, and back.
class MachineConversionTest {

    private static Verdict convert(Design design, String name) {
        return MachineConversion.of(design, Room.facts(design), List.of(Room.get(design, Machine.class, name)));
    }

    @Test
    void aVmKeepsTheNodeAndLosesTheFencingOfTheHardware() throws Exception {
        Design before = Room.designs().level("node1", 1, "fence-node1").design()
                .withScenarios(List.of(new Scenario("loss", "", List.of(List.of("fail:host:node1")), Scenario.Expectation.NONE)));
        Verdict verdict = convert(before, "node1");
        Design after = DesignText.parse("saved", DesignText.print(Room.best(before, verdict), Comments.NONE)).design();

        assertThat(Room.facts(after).nodes().role(Room.id(after, VirtualMachine.class, "node1"))).isEqualTo(MachineRole.MEMBER);
        assertThat(after.topology().fenceDevices()).isEmpty();
        assertThat(after.topology().all(FencingLevel.class)).isEmpty();
        assertThat(after.scenarios().getFirst().steps()).containsExactly(List.of("fail:vm:node1"));
        assertThat(verdict.sentence()).contains("fence-node1 no longer fences node1");
    }

    @Test
    void withoutHardwareTheWayBackRestoresTheDesign() {
        Design before = Room.designs().change(Host.class, "node1", host -> Host.named(host.id(), host.name())).design();
        Design vm = Room.best(before, convert(before, "node1"));

        assertThat(convert(before, "node1").sentence()).contains("Check that fence-node1");
        assertThat(Room.best(vm, convert(vm, "node1"))).isEqualTo(before);
    }

    @Test
    void hypervisorsAndManagedVmsAreRefused() {
        Design design = Room.designs().vm("tools", "spare").design();

        assertThat(convert(design, "spare").choices()).isEmpty();
        assertThat(convert(design, "guest1").choices()).isEmpty();
        assertThat(Room.get(Room.best(design, convert(design, "tools")), Host.class, "tools").place()).contains(Room.id("rack-b"));
    }
}
