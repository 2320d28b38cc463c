package org.quorate.rules.remote;

import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Renaming;
import org.quorate.rules.Problem;
import org.quorate.text.Identifiers;

/// Names that no node and no resource has.
public final class FreeName {

    private FreeName() {
    }

    /// @return the wanted name, numbered as far as necessary
    public static String of(Facts facts, String wanted) {
        return Identifiers.unique(wanted, 2, each -> !isTaken(facts, each));
    }

    /// Offers to give a guest node another name. A VM that may run on no cluster node would stop as soon as it made a guest node.
    public static Problem rename(Facts facts, Problem problem, Node guest, String wanted) {
        boolean runs = facts.topology().find(guest.element(), Primitive.class)
                .filter(vm -> !facts.locations().allowedClusterNodes(vm).isEmpty()).isPresent();
        return runs ? problem.fix(Renaming.guestNode(guest.element(), of(facts, wanted))) : problem;
    }

    private static boolean isTaken(Facts facts, String name) {
        return facts.resources().exists(name) || facts.nodes().all().stream().anyMatch(node -> node.name().equalsIgnoreCase(name));
    }
}
