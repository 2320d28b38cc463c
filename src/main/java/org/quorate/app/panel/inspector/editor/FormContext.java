package org.quorate.app.panel.inspector.editor;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// What forms may ask about their surroundings.
///
/// @param topology the present one, for lists to choose from
/// @param go       selects an element
/// @param agents   the agents that are known at present
/// @param feed     lets what is shown draw from a new power feed
/// @param edited   the objects in the form, which cannot refer to themselves
public record FormContext(Supplier<Topology> topology, Consumer<ElementId> go, Supplier<AgentCatalogue> agents, Runnable feed,
        Supplier<Facts> facts, Set<ElementId> edited) {

    public FormContext editing(Collection<ElementId> ids) {
        return new FormContext(topology, go, agents, feed, facts, Set.copyOf(ids));
    }

    /// The elements of some types, in the order of the design.
    public List<Element> candidates(List<Class<? extends Element>> types) {
        return topology.get().elements().stream().filter(element -> types.stream().anyMatch(type -> type.isInstance(element)))
                .filter(element -> !edited.contains(element.id())).toList();
    }
}
