package org.quorate.app.mode.present;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.mode.Caption;
import org.quorate.app.widget.words.RoleWords;
import org.quorate.app.widget.words.Summary;
import org.quorate.drawing.state.Shield;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Term;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;
import org.quorate.text.Sentence;

/// Explains an object to an audience: its role, who manages it, and how it is fenced.
record ObjectCaptions(Facts facts, Placement placement) {

    Caption of(Element element) {
        Optional<Node> node = facts.nodes().all().stream()
                .filter(each -> each.element().equals(element.id()) || each.machine().equals(Optional.of(element.id()))).findFirst();
        if (node.isPresent()) {
            return of(node.get());
        }
        Optional<Primitive> resource = facts.topology().all(Primitive.class)
                .filter(each -> each.machine().equals(Optional.of(element.id()))).findFirst();
        if (resource.isPresent()) {
            String role = Sentence.capitalised(MachineRole.OPAQUE.term()) + where(resource.get());
            return new Caption(
                    "%s · %s: is not a node, so it has no vote. The cluster does not see its services.".formatted(element.name(), role),
                    "The cluster starts, stops and moves the VM as resource %s. Fencing: only with its host."
                            .formatted(resource.get().name()));
        }
        String kind = Sentence.capitalised(Term.of(element, facts.topology()).one());
        if (element instanceof Machine) {
            return new Caption("%s · %s, %s".formatted(element.name(), kind, MachineRole.OUTSIDE.term()), "");
        }
        return new Caption(Summary.title(element) + " · " + kind + (element instanceof Resource ? where(element) : ""), Summary.of(
                element));
    }

    private String where(Element resource) {
        return placement.node(resource.name()).map(" on "::concat).orElse("");
    }

    private Caption of(Node node) {
        List<String> details = new ArrayList<>();
        if (node.kind() == Node.Kind.GUEST) {
            facts.topology().find(node.element())
                    .ifPresent(resource -> details.add("The cluster starts, stops and moves the VM as resource " + resource.name() + "."));
        } else if (node.isClusterNode() && facts.topology().find(node.machine(), VirtualMachine.class).isPresent()) {
            details.add("The cluster does not start, stop or move this VM.");
        } else if (node.kind() == Node.Kind.REMOTE) {
            details.add("It needs fencing, because it can still run resources when its connection is lost.");
        }
        details.add(fencing(Shield.of(node, facts)));
        return new Caption(node.name() + " · " + RoleWords.of(node, facts, placement), String.join(" ", details));
    }

    /// Names the devices. Their conditions are too long for an audience.
    private static String fencing(Shield shield) {
        if (shield.levels().isEmpty()) {
            return "Fencing: " + shield.reason() + ".";
        }
        List<String> levels = new ArrayList<>();
        for (Shield.Level level : shield.levels()) {
            String number = level.way().level().map(each -> "Level " + each.index() + ": ").orElse("");
            String doubt = switch (level.way().verdict().kind()) {
                case WORKS -> "";
                case CONDITIONAL -> " (conditional)";
                case UNKNOWN -> " (the design has too little data to verify that it works)";
                case IMPOSSIBLE -> " (" + level.way().verdict().kind().label() + ")";
            };
            levels.add(number + String.join(", ", level.devices()) + doubt);
        }
        return (shield.state() == Shield.State.LIMITED ? "Fencing (limited): " : "Fencing: ") + String.join("; ", levels) + ".";
    }
}
