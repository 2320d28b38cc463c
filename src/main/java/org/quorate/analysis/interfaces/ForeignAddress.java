package org.quorate.analysis.interfaces;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.Machine;
import org.quorate.model.PhysicalElement;

/// Finds the hardware that answers in place of a node.
public final class ForeignAddress {

    private ForeignAddress() {
    }

    /// Returns the name of the hardware that has the configured address of a node, if the node's own machine cannot have it.
    /// The machine of another node is left out: two remote nodes with swapped addresses still work, as far as their fencing does.
    public static Optional<String> owner(Facts facts, Node node, String address) {
        Optional<Machine> own = facts.topology().find(node.machine(), Machine.class);
        if (own.isEmpty() || PortAddresses.canHave(facts.topology(), own.get().ports(), address)) {
            return Optional.empty();
        }
        return Endpoints.of(facts).addressBook().owners(address).stream()
                .filter(owner -> facts.topology().find(owner.element(), PhysicalElement.class).isPresent())
                .filter(owner -> owner.aspect() != Part.Aspect.WHOLE || facts.nodes().on(owner.element()).isEmpty())
                .map(owner -> Endpoints.of(facts).of(owner).name()).findFirst();
    }
}
