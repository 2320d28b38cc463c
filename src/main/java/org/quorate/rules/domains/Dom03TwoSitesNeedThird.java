package org.quorate.rules.domains;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.SiteLink;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.quorum.QuorumOutlook;

final class Dom03TwoSitesNeedThird extends BuiltInRule implements RequirementRule, OutageRule {

    Dom03TwoSitesNeedThird() {
        super(declare("DOM-03").inputs(RequiredInputs.ANY_FILE.andCorosync()).missingData(MissingData.FAILURE_DOMAINS)
                .coverage(Coverage.QUORUM).traits(Trait.ADVISED));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return FailureDomains.of(facts).of(FailureDomain.Kind.SITE).findAny().isPresent() ? Optional.empty()
                : Optional.of("The design does not specify the sites of the hosts.");
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        Map<FailureDomain, Integer> votes = new LinkedHashMap<>();
        facts.nodes().clusterNodes().forEach(node -> node.machine().flatMap(FailureDomains.of(facts)::site)
                .ifPresent(site -> votes.merge(site, facts.votes().nodes().getOrDefault(node.name(), 0), Integer::sum)));
        boolean even = votes.size() == 2 && Set.copyOf(votes.values()).size() == 1;
        boolean arbiter = facts.topology().quorumDevice().filter(device -> votes.keySet().stream()
                .allMatch(site -> FailureDomains.of(facts).outage(site).works(device.id()))).isPresent();
        if (!even || arbiter || votes.keySet().stream().allMatch(site -> survives(facts, site))) {
            return Stream.empty();
        }
        Problem problem = Problem.of("Sites %s have equal votes and no quorum device at a third site."
                        .formatted(votes.keySet().stream().map(FailureDomain::name).collect(Collectors.joining(" and "))),
                votes.keySet().stream().map(FailureDomain::element).toList())
                .because("Neither site has a majority, so the loss of one site can stop the whole cluster.");
        return Stream.of(required.mustSurvive(FailureKind.SITE) ? problem : problem.as(Severity.WARNING));
    }

    @Override
    public boolean predicts(Facts facts, GoalCause missed) {
        return missed.example().kind() == FailureKind.SITE && missed.chain().root().kind() == CauseChain.Kind.QUORUM;
    }

    @Override
    public boolean explains(Finding own, Finding other, Design design) {
        return other.has(Trait.NO_MAJORITY) && other.subjects().stream()
                .anyMatch(id -> own.subjects().contains(id) || design.topology().find(id, SiteLink.class).isPresent());
    }

    /// With `two_node`, either node keeps quorum. That helps only if it can fence the other site, as through a cloud's API.
    private static boolean survives(Facts facts, FailureDomain site) {
        Outage outage = FailureDomains.of(facts).outage(site);
        return QuorumOutlook.of(facts).after(outage).isQuorate() && facts.nodes().clusterNodes().stream()
                .allMatch(node -> outage.works(node) || FenceAvailability.of(facts).canFence(node, outage));
    }
}
