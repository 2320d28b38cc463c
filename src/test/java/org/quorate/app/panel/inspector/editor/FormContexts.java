package org.quorate.app.panel.inspector.editor;

import java.util.Set;
import java.util.function.Supplier;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.model.Topology;

/// Creates the context for an editor outside a window.
public final class FormContexts {

    private FormContexts() {
    }

    public static FormContext of(Supplier<Topology> topology) {
        return of(topology, AgentCatalogue::bundled);
    }

    public static FormContext of(Supplier<Topology> topology, Supplier<AgentCatalogue> agents) {
        return new FormContext(topology, _ -> {}, agents, () -> {}, () -> Facts.of(topology.get()), Set.of());
    }
}
