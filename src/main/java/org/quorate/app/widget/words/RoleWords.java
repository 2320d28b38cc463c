package org.quorate.app.widget.words;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;
import org.quorate.text.Sentence;

/// Explains the role of a node in one sentence.
public final class RoleWords {

    private RoleWords() {
    }

    public static String of(Node node, Facts facts, Placement placement) {
        String where = holder(node, facts, placement)
                .map(holder -> node.kind() == Node.Kind.GUEST ? " on " + holder : " connected through " + holder).orElse("");
        String start = Sentence.capitalised(node.kind().term()) + inVm(node, facts) + where;
        return node.isClusterNode() ? start + ": has a vote, can be the DC and can fence other nodes."
                : start + ": runs resources, but has no vote, cannot be the DC and cannot fence other nodes.";
    }

    /// A guest node is a VM by definition.
    private static String inVm(Node node, Facts facts) {
        Optional<VirtualMachine> vm = facts.topology().find(node.machine(), VirtualMachine.class).filter(_ -> node.isClusterNode());
        Optional<String> host = vm.flatMap(found -> facts.topology().find(found.host(), Element.class)).map(Element::name);
        return (vm.isPresent() ? " in a VM" : "") + host.map(" on "::concat).orElse("");
    }

    /// Returns the cluster node that runs the connection of a remote or guest node.
    public static Optional<String> holder(Node node, Facts facts, Placement placement) {
        return node.isClusterNode() ? Optional.empty() : facts.topology().find(node.element()).map(Element::name).flatMap(placement::node);
    }
}
