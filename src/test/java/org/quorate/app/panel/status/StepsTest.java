package org.quorate.app.panel.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.action.Command;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.addresses.Numbering;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.sweep.Fenceability;

class StepsTest {

    private static DesignSteps steps(Design design) {
        return DesignSteps.of(design, Facts.of(design.topology()));
    }

    /// Three hosts with one port each. Those of the first hosts have no switch.
    static Design cabled(int openPorts) {
        Designs designs = Designs.cluster().hosts(3).network("lan", Network.Purpose.MANAGEMENT).switches("sw", "lan");
        for (int number = 1; number <= 3; number++) {
            Port port =
                    new Port(Designs.id("lan"), number > openPorts ? Optional.of(Designs.id("sw")) : Optional.empty(), Optional.empty());
            designs.change(Host.class, "host" + number, host -> host.withPorts(List.of(port)).withController(Optional.empty()));
        }
        return designs.design();
    }

    @Test
    void anEmptyDesignHasNoVerdict() {
        DesignSteps steps = steps(Design.EMPTY);
        StepState fencing = CheckedSteps.fencing(Fenceability.of(Facts.of(Design.EMPTY.topology())));

        assertThat(List.of(steps.quorum(), steps.cables(), steps.addresses(), fencing)).extracting(StepState::mark).containsOnly(Mark.NONE);
    }

    @Test
    void quorumIsCompleteIfANodeMayFail() {
        StepState withDevice = steps(Designs.cluster().nodes(4).qdevice("lms").design()).quorum();

        assertThat(withDevice.mark()).isEqualTo(Mark.DONE);
        assertThat(withDevice.words()).isEqualTo("7 of 7 votes, 3 spare");
        assertThat(withDevice.details()).containsExactly("Quorum requires 4 votes: 3 cluster nodes may fail.");
        assertThat(steps(Designs.cluster().nodes(1).design()).quorum().mark()).isEqualTo(Mark.OPEN);
        assertThat(steps(Designs.cluster().nodes(2).quorum("expected_votes", "8").quorum("two_node", "0").design()).quorum().mark())
                .isEqualTo(Mark.FAILED);
    }

    @Test
    void missingCablesLeadToThePortOrToTheDialog() {
        assertThat(steps(cabled(0)).cables().mark()).isEqualTo(Mark.DONE);
        assertThat(steps(cabled(1)).cables().words()).isEqualTo("1 port has no switch");
        assertThat(steps(cabled(1)).cables().destination()).isEqualTo(new Destination.OpenPort(Part.port(Designs.id("host1"), 1)));
        assertThat(steps(cabled(2)).cables().destination()).isEqualTo(new Destination.Run(Command.CABLE));
        assertThat(steps(Designs.cluster().hosts(3).design()).cables().mark()).isEqualTo(Mark.OPEN);
    }

    @Test
    void aQnetdHostNeedsACableOnlyInASiteWithSwitches() {
        assertThat(steps(WeakDesigns.read("two-buildings")).cables().words()).isEqualTo("missing for umpire");
        assertThat(steps(WeakDesigns.read("two-buildings", "place: site1", "place: qnetd-site")).cables().mark()).isEqualTo(Mark.DONE);
    }

    @Test
    void addressesAreOpenWhileAFloatingAddressLacksItsValue() {
        StepState addresses = steps(Designs.cluster().nodes(3).links(1).resource("vip", "ocf:heartbeat:IPaddr2").design()).addresses();

        assertThat(addresses.mark()).isEqualTo(Mark.OPEN);
        assertThat(addresses.words()).isEqualTo("missing for vip");
    }

    @Test
    void assigningAddressesCompletesTheirStep() {
        Design design = Designs.cluster().nodes(3).change(ClusterNode.class, "node2", node -> node.withAddresses(List.of()))
                .design();
        Numbering numbering = new Numbering(design, Facts.of(design.topology()));
        Design numbered = numbering.sparingEdit(numbering.rows().stream().map(Numbering.Row::first).toList()).apply(design);

        assertThat(steps(design).addresses().mark()).isEqualTo(Mark.OPEN);
        assertThat(steps(design).addresses().destination()).isEqualTo(new Destination.Run(Command.NUMBER_ADDRESSES));
        assertThat(steps(numbered).addresses().mark()).isEqualTo(Mark.DONE);
    }
}
