package org.quorate.rules.goals;

import java.util.Locale;
import org.quorate.analysis.Facts;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.cause.CauseChain;

/// Names the item on the page of GOAL-01 that gives the kind of cure for a cause, or says what the owner must decide.
public final class CauseCase {

    private CauseCase() {
    }

    /// @param isPowerFailure whether the failure is that of a feed, PDU or power supply
    public static String of(Facts facts, CauseChain.Root root, boolean isPowerFailure) {
        return switch (root.kind()) {
            case QUORUM -> isPowerFailure ? "power" : "quorum";
            case PATH -> isPowerFailure ? "power" : "network";
            case DEPENDENCY -> isPowerFailure ? "power" : isStorage(facts, root) ? "storage" : "server";
            case NODES -> "placement";
            default -> root.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }

    private static boolean isStorage(Facts facts, CauseChain.Root root) {
        return facts.topology().all(SharedStorage.class).anyMatch(each -> root.names().contains(each.name()));
    }
}
