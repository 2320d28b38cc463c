package org.quorate.simulate.whatif.membership;

import java.util.Locale;
import org.quorate.analysis.Facts;

/// What a partition without quorum does (`no-quorum-policy`).
///
/// Source: Pacemaker Explained, "Cluster Options"; lib/pengine/unpack.c (`unpack_config`)
public enum QuorumLoss {
    STOP("all resources stop"),
    DEMOTE("promoted instances are demoted and all other resources stop"),
    FREEZE("running resources continue but no resource starts"),
    SUICIDE("its nodes are fenced"),
    IGNORE("resources continue as if it had quorum");

    private final String text;

    QuorumLoss(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /// Whether whatever is not promoted stops.
    public boolean stopsAll() {
        return this == STOP || this == DEMOTE;
    }

    public static QuorumLoss of(Facts facts) {
        String policy = facts.topology().cluster().commonValue("no-quorum-policy").orElse("stop").strip().toLowerCase(Locale.ROOT);
        return switch (policy) {
            case "ignore" -> IGNORE;
            case "freeze" -> FREEZE;
            case "demote" -> DEMOTE;
            // the scheduler takes it for stop where nobody can be fenced
            case "suicide" -> facts.fencing().isEnabled() ? SUICIDE : STOP;
            default -> STOP;
        };
    }
}
