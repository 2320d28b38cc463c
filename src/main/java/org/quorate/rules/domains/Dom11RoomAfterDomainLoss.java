package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.headroom.CapacityShortage;
import org.quorate.text.Names;

final class Dom11RoomAfterDomainLoss extends BuiltInRule implements OutageRule {

    Dom11RoomAfterDomainLoss() {
        super(declare("DOM-11").missingData(MissingData.CAPACITY).coverage(Coverage.NOT_NEEDED).warnsOfFailedRecovery()
                .goalImpact(GoalImpact.NODE_LOSS).traits(Trait.NO_FAILOVER_NODE, Trait.LACKS_CAPACITY, Trait.ADVISED));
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
        return DomainProblem.merged(FailureDomains.of(facts).all().stream().filter(domain -> domain.kind() != FailureDomain.Kind.HOST)
                .flatMap(domain -> problem(facts, domain).map(problem -> new DomainProblem(domain, problem))));
    }

    /// only domains that take several hosts and leave some: a single host is the concern of CAP-01
    private static Stream<Problem> problem(Facts facts, FailureDomain domain) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        long lost = facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node)).count();
        List<? extends Resource> homeless = lost < 2 ? List.of() : CapacityShortage.of(facts).after(outage);
        if (homeless.isEmpty()) {
            return Stream.empty();
        }
        Problem problem = Problem.of("If %s fails, the remaining nodes do not have enough capacity for %s."
                .formatted(domain, Names.first(homeless.stream().map(Element::name).toList(), 3)),
                Stream.concat(Stream.of(domain.element()), homeless.stream().map(Resource::id)).toList())
                .because(CapacityShortage.of(facts).consequence());
        return Stream.of(homeless.stream().anyMatch(vm -> Capacity.priority(vm) > 0) ? problem.as(Severity.ERROR) : problem);
    }
}
