package org.quorate.simulate.whatif.state;

import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.event.EventWords;

/// The cluster before any event, with which the stages compare an outcome. It cannot start another prediction.
public interface Baseline {

    Facts facts();

    /// Returns the stable state in which the first events find the cluster.
    ClusterCondition running();

    EventWords words();
}
