package org.quorate.rules.domains;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.reach.RemotesAtRisk;
import org.quorate.text.Ranges;

final class Dom02SurvivorsCanFence extends BuiltInRule implements OutageRule {

    Dom02SurvivorsCanFence() {
        super(declare("DOM-02").coverage(Coverage.FENCING).traits(Trait.FENCING_METHOD, Trait.ADVISED));
    }

    @Override
    public MissingData missingData(Facts facts) {
        return hasOnlyHosts(facts) ? MissingData.FAILURE_DOMAINS : MissingData.OTHER;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        Optional<String> missing = hasOnlyHosts(facts)
                ? Optional.of("The design does not specify the sites, racks, power feeds and switches of the hosts.") : unconfirmed(facts);
        return missing.filter(_ -> !facts.fencing().isEnabled()
                || FailureDomains.of(facts).withSiteLinks().stream().allMatch(domain -> stuck(facts, domain).isEmpty()));
    }

    private static boolean hasOnlyHosts(Facts facts) {
        return FailureDomains.of(facts).all().stream().allMatch(domain -> domain.kind() == FailureDomain.Kind.HOST);
    }

    /// Names a failure after which only devices with unknown targets are left to fence a node.
    private static Optional<String> unconfirmed(Facts facts) {
        if (facts.nodes().all().stream().noneMatch(node -> hasDeviceWithUnknownTargets(facts, node))) {
            return Optional.empty();
        }
        List<Node> open = FencingMatrix.of(facts).byDevice()
                .filter(row -> row.enabled() && row.possible().stream().anyMatch(way -> way.verdict().has(Verdict.Cause.TARGETS_UNKNOWN)))
                .map(FencingMatrix.ByDevice::node).toList();
        return open.stream().flatMap(node -> FailureDomains.of(facts).all().stream().filter(domain -> {
            Outage outage = FailureDomains.of(facts).outage(domain);
            return !outage.works(node) && facts.nodes().clusterNodes().stream().anyMatch(outage::works)
                    && !FenceAvailability.of(facts).canCertainlyFence(node, outage);
        }).map(domain -> "It is unknown whether %s can be fenced if %s fails: the remaining fence devices list no targets."
                .formatted(node.name(), domain))).findFirst();
    }

    /// Saves the fencing matrix in the trial of a fix.
    private static boolean hasDeviceWithUnknownTargets(Facts facts, Node node) {
        return facts.fencing().covering(node.name()).anyMatch(device -> device.isUnknownFor(node));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<FailureDomain, List<Node>> stuck = new LinkedHashMap<>();
        if (facts.fencing().isEnabled()) {
            FailureDomains.of(facts).withSiteLinks().forEach(domain -> stuck.put(domain, stuck(facts, domain)));
        }
        stuck.values().removeIf(List::isEmpty);
        return DomainProblem.merged(stuck.entrySet().stream()
                .map(entry -> new DomainProblem(entry.getKey(), problem(facts, entry.getKey(), entry.getValue()))));
    }

    private static Problem problem(Facts facts, FailureDomain domain, List<Node> stuck) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        Problem problem = Problem.of("If %s fails, %s cannot be fenced."
                        .formatted(domain, Ranges.ifMany(stuck.stream().map(Node::name).toList())),
                Stream.concat(Stream.of(domain.element()), stuck.stream().map(Node::element)).toList())
                .because("Every fencing method fails too, so the cluster does not recover the resources that ran there.");
        List<String> attempts = WhatIf.planAfter(facts, outage).duties().stream().filter(duty -> duty.target().equals(stuck.getFirst()))
                .flatMap(duty -> duty.outlook().failed().stream()).map(FenceAvailability.Attempt::text).distinct().toList();
        return problem.because("Fencing of %s fails (%s).".formatted(stuck.getFirst().name(), String.join("; ", attempts)));
    }

    /// Other rules report a loss of quorum, and nodes that can never be fenced.
    private static List<Node> stuck(Facts facts, FailureDomain domain) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        if (!needsPrediction(facts, outage)) {
            return List.of();
        }
        FencingPlan plan = WhatIf.planAfter(facts, outage);
        return plan.duties().stream().filter(duty -> plan.isQuorate() && duty.isLost() && !duty.outlook().possible())
                .map(FencingPlan.Duty::target).filter(FenceAvailability.of(facts)::canFence)
                .filter(node -> !isAlwaysApart(facts, node)).toList();
    }

    /// NET-22 reports a cluster node that is cut off without any failure.
    private static boolean isAlwaysApart(Facts facts, Node node) {
        return node.isClusterNode() && Links.of(facts).partitions(FaultTree.of(facts).outage(List.of()), facts.votes()).stream().skip(1)
                .anyMatch(partition -> partition.contains(node));
    }

    /// Saves placing all resources: nothing is blocked if each partition that may act can fence every node that it loses.
    private static boolean needsPrediction(Facts facts, Outage outage) {
        List<Node> members = facts.nodes().clusterNodes();
        List<Node> remotes = RemotesAtRisk.after(facts, outage);
        FenceAvailability withoutResources = FenceAvailability.of(facts).withPlacement(Map.of());
        return QuorumOutlook.of(facts).after(outage).partitions().stream()
                .filter(partition -> partition.members().getFirst().quorate() || QuorumLoss.of(facts) == QuorumLoss.IGNORE)
                .map(partition -> members.stream().filter(node -> partition.nodes().contains(node.name())).toList())
                .anyMatch(left -> Stream.concat(members.stream(), remotes.stream())
                        .anyMatch(node -> !left.contains(node) && !withoutResources.canFence(node, left, outage)));
    }
}
