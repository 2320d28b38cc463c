package org.quorate.rules.fencing.sbd;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.reach.RemotesAtRisk;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Ranges;

final class Fen66RemoteNodeIsReset extends BuiltInRule implements OutageRule {
    private static final String CONSEQUENCE =
            "Diskless SBD does not reset a running remote node. Pacemaker assumes it fenced anyway, so its resources run twice.";

    Fen66RemoteNodeIsReset() {
        super(declare("FEN-66").goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> withoutDevice = new ArrayList<>();
        Set<Node> withDevice = new HashSet<>();
        Outage healthy = FaultTree.of(facts).outage(List.of());
        for (Node node : RemoteWatchdogs.of(facts)) {
            if (isLeftRunning(facts, node, facts.nodes().clusterNodes(), healthy)) {
                withoutDevice.add(node);
            } else {
                withDevice.add(node);
            }
        }
        List<Problem> problems = new ArrayList<>();
        Problem.byCause(withoutDevice, Node::kind, nodes -> noDevice(facts, nodes)).forEach(problems::add);
        if (!withDevice.isEmpty()) {
            FailureDomains.of(facts).withSiteLinks().forEach(domain -> afterFailure(facts, domain, withDevice).ifPresent(problems::add));
        }
        return problems.stream();
    }

    private static Problem noDevice(Facts facts, List<Node> nodes) {
        String names = Ranges.ifMany(nodes.stream().map(Node::name).toList());
        String text = "If %s %s becomes unreachable, only its watchdog fences it."
                .formatted(nodes.size() == 1 ? "remote node" : "one of the remote nodes", names);
        return Problem.of(text, nodes.stream().map(Node::element).toList()).withCase("no-device").because(consequence(facts));
    }

    private static String consequence(Facts facts) {
        return facts.version().isAtLeast(SbdFacts.BLIND_SINCE) ? CONSEQUENCE
                : "%s Assumed Pacemaker %s or later.".formatted(CONSEQUENCE, SbdFacts.BLIND_SINCE);
    }

    private static boolean isLeftRunning(Facts facts, Node node, List<Node> executors, Outage outage) {
        return !executors.isEmpty()
                && RemoteWatchdogs.leavesRunning(facts, node, FenceAvailability.of(facts).outlook(node, executors, outage).devices());
    }

    private static Optional<Problem> afterFailure(Facts facts, FailureDomain domain, Set<Node> remotes) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        List<Node> atRisk = RemotesAtRisk.after(facts, outage).stream().filter(outage::works).filter(remotes::contains).toList();
        if (atRisk.stream().noneMatch(node -> mayLoseDevices(facts, node, outage))) {
            return Optional.empty();
        }
        Set<String> notReset = new HashSet<>();
        for (Warning warning : WhatIf.planAfter(facts, outage).warnings()) {
            if (warning instanceof Warning.NotReset found) {
                notReset.addAll(found.nodes());
            }
        }
        List<Node> nodes = atRisk.stream().filter(node -> notReset.contains(node.name())).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String text = "If %s fails, the cluster loses both the connection to %s and the fence devices, and relies on the watchdog."
                .formatted(domain, Ranges.ifMany(nodes.stream().map(Node::name).toList()));
        return Optional.of(Problem.of(text, Stream.concat(Stream.of(domain.element()), nodes.stream().map(Node::element)).toList())
                .withCase("shared-failure").because(consequence(facts)));
    }

    /// Saves placing all resources if every partition reaches a fence device.
    private static boolean mayLoseDevices(Facts facts, Node node, Outage outage) {
        return Links.of(facts).partitions(outage, facts.votes()).stream()
                .anyMatch(partition -> isLeftRunning(facts, node, List.copyOf(partition), outage));
    }
}
