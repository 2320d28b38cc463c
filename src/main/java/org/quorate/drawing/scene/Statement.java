package org.quorate.drawing.scene;

import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.ElementId;

/// What a design says where the drawing shows a link.
public sealed interface Statement {

    /// The element that speaks for it; empty: nothing of the design does.
    Optional<ElementId> element();

    /// An element that is a link and nothing else: a constraint, a fencing level, a connection between sites.
    record Whole(ElementId id) implements Statement {

        @Override
        public Optional<ElementId> element() {
            return Optional.of(id);
        }
    }

    /// A power supply of a machine.
    ///
    /// @param number from 0
    record Supply(ElementId machine, int number) implements Statement {

        @Override
        public Optional<ElementId> element() {
            return Optional.of(machine);
        }
    }

    /// The cable of a port or BMC.
    record Cable(Part port) implements Statement {
        @Override
        public Optional<ElementId> element() {
            return Optional.of(port.element());
        }
    }

    /// The uplink of one switch to another.
    record Uplink(ElementId from, ElementId to) implements Statement {
        @Override
        public Optional<ElementId> element() {
            return Optional.of(from);
        }
    }

    /// Something that follows from an element, and changes with it only.
    record Consequence(Optional<ElementId> element) implements Statement {
    }
}
