package org.quorate.rules.goals;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.cause.CauseChain;

/// Names the item on the page of GOAL-01 that gives the kind of cure for a cause, or says what the owner must decide.
public final class CauseCase {

    private CauseCase() {
    }

    public static String of(Facts facts, CauseChain.Root root, FailureKind failure) {
        boolean isPowerFailure = failure == FailureKind.POWER;
        return switch (root.kind()) {
            case QUORUM -> isPowerFailure ? "power" : "quorum";
            case PATH -> isPowerFailure ? "power" : "network";
            case DEPENDENCY -> isPowerFailure ? "power" : ofDependency(facts, root);
            case NODES -> ofLostNodes(failure);
            case WITNESS -> "witness";
            case PORT -> "port";
            case FENCING -> "fencing";
            case BAN -> "ban";
            case CAPACITY -> "capacity";
            case STRATEGY -> "strategy";
            case THRESHOLD -> "threshold";
            case CONSTRAINT -> "constraint";
            case SETTING -> "setting";
            case TIMEOUT -> "timeout";
            case REPLICA -> "replica";
            case WAITS_FOR_REPLICAS -> "waits-for-replicas";
            case RESOURCE -> "resource";
            case RACE -> "race";
            case INSTANCES -> "instances";
            case TWO_WRITERS -> "two-writers";
            case TIME -> "time";
            case FAILBACK -> "failback";
            case RESTART -> "restart";
            case DATA_LOSS -> "data-loss";
            case WAIT_FOR_ALL -> "wait-for-all";
            case START_CIRCLE -> "start-circle";
            case FAULT -> "fault";
        };
    }

    /// A further node would depend on the same switch, array or feed.
    private static String ofLostNodes(FailureKind failure) {
        return switch (failure) {
            case NETWORK -> "network";
            case STORAGE -> "storage";
            case POWER -> "power";
            default -> "placement";
        };
    }

    private static String ofDependency(Facts facts, CauseChain.Root root) {
        List<SharedStorage> lost = facts.topology().all(SharedStorage.class).filter(each -> root.names().contains(each.name())).toList();
        if (lost.isEmpty()) {
            return "server";
        }
        return lost.size() == 1 && PlaceTree.of(facts.topology()).isInMachine(lost.getFirst()) ? "local-disks" : "storage";
    }
}
