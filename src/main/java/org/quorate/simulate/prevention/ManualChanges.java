package org.quorate.simulate.prevention;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.simulate.goal.CauseChain;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes what must be duplicated or shortened for a goal that no countermeasure meets.
final class ManualChanges {

    private static final int MOST_MISSES = 20;
    private static final int MOST_CAUSES = 3;
    private static final int NAMED = 4;

    private ManualChanges() {
    }

    static List<String> of(WhatIf whatIf, List<GoalMiss> misses) {
        Map<CauseChain.Root, String> byCause = new LinkedHashMap<>();
        misses.stream().limit(MOST_MISSES).forEach(miss -> {
            CauseChain cause = CauseChain.of(whatIf, miss);
            byCause.putIfAbsent(cause.root(), cause.summary() + " " + change(cause.root(), miss));
        });
        return byCause.values().stream().limit(MOST_CAUSES).toList();
    }

    private static String change(CauseChain.Root root, GoalMiss miss) {
        GoalTrial trial = miss.trial();
        if (trial.failure().events().isEmpty()) {
            return "Correct this first: the goal is missed without any failure.";
        }
        String names = Names.listed(root.names(), NAMED);
        String survives = "if " + trial.failure().phrase();
        return switch (root.kind()) {
            case DEPENDENCY, PATH -> "Duplicate %s, so that one remains %s.".formatted(names, survives);
            case PORT -> "Duplicate this port.";
            case QUORUM -> "Add cluster nodes or a quorum device, so that a majority of votes remains %s.".formatted(survives);
            case FENCING -> "Add a second fencing method that works %s.".formatted(survives);
            case NODES, RESOURCE -> "Provide another node that can run %s %s.".formatted(miss.service().name(), survives);
            case INSTANCES -> "Add %s on nodes that remain %s."
                    .formatted(Count.of(miss.requirement().instances() - trial.effect().instances(), "instance"), survives);
            case TWO_WRITERS -> "Correct the fencing or the constraints, so that only one node can write.";
            case TIME -> "Shorten the recovery by %d s, or allow more time."
                    .formatted(trial.effect().downtime().map(Downtime::seconds).orElse(0L) - miss.requirement().within().orElse(0));
        };
    }
}
