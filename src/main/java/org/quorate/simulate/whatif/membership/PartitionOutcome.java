package org.quorate.simulate.whatif.membership;

import java.util.List;
import org.quorate.simulate.quorum.Reason;

/// Cluster nodes that hear each other.
///
/// @param nodes  their names
/// @param quorum the votes that are needed
/// @param acts   whether it goes on: it is quorate, or told to ignore that
public record PartitionOutcome(List<String> nodes, int votes, int quorum, boolean quorate, boolean acts, Reason reason) {

    public PartitionOutcome {
        nodes = List.copyOf(nodes);
    }
}
