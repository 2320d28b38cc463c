package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.finding.LeftOut;
import org.quorate.model.Topology;

/// What belongs to the cluster and stands in other files than the CIB.
public final class BesideTheCib {

    private BesideTheCib() {
    }

    public static List<LeftOut> of(Topology topology) {
        List<LeftOut> leftOut = new ArrayList<>();
        topology.quorumDevice().ifPresent(device -> leftOut.add(LeftOut.of(device.id(),
                "Quorum device " + device.name() + ": it belongs in corosync.conf, not in the CIB.")));
        topology.cluster().sbd().ifPresent(_ -> leftOut.add(LeftOut.of("SBD settings: they belong in /etc/sysconfig/sbd, not in the CIB.")));
        return leftOut;
    }
}
