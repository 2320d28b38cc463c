package org.quorate.analysis.failover;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Resource;

/// The services that Pacemaker may stop and start elsewhere only to even out the load.
///
/// Source: Pacemaker Explained, "Resource Meta-Attributes" (`resource-stickiness`), "Utilization and Placement Strategy"
public final class Drift {

    private Drift() {
    }

    /// Those that have a choice of nodes, and neither a preference nor a stickiness.
    public static List<Resource> loose(Facts facts) {
        return facts.resources().topLevel().filter(resource -> !(resource instanceof Clone || resource instanceof Bundle))
                .filter(resource -> facts.resources().primitives(resource)
                        .allMatch(each -> facts.topology().isService(each) && facts.resources()
                                .inherited(each, "resource-stickiness", facts.topology().cluster().resourceDefaults()).isEmpty()))
                .filter(resource -> facts.locations().allowed(resource).size() > 1 && facts.locations().preferred(resource).isEmpty())
                .toList();
    }
}
