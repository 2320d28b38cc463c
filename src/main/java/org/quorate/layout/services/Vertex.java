package org.quorate.layout.services;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.text.Ranges;

/// A box of the Services view, or the junction bar of a resource set.
///
/// @param resources the top-level resource, or one from each stack of a fold; empty: a junction
/// @param contents  the objects that the vertex shows: resources with their members and machines, or the constraints of a junction
public record Vertex(String key, List<Resource> resources, Set<ElementId> contents) {

    public Vertex {
        resources = List.copyOf(resources);
        contents = Collections.unmodifiableSet(new LinkedHashSet<>(contents));
    }

    public boolean isJunction() {
        return resources.isEmpty();
    }

    public boolean isFold() {
        return resources.size() > 1;
    }

    /// Returns the objects that a click selects.
    public List<ElementId> ids() {
        return isJunction() ? List.copyOf(contents) : resources.stream().map(Resource::id).toList();
    }

    /// Returns the name of the resource, or the range of a fold: `web01…64`.
    public String name() {
        if (!isFold()) {
            return isJunction() ? "resource set" : resources.getFirst().name();
        }
        return Ranges.compact(resources.stream().map(Resource::name).toList());
    }
}
