package org.quorate.simulate.sweep;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FailureIndex;
import org.quorate.analysis.FenceAvailability;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.SharedStorage;
import org.quorate.model.Term;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Describes, without names, the hardware and the fencing levels that an outage takes from a cluster that keeps all its members.
final class RedundancyKeys {

    private final Facts facts;
    private final FenceAvailability fencing;
    private final List<Node> members;
    private final FailureIndex<Node> weakened;

    RedundancyKeys(Facts facts, ClusterCondition start) {
        this.facts = facts;
        fencing = facts.fenceAvailability().withPlacement(start.placement());
        members = facts.nodes().clusterNodes().stream().filter(node -> start.up().contains(node.name())).toList();
        Outage healthy = start.outage(facts);
        weakened = new FailureIndex<>(facts.faultTree(), facts.nodes().all(), (node, outage) -> outage.works(node)
                && fencing.unusable(node, members, outage).size() > fencing.unusable(node, members, healthy).size());
    }

    Object of(Part failed, Outage outage) {
        return List.of(kind(failed), counts(outage.deadParts().stream().map(this::kind)),
                counts(weakened.matching(outage).stream().map(node -> lostLevels(node, outage))),
                members.stream().map(node -> fencing.lostDisks(node, outage)).toList());
    }

    /// Each storage is a kind of its own, because the impact of its failure can be unknown.
    private Object kind(Part part) {
        Element element = facts.topology().find(part.element()).orElse(null);
        if (element == null || element instanceof SharedStorage || part.aspect() == Part.Aspect.LINK) {
            return part;
        }
        return List.of(Term.of(element), part.aspect(), element instanceof Equipment equipment ? equipment.supplies().size() : 0);
    }

    private Object lostLevels(Node node, Outage outage) {
        return List.of(node.isClusterNode() ? node : node.kind(), fencing.outlookAmong(node, members, outage).possible(),
                fencing.unusable(node, members, outage).stream().map(attempt -> attempt.level().map(FencingLevel::index)).toList());
    }

    private static Map<Object, Long> counts(Stream<Object> values) {
        return values.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}
