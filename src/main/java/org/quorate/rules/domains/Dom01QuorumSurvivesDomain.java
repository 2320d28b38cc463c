package org.quorate.rules.domains;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.votes.Votes;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

final class Dom01QuorumSurvivesDomain extends BuiltInRule implements RequirementRule, OutageRule {

    Dom01QuorumSurvivesDomain() {
        // Without quorum, nothing is fenced or recovered after the failure of the domain.
        super(declare("DOM-01").inputs(RequiredInputs.ANY_FILE.andCorosync()).missingData(MissingData.FAILURE_DOMAINS)
                .coverage(Coverage.QUORUM).traits(Trait.ADVISED, Trait.NO_MAJORITY)
                .suppresses(Trait.FENCING_METHOD, Trait.NO_FAILOVER_NODE));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return FailureDomains.of(facts).all().stream().allMatch(domain -> domain.kind() == FailureDomain.Kind.HOST)
                ? Optional.of("The design does not specify the sites, racks, power feeds and switches of the hosts.") : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        QuorumOutlook outlook = QuorumOutlook.of(facts);
        boolean needsSites = required.mustSurvive(FailureKind.SITE);
        return facts.nodes().clusterNodes().size() < 2 ? Stream.empty() : DomainProblem.merged(FailureDomains.of(facts).withSiteLinks()
                .stream().filter(domain -> isShared(facts, domain, needsSites))
                .flatMap(domain -> problem(facts, outlook, domain).map(problem -> new DomainProblem(domain, problem))));
    }

    /// hosts are the concern of DOM-08; a site with all cluster nodes takes everything along, which is a problem only where
    /// a site's loss is to be survived
    private static boolean isShared(Facts facts, FailureDomain domain, boolean needsSites) {
        return switch (domain.kind()) {
            case HOST, NETWORK -> false;
            case SITE -> needsSites || hasNodesElsewhere(facts, domain);
            case RACK, FEED, PDU, SWITCH, STORAGE, SITE_LINK -> true;
        };
    }

    private static boolean hasNodesElsewhere(Facts facts, FailureDomain domain) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        return facts.nodes().clusterNodes().stream().anyMatch(node -> node.machine().map(outage::works).orElse(true));
    }

    private static Stream<Problem> problem(Facts facts, QuorumOutlook outlook, FailureDomain domain) {
        Votes votes = facts.votes();
        Outage outage = FailureDomains.of(facts).outage(domain);
        VoteState after = outlook.after(outage);
        if (after.isQuorate()) {
            return Stream.empty();
        }
        String impact = Members.of(facts).alive(outage.numbers()).isEmpty() ? "all cluster nodes are down"
                : "the cluster loses quorum: the largest partition has %s (%d required)"
                        .formatted(Count.of(left(after), "vote"), votes.quorum());
        Problem problem = Problem.of("If %s fails, %s.".formatted(domain, impact), domain.element())
                .because("Quorum requires %d of %d expected votes. Without it, no node can recover resources."
                        .formatted(votes.quorum(), votes.expected()));
        for (String reason : cutOffQuorumDevice(facts, outage)) {
            problem = problem.because(reason);
        }
        problem = caseOf(domain).map(problem::withCase).orElse(problem);
        boolean isBetweenSites = domain.kind() == FailureDomain.Kind.SITE || domain.kind() == FailureDomain.Kind.SITE_LINK;
        return Stream.of(isBetweenSites ? problem.as(Severity.WARNING) : problem);
    }

    /// Moving nodes helps only against the failure of a location.
    private static Optional<String> caseOf(FailureDomain domain) {
        return switch (domain.kind()) {
            case SWITCH, SITE_LINK, NETWORK -> Optional.of("network");
            case FEED, PDU -> Optional.of("power");
            case STORAGE -> Optional.of("storage");
            case HOST, RACK, SITE -> Optional.empty();
        };
    }

    private static List<String> cutOffQuorumDevice(Facts facts, Outage outage) {
        BitSet cutOff = Members.of(facts).alive(outage.numbers());
        cutOff.andNot(Members.of(facts).toQnetd(cutOff, outage));
        return facts.topology().quorumDevice().filter(_ -> !cutOff.isEmpty()).stream()
                .map(device -> "%s cannot reach quorum device %s then.".formatted(Ranges.of(Members.of(facts).names(cutOff)),
                device.name())).toList();
    }

    private static int left(VoteState after) {
        return after.partitions().stream().mapToInt(PartitionVotes::votes).max().orElse(0);
    }
}
