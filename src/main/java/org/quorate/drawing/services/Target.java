package org.quorate.drawing.services;

import java.util.Optional;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.Fold;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.Vertex;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// A part of the Services view that reacts to a click.
public sealed interface Target {

    /// A box or a junction.
    ///
    /// @param member the group member under the pointer
    /// @param node   the node of the chip under the pointer
    record Box(Vertex vertex, Optional<ElementId> member, Optional<String> node) implements Target {
    }

    /// An edge.
    record Line(Edge edge) implements Target {
    }

    /// The title of a lane.
    record Title(ServiceLayout.Row row) implements Target {
    }

    /// The header of a fold.
    record Stacks(Fold fold) implements Target {
    }

    /// The button of a root cause.
    record Enable(Edit edit) implements Target {
    }
}
