package org.quorate.simulate.prevention;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.LongWork;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.ReplayedMiss;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes what must be duplicated or shortened for a goal that no countermeasure meets.
final class ManualChanges {

    private static final int MOST_MISSES = 20;
    private static final int MOST_CAUSES = 4;
    private static final int NAMED = 4;

    private final WhatIf unchanged;
    private final Map<CauseChain.Root, String> revealed = new LinkedHashMap<>();

    ManualChanges(WhatIf unchanged) {
        this.unchanged = unchanged;
    }

    /// Records a cause that appears after other causes are removed, unless it concerns hardware that the search has added.
    void add(ReplayedMiss miss, Design changed) {
        Stream<ElementId> named = miss.cause().root().names().stream()
                .flatMap(name -> changed.topology().named(PhysicalElement.class, name).stream()).map(Element::id);
        Stream<ElementId> failed = miss.miss().trial().failure().parts().stream().map(Part::element);
        if (Stream.concat(named, failed).allMatch(id -> unchanged.facts().topology().find(id).isPresent())) {
            CauseChain.Root root = miss.cause().root();
            // A path can lead to an added mirror.
            revealed.putIfAbsent(root, root.kind() == CauseChain.Kind.PATH ? change(root, miss.miss()) : text(miss.cause(), miss.miss()));
        }
    }

    /// Returns a paragraph for each cause, those of the unchanged design first.
    List<String> describe(List<GoalMiss> misses) {
        Map<CauseChain.Root, String> byCause = new LinkedHashMap<>();
        LongWork.map("finding causes", misses.stream().limit(MOST_MISSES).toList(), miss -> Map.entry(CauseChain.of(unchanged, miss), miss))
                .forEach(each -> byCause.putIfAbsent(each.getKey().root(), text(each.getKey(), each.getValue())));
        revealed.forEach((root, text) -> byCause.putIfAbsent(root, "Then: " + text));
        return byCause.values().stream().limit(MOST_CAUSES).toList();
    }

    private static String text(CauseChain cause, GoalMiss miss) {
        return cause.summary() + " " + change(cause.root(), miss);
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
            case WITNESS -> "Move the witness of the mirror from %s to a third site.".formatted(names);
            case BAN -> "Allow the promotion on a node that remains %s.".formatted(survives);
            case PORT -> "Duplicate this port.";
            case QUORUM ->
                    root.names().isEmpty() ? "Add cluster nodes or a quorum device, so that a majority remains %s.".formatted(survives)
                            : "Give %s a location and a path that remain %s.".formatted(names, survives);
            case FENCING -> "Add a second fencing method that works %s.".formatted(survives);
            case NODES, RESOURCE -> "Provide another node that can run %s %s.".formatted(miss.service().name(), survives);
            case INSTANCES -> "Add %s on nodes that remain %s."
                    .formatted(Count.of(miss.requirement().instances() - trial.effect().instances(), "instance"), survives);
            case TWO_WRITERS -> "Ensure that the first writer is fenced before another one starts.";
            case FAILBACK -> "Give the resource more stickiness than its preference for the host, or remove that preference.";
            case RESTART -> "Remove the reason for the restart. If a clone is ordered after another clone, set interleave=true.";
            case DATA_LOSS -> "Replicate synchronously, and specify that mode in the replicas of the clone.";
            case WAIT_FOR_ALL -> root.names().contains("two_node") ? "Add a quorum device or a third cluster node."
                    : "Remove wait_for_all if no other quorum option needs it, or accept that an administrator unblocks quorum.";
            case START_CIRCLE -> "Provide the VM or storage for %s from outside the cluster.".formatted(names);
            case FAULT -> "Fix the finding about %s.".formatted(names);
            case TIME -> "Shorten the recovery by %d s, or allow more time."
                    .formatted(trial.effect().downtime().map(Downtime::seconds).orElse(0L) - miss.requirement().within().orElse(0));
        };
    }
}
