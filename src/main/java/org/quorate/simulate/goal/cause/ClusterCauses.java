package org.quorate.simulate.goal.cause;

import static org.quorate.simulate.goal.search.Conditions.listed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Element;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.cause.CauseChain.Kind;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;

/// Ends a chain with a cause that concerns the whole cluster: quorum, fencing, or a start that waits for itself.
final class ClusterCauses {

    private final Facts facts;
    private final Outcome outcome;
    private final Outage outage;
    private final ChainBuilder chain;

    ClusterCauses(Facts facts, Outcome outcome, ChainBuilder chain) {
        this.facts = facts;
        this.outcome = outcome;
        this.chain = chain;
        outage = outcome.after().outage(facts);
    }

    /// @param user the resource that needs quorum, if the chain begins with one
    CauseChain withoutQuorum(Optional<Resource> user) {
        PartitionOutcome largest = outcome.partitions().stream().max(Comparator.comparingInt(PartitionOutcome::votes)).orElse(null);
        if (largest == null) {
            List<Node> all = facts.nodes().clusterNodes();
            user.ifPresentOrElse(each -> chain.add(each, "needs a running cluster node"),
                    () -> chain.add("Quorum", "needs a running cluster node", Optional.empty()));
            return inCircle(all.stream().map(Node::name)).orElseGet(() -> chain.end(Kind.NODES, all.stream().map(Node::name).toList(),
                    Phrase.of("all cluster nodes are down"), machines(all.stream())));
        }
        user.ifPresent(each -> chain.add(each, "needs a partition with quorum"));
        Optional<CauseChain> atStart = inCircle(Stream.concat(facts.nodes().clusterNodes().stream().map(Node::name),
                facts.topology().quorumDevice().stream().map(Element::name))).or(this::waitingForAll);
        if (atStart.isPresent()) {
            return atStart.get();
        }
        List<CutFlow> disks = cuts(Flow.Purpose.SBD);
        if (!disks.isEmpty() && largest.quorate()) {
            chain.add("SBD", "resets the nodes that lose their disks", Optional.empty());
            return chain.endWithCut(disks);
        }
        String votes = largest.quorate() ? "the remaining nodes are fenced"
                : "%s, %d required".formatted(Count.of(largest.votes(), "vote"), largest.quorum());
        chain.add("Quorum", "is lost: " + votes, Optional.empty());
        List<CutFlow> links = cuts(Flow.Purpose.MEMBERSHIP);
        if (outcome.partitions().size() > 1 && !links.isEmpty()) {
            return chain.endWithCut(links);
        }
        List<Part> voters = new ArrayList<>(machines(facts.nodes().clusterNodes().stream()));
        Optional<QuorumDevice> device = facts.topology().quorumDevice().filter(_ -> !cuts(Flow.Purpose.QUORUM_DEVICE).isEmpty());
        device.ifPresent(lost -> {
            chain.add(lost, outage.works(lost.id()) ? "is unreachable and gives no vote" : "is down and gives no vote");
            voters.add(Part.of(lost.id()));
        });
        String with = device.map(lost -> " together with the vote of " + lost.name() + addressOwner(lost)).orElse("");
        return chain.end(Kind.QUORUM, device.map(Element::name).stream().toList(), Phrase.of("quorum is lost%s (%s)", with, votes), voters);
    }

    private Optional<CauseChain> waitingForAll() {
        if (!Event.ColdStart.isAmong(outcome.events()) || !facts.votes().waitForAll()) {
            return Optional.empty();
        }
        boolean isImplied = !facts.topology().cluster().corosync().quorum().containsKey("wait_for_all");
        String option = isImplied ? "two_node" : "wait_for_all";
        chain.add(option, "withholds quorum until all cluster nodes have started", Optional.empty());
        return Optional.of(chain.end(Kind.WAIT_FOR_ALL, List.of(option),
                Phrase.of("with %s, there is no quorum until all cluster nodes have started", option)));
    }

    /// Explains why a quorum device is down although its `place` works.
    private String addressOwner(QuorumDevice device) {
        return device.place().filter(outage::works).flatMap(_ -> Endpoints.of(facts).place(device)).filter(owner -> !outage.works(owner))
                .flatMap(facts.topology()::find).map(owner -> ", whose address belongs to " + owner.name()).orElse("");
    }

    /// Ends the chain if one of some objects waits for itself after a cold start.
    Optional<CauseChain> inCircle(Stream<String> suspects) {
        List<String> waiting = outcome.warnings().stream()
                .flatMap(each -> each instanceof Warning.StartCircle circle ? circle.names().stream() : Stream.empty()).toList();
        List<String> names = suspects.filter(waiting::contains).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String text = Count.form(names.size(), "needs", "need") + " a VM or storage that the cluster starts only afterwards";
        chain.add(listed(names), text, Optional.empty());
        return Optional.of(chain.end(Kind.START_CIRCLE, names, Phrase.of("%s %s", listed(names), text)));
    }

    Optional<FencingOutcome> unfenced() {
        return outcome.fenced().stream().filter(each -> !each.possible() && !(each.reason() instanceof FencingReason.Behind)).findFirst();
    }

    /// Nodes whose devices fail in the same way share a root.
    CauseChain withoutFencing(FencingOutcome fencing) {
        chain.add(fencing.node(), "cannot be fenced: " + fencing.why(), Optional.of(fencing.element()));
        List<String> ways = fencing.attempts().stream().flatMap(attempt -> attempt.reason() instanceof FenceFailure.Now now
                ? Stream.concat(Stream.of(now.kind().name()), now.cutBy().stream()) : Stream.of(fencing.node())).toList();
        return chain.end(Kind.FENCING, ways, Phrase.of("%s cannot be fenced (%s)", fencing.node(), fencing.why()),
                machines(facts.nodes().find(fencing.node()).stream()));
    }

    List<CutFlow> cuts(Flow.Purpose purpose) {
        return outcome.cutFlows(facts).stream().filter(cut -> cut.route().flow().purpose() == purpose).toList();
    }

    static List<Part> machines(Stream<Node> nodes) {
        return nodes.map(node -> Part.of(node.machine().orElse(node.element()))).toList();
    }

    /// For a node whose fencing has failed in an earlier step.
    CauseChain withoutFencing(String node) {
        chain.add(node, "is still not fenced", facts.nodes().find(node).map(Node::element));
        return chain.end(Kind.FENCING, List.of(node), Phrase.of("%s is still not fenced", node));
    }

    CauseChain of(Warning warning) {
        Phrase cause = CauseTracer.phrase(warning);
        chain.add("Fencing", cause.clause(), Optional.empty());
        return chain.end(warning.danger() == Warning.Danger.TWICE ? Kind.TWO_WRITERS : Kind.RACE, List.of(warning.word()), cause);
    }
}
