package org.quorate.simulate.whatif.timeline;

import java.util.Optional;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// Finds the operations of a resource.
final class Operations {

    private Operations() {
    }

    static Optional<Operation> of(Primitive primitive, String name) {
        return primitive.operations().stream().filter(operation -> operation.name().equals(name)).findFirst();
    }
}
