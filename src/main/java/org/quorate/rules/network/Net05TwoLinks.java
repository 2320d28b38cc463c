package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.DirectCable;
import org.quorate.model.Network;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Net05TwoLinks extends BuiltInRule {

    private static final int NAMED = 3;
    private static final String IMPACT = "Without bonding, one failed cable or switch splits the cluster.";

    Net05TwoLinks() {
        super(declare("NET-05").missingData(MissingData.ADDRESSES).coverage(Coverage.WARNINGS));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.subjects().isEmpty() ? Set.of(Trait.SINGLE_LINK, Trait.GENERAL_ADVICE) : Set.of(Trait.SINGLE_LINK);
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return Links.of(facts).count() == 0 ? Optional.of("The design does not specify addresses or networks for the corosync links.")
                : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean hasDlm = facts.primitives(AgentTrait.LOCK_MANAGER).findAny().isPresent();
        return singleLink(facts).map(problem -> hasDlm ? problem.withCase("dlm") : problem);
    }

    private static Stream<Problem> singleLink(Facts facts) {
        if (facts.nodes().clusterNodes().size() < 2 || Links.of(facts).count() != 1) {
            return Stream.empty();
        }
        Optional<Network> network = facts.topology().find(Links.of(facts).network(0), Network.class);
        if (network.isPresent()) {
            return unprotected(facts, network.get()).stream();
        }
        return facts.platform().isPresent() || areVirtual(facts) ? Stream.empty()
                : Stream.of(Problem.of("The cluster has only one corosync link, and it is unknown whether that link is bonded.")
                        .as(Severity.INFO)
                        .because(IMPACT));
    }

    private static Optional<Problem> unprotected(Facts facts, Network network) {
        List<String> single = new ArrayList<>();
        List<String> onOneSwitch = new ArrayList<>();
        for (Node node : facts.nodes().clusterNodes()) {
            PortBond bond = PortBond.ofFirstLink(facts, node, network);
            if (!bond.exists()) {
                single.add(node.name());
            } else if (bond.onlySwitch().isPresent()) {
                onOneSwitch.add(node.name());
            }
        }
        if (!single.isEmpty()) {
            boolean isDirect = DirectCable.all(facts.topology()).stream().anyMatch(cable -> cable.network().equals(network.id()));
            boolean isGeneral = single.size() == facts.nodes().clusterNodes().size();
            Problem unbonded = Problem.of("The cluster has only one corosync link, and that link is not bonded%s."
                    .formatted(isGeneral ? "" : " on " + Names.listed(single, NAMED)), network.id());
            Problem problem = isDirect ? unbonded.withCase("direct").because("One failed cable splits the cluster.") : unbonded.because(IMPACT);
            return Optional.of(!network.bonded() ? problem
                    : problem.because("Network %s is marked as bonded, but the design has only one cable for the link of %s."
                            .formatted(network.name(), Names.listed(single, NAMED))));
        }
        return onOneSwitch.isEmpty() ? Optional.empty()
                : Optional.of(Problem.of("The cluster has only one corosync link, and its bond uses only one switch on %s."
                        .formatted(Names.listed(onOneSwitch, NAMED)), network.id()).because("One failed switch splits the cluster."));
    }

    /// What is below the network of virtual machines is for the hypervisor or the cloud to make redundant.
    private static boolean areVirtual(Facts facts) {
        return facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.HYPERVISOR);
    }
}
