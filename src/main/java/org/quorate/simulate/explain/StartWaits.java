package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.text.Names;

/// Names the lost remote nodes for which a start elsewhere waits. Such a wait is often longer than the recovery itself.
record StartWaits(Facts facts, Outcome outcome) {

    private static final int NAMED = 2;

    Optional<Phrase> of(Fate fate) {
        ElementId resource = facts.resources().find(fate.resource()).map(Resource::id).orElse(null);
        if (resource == null || fate.to().isEmpty() || fate.turn() == Turn.KEPT || fate.turn() == Turn.MIGRATED) {
            return Optional.empty();
        }
        Optional<ElementId> vm = fate.to().flatMap(facts.nodes()::find).filter(node -> node.kind() == Node.Kind.GUEST).map(Node::element);
        List<String> absent = Stream.concat(Stream.of(resource), vm.stream()).flatMap(started -> steps(Kind.RECONNECTION, started))
                .flatMap(step -> step.lane().names().stream()).distinct().toList();
        if (!absent.isEmpty()) {
            return Optional.of(Phrase.of("the start waits for failing attempts to reconnect to %s", Names.listed(absent, NAMED)));
        }
        return vm.flatMap(guest -> afterBoot(resource, guest));
    }

    /// A guest node can be back before a remote node is found lost. Its resources then wait for that node's fencing.
    private Optional<Phrase> afterBoot(ElementId resource, ElementId vm) {
        OptionalLong connected = steps(Kind.CONNECTION, vm).mapToLong(TimelineStep::typical).max();
        OptionalLong started = steps(Kind.SERVICES, resource).mapToLong(TimelineStep::begin).max();
        if (connected.isEmpty() || started.isEmpty()) {
            return Optional.empty();
        }
        List<String> remotes = outcome.fenced().stream().filter(this::isOfRemoteNode)
                .filter(fencing -> endsBetween(fencing, connected.getAsLong(), started.getAsLong())).map(FencingOutcome::node).toList();
        if (remotes.isEmpty()) {
            return Optional.empty();
        }
        String template = remotes.stream().anyMatch(this::hasLostItsHolder)
                ? "the start waits for a failed reconnection and the fencing of %s" : "the start waits for the fencing of %s";
        return Optional.of(Phrase.of(template, Names.listed(remotes, NAMED)));
    }

    private boolean isOfRemoteNode(FencingOutcome fencing) {
        return facts.nodes().find(fencing.node()).filter(node -> node.kind() == Node.Kind.REMOTE).isPresent();
    }

    private boolean endsBetween(FencingOutcome fencing, long after, long until) {
        long end = steps(Kind.FENCING, fencing.element()).mapToLong(TimelineStep::typical).max().orElse(0);
        return after < end && end <= until;
    }

    /// Without the holder of its connection, only an attempt from another node can find that a remote node is lost.
    private boolean hasLostItsHolder(String remote) {
        return outcome.fates().stream().filter(fate -> fate.instance().equals(remote)).flatMap(fate -> fate.from().stream())
                .anyMatch(holder -> !outcome.after().up().contains(holder));
    }

    private Stream<TimelineStep> steps(Kind kind, ElementId element) {
        return outcome.timeline().stream().filter(step -> step.kind() == kind && step.elements().contains(element));
    }
}
