package org.quorate.rules.capacity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.simulate.headroom.CapacityShortage;
import org.quorate.text.Names;

final class Cap01RoomAfterLoss extends BuiltInRule {

    Cap01RoomAfterLoss() {
        super(declare("CAP-01").missingData(MissingData.CAPACITY).coverage(Coverage.NOT_NEEDED).warnsOfFailedRecovery()
                .goalImpact(GoalImpact.NODE_LOSS).traits(Trait.NO_FAILOVER_NODE, Trait.LACKS_CAPACITY));
    }

    /// Without a placement strategy, a prediction starts resources that do not fit.
    @Override
    public Coverage coverage(Facts facts) {
        return CapacityShortage.of(facts).isEnforced() ? super.coverage(facts) : Coverage.NONE;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return CapacityShortage.of(facts).missing().filter(_ -> check(facts).findAny().isEmpty());
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = CapacityShortage.of(facts).nodesToFail();
        Map<Node, List<? extends Resource>> homeless = new LinkedHashMap<>();
        nodes.forEach(lost -> {
            List<? extends Resource> without =
                    CapacityShortage.of(facts).after(FailureDomains.of(facts).outage(List.of(lost.machine().orElse(lost.element()))));
            if (!without.isEmpty()) {
                homeless.put(lost, without);
            }
        });
        return nodes.size() < 2 ? Stream.empty() : homeless.entrySet().stream()
                .max(Comparator.comparingInt(entry -> entry.getValue().size())).stream()
                .map(worst -> problem(facts, worst.getKey(), worst.getValue(), homeless.keySet()));
    }

    private static Problem problem(Facts facts, Node lost, List<? extends Resource> homeless, Set<Node> all) {
        Problem problem = Problem.of("If %s fails, the remaining nodes do not have enough capacity for %s."
                .formatted(lost.name(), Names.first(homeless.stream().map(Element::name).toList(), 3)),
                Stream.concat(Stream.of(lost.element()), homeless.stream().map(Resource::id)).toList())
                .because(CapacityShortage.of(facts).consequence());
        Problem told = all.size() == 1 ? problem
                : problem.because("Capacity is also insufficient if one of these nodes fails: %s.".formatted(all.stream()
                .filter(node -> !node.equals(lost)).map(Node::name).collect(Collectors.joining(", "))));
        return homeless.stream().anyMatch(vm -> Capacity.priority(vm) > 0) ? told.as(Severity.ERROR) : told;
    }
}
