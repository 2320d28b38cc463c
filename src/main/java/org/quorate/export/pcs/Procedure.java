package org.quorate.export.pcs;

import java.util.List;

/// Standard work of several manual steps, which a short list names once.
///
/// @param title an imperative without a full stop
public record Procedure(Kind kind, String title) {

    public enum Kind {
        CLUSTER_NODES, REMOTE_NODES, QUORUM_DEVICE, SBD, CLUSTER_STOP
    }

    List<ManualStep> including(List<ManualStep> steps) {
        return steps.stream().map(step -> step.partOf(this)).toList();
    }
}
