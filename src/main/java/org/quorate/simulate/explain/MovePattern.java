package org.quorate.simulate.explain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.simulate.whatif.timeline.StepChange.Move;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Tells moves beside a picture that has their names: a few one by one, and many as their pattern.
record MovePattern(Facts facts) {

    private static final int FEW = 3;

    /// Returns `guest2: node1 → node2`, or `16 guests move from rack-b to the other 3 racks.`
    String of(List<Move> moves) {
        if (moves.size() <= FEW) {
            return moves.stream().map(Move::caption).collect(Collectors.joining(" · "));
        }
        List<String> sentences = new ArrayList<>();
        for (List<Move> alike : Groups.of(moves, Move::noun)) {
            List<String> from = alike.stream().map(Move::from).distinct().toList();
            List<String> to = alike.stream().map(Move::to).distinct().toList();
            String subject = alike.size() == 1 ? alike.getFirst().name() : Count.of(alike.size(), alike.getFirst().noun());
            sentences.add("%s %s from %s to %s.".formatted(subject, Count.form(alike.size(), "moves", "move"), where(from, to),
                    where(to, from)));
        }
        return String.join(" ", sentences);
    }

    /// Names the sites or racks of some nodes, if the nodes at the other end of the moves are in other ones.
    private String where(List<String> nodes, List<String> otherEnd) {
        if (nodes.size() == 1) {
            return nodes.getFirst();
        }
        return places(nodes, otherEnd, Site.class, "site").or(() -> places(nodes, otherEnd, Rack.class, "rack"))
                .orElseGet(() -> Names.orCounted(nodes, FEW, "node"));
    }

    private Optional<String> places(List<String> nodes, List<String> otherEnd, Class<? extends Element> kind, String noun) {
        List<String> own = places(nodes, kind);
        List<String> opposite = places(otherEnd, kind);
        boolean areKnown = nodes.stream().allMatch(node -> place(node, kind).isPresent());
        if (!areKnown || !Collections.disjoint(own, opposite)) {
            return Optional.empty();
        }
        Set<String> all = Set.copyOf(places(facts.nodes().all().stream().map(Node::name).toList(), kind));
        boolean areAllOthers = own.size() > opposite.size() && !opposite.isEmpty() && own.size() + opposite.size() == all.size();
        return Optional.of(areAllOthers ? "the other " + Count.of(own.size(), noun) : Names.orCounted(own, FEW, noun));
    }

    private List<String> places(List<String> nodes, Class<? extends Element> kind) {
        return nodes.stream().flatMap(node -> place(node, kind).stream()).distinct().toList();
    }

    private Optional<String> place(String node, Class<? extends Element> kind) {
        Optional<Element> machine = facts.nodes().find(node).flatMap(Node::machine).flatMap(facts.topology()::find);
        return machine.map(PlaceTree.of(facts.topology())::around).orElse(List.of()).stream().filter(kind::isInstance).map(Element::name)
                .findFirst();
    }
}
