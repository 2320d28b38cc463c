package org.quorate.analysis.replicas;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.Replica;
import org.quorate.model.Topology;

/// Turns the primary, sites and modes that agents have recorded into replica settings, so that predictions do not need the records.
public final class RecordedReplicas {

    private RecordedReplicas() {
    }

    public static Design specified(Design design) {
        Topology topology = design.topology();
        if (RuntimeValues.copies(topology).isEmpty()) {
            return design;
        }
        List<Clone> clones = new ArrayList<>();
        for (ReplicaSet set : ReplicaSet.of(Facts.of(topology))) {
            List<Replica> replicas = set.settings();
            topology.find(set.cloneId(), Clone.class).filter(clone -> addsData(replicas, clone))
                    .ifPresent(clone -> clones.add(clone.withReplicas(replicas)));
        }
        return design.withTopology(topology.withElements(topology.elements().with(clones)));
    }

    private static boolean addsData(List<Replica> replicas, Clone clone) {
        return replicas.stream().anyMatch(replica -> !replica.equals(Replica.on(replica.node())) && !clone.replicas().contains(replica));
    }

    /// Removes the state that agents have written from a design, and keeps what it shows of the replicas.
    public static Design withoutState(Design design) {
        return design.withTopology(RuntimeValues.initial(specified(design).topology()));
    }
}
