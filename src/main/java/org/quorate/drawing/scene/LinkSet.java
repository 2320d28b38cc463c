package org.quorate.drawing.scene;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.quorate.drawing.state.PathTrace;
import org.quorate.model.ElementId;

/// Which links are drawn beside the network cables, which always are.
///
/// @param of    elements of which all links are drawn (the selection)
/// @param kinds kinds of which the links of all elements are drawn
/// @param paths highlighted paths, beside which all links are faint
public record LinkSet(Set<ElementId> of, Set<LinkKind> kinds, List<PathTrace> paths) {

    public static final LinkSet NONE = new LinkSet(Set.of(), Set.of());

    public LinkSet {
        of = Set.copyOf(of);
        kinds = Set.copyOf(kinds);
        paths = List.copyOf(paths);
    }

    public LinkSet(Set<ElementId> of, Set<LinkKind> kinds) {
        this(of, kinds, List.of());
    }

    public static LinkSet of(Set<ElementId> selection) {
        return new LinkSet(selection, Set.of());
    }

    public static LinkSet all() {
        return new LinkSet(Set.of(), EnumSet.allOf(LinkKind.class));
    }
}
