package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Names the services that constraints place on a selected guest node, but that the fragment lacks.
final class OmittedServices {

    private static final int MOST_NAMES = 5;

    private OmittedServices() {
    }

    /// @param written the objects in the fragment
    static List<LeftOut> of(Topology topology, List<ElementId> selected, Set<ElementId> written) {
        if (selected.isEmpty()) {
            return List.of();
        }
        Facts facts = Facts.of(topology);
        List<Node> nodes = facts.nodes().of(Node.Kind.GUEST).filter(node -> selected.contains(node.element())).toList();
        List<Resource> absent = facts.resources().topLevel().filter(resource -> !written.contains(resource.id())).toList();
        List<LeftOut> notes = new ArrayList<>();
        for (Node node : nodes) {
            List<String> services = absent.stream().filter(resource -> facts.locations().score(resource, node).orElse(0) > 0)
                    .map(Resource::name).toList();
            if (!services.isEmpty()) {
                notes.add(LeftOut.of(node.element(), "This export omits the services on %s: %s. Select them to include them."
                        .formatted(node.name(), Names.listed(services, MOST_NAMES))));
            }
        }
        return notes;
    }
}
