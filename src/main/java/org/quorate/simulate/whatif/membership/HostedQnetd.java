package org.quorate.simulate.whatif.membership;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Members;
import org.quorate.model.QuorumDevice;

/// Tells whether the cluster can stop its own qnetd host, by stopping a resource or by fencing a node.
///
/// @param device empty: there is no quorum device, or it is independent of the cluster
public record HostedQnetd(Optional<QuorumDevice> device) {

    public static HostedQnetd of(Facts facts) {
        return facts.keep(HostedQnetd.class, () -> new HostedQnetd(facts.topology().quorumDevice()
                .filter(device -> Members.of(facts).runsOwnQnetd() || facts.nodes().all().stream().anyMatch(node -> carries(facts,
                        node)))));
    }

    public boolean exists() {
        return device.isPresent();
    }

    private static boolean carries(Facts facts, Node node) {
        Part machine = Part.of(node.machine().orElse(node.element()));
        return !FaultTree.of(facts).outage(List.of(machine)).works(facts.topology().quorumDevice().orElseThrow().id());
    }
}
