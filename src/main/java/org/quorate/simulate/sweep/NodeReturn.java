package org.quorate.simulate.sweep;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;

/// The resources that are interrupted when a node returns after a failure.
///
/// @param interrupted instances that ran during the failure and now move, restart, stop or are demoted. Fence devices are left out.
public record NodeReturn(String node, List<String> interrupted) {

    private static final Set<Turn> INTERRUPTING =
            Set.of(Turn.MOVED, Turn.RESTARTED, Turn.LOST, Turn.DEMOTED);

    public NodeReturn {
        interrupted = List.copyOf(interrupted);
    }

    /// Tries each cluster node and remote node.
    public static List<NodeReturn> ofAll(Facts facts, WhatIf whatIf) {
        return facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).map(node -> of(facts, whatIf, node)).toList();
    }

    /// Fails a node, lets the cluster recover, and brings the node back. The connection of a remote node is cleaned up.
    public static NodeReturn of(Facts facts, WhatIf whatIf, Node node) {
        Part part = Part.of(node.machine().orElse(node.element()));
        List<Event> repair = Stream.of(part, node.isClusterNode() ? part : Part.of(node.element())).distinct().<Event>map(Event.Return::new)
                .toList();
        Outcome back = Predictions.of(whatIf).play(List.of(List.of(new Event.Fail(part)), repair)).getLast();
        return new NodeReturn(node.name(),
                back.fates().stream().filter(fate -> fate.from().isPresent() && INTERRUPTING.contains(fate.turn()))
                        .filter(fate -> facts.topology().named(Primitive.class, fate.resource()).filter(facts::isFenceDevice).isEmpty())
                        .map(Fate::instance).toList());
    }
}
