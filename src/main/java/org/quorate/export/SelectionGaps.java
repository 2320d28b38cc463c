package org.quorate.export;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.LeftOut;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Names what an export of selected nodes lacks, in the same words for every format: their fencing, and the services on a guest node.
public final class SelectionGaps {

    private static final int MOST_NAMES = 5;

    private SelectionGaps() {
    }

    /// @param written the objects in the export, which can be more than the selected ones
    public static List<LeftOut> of(Topology topology, List<ElementId> selected, Set<ElementId> written) {
        if (selected.isEmpty()) {
            return List.of();
        }
        Facts facts = Facts.of(topology);
        List<LeftOut> notes = new ArrayList<>(NodeFencing.missing(facts, selected));
        List<Resource> absent = facts.resources().topLevel().filter(resource -> !written.contains(resource.id())).toList();
        for (Node node : facts.nodes().of(Node.Kind.GUEST).filter(guest -> selected.contains(guest.element())).toList()) {
            Set<String> placed = placedOn(node, facts);
            List<String> services = absent.stream().map(Resource::name).filter(placed::contains).toList();
            if (!services.isEmpty()) {
                notes.add(LeftOut.of(node.element(), "This export omits the services on %s: %s. Select them to include them."
                        .formatted(node.name(), Names.listed(services, MOST_NAMES))));
            }
        }
        return notes;
    }

    /// Returns the top-level resources that prefer a node, and those that must run with them.
    private static Set<String> placedOn(Node node, Facts facts) {
        Set<String> placed = new HashSet<>();
        facts.resources().topLevel().filter(resource -> facts.locations().score(resource, node).orElse(0) > 0)
                .forEach(resource -> placed.add(resource.name()));
        List<ColocationConstraint> mandatory =
                facts.topology().all(ColocationConstraint.class).filter(each -> each.score().equals(Optional.of(Score.INFINITY))).toList();
        int known = 0;
        while (placed.size() > known) {
            known = placed.size();
            for (ColocationConstraint colocation : mandatory) {
                if (placed.contains(outermost(colocation.with(), facts))) {
                    placed.add(outermost(colocation.resource(), facts));
                }
            }
        }
        return placed;
    }

    private static String outermost(String name, Facts facts) {
        return facts.resources().find(name).map(resource -> facts.resources().outermost(resource).name()).orElse(name);
    }
}
