package org.quorate.rules.network;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Network;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Net05TwoLinks implements Rule {

    private static final String IMPACT = "Without bonding, one failed cable or switch splits the cluster.";

    @Override
    public String id() {
        return "NET-05";
    }

    @Override
    public Coverage coverage() {
        return Coverage.WARNINGS;
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.subjects().isEmpty() ? Set.of(Trait.SINGLE_LINK, Trait.GENERAL_ADVICE) : Set.of(Trait.SINGLE_LINK);
    }

    @Override
    public MissingData missingData(Facts facts) {
        return MissingData.ADDRESSES;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.links().count() == 0 ? Optional.of("The design does not specify addresses or networks for the corosync links.")
                : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean hasDlm = facts.primitives(AgentTrait.LOCK_MANAGER).findAny().isPresent();
        return singleLink(facts).map(problem -> hasDlm ? problem.withCase("dlm") : problem);
    }

    private static Stream<Problem> singleLink(Facts facts) {
        if (facts.nodes().clusterNodes().size() < 2 || facts.links().count() != 1) {
            return Stream.empty();
        }
        Optional<Network> network = facts.topology().find(facts.links().network(0), Network.class);
        if (network.isPresent()) {
            return network.filter(known -> !known.bonded()).stream()
                    .map(known -> Problem.of("The cluster has only one corosync link, and that link is not bonded.", known.id())
                            .because(IMPACT));
        }
        return facts.platform().isPresent() || areVirtual(facts) ? Stream.empty()
                : Stream.of(Problem.of("The cluster has only one corosync link, and it is unknown whether that link is bonded.")
                        .as(Severity.INFO)
                        .because(IMPACT));
    }

    /// What is below the network of virtual machines is for the hypervisor or the cloud to make redundant.
    private static boolean areVirtual(Facts facts) {
        return facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.HYPERVISOR);
    }
}
