package org.quorate.app.panel.inspector.paths;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMatrix;

/// Selects the conditions of a goal matrix that concern one object: those of its service's verdicts, and those about itself.
record ObjectConditions(GoalMatrix matrix, Facts facts) {

    List<Assumption> of(Element object) {
        Set<ElementId> own = new HashSet<>(Set.of(object.id()));
        if (object instanceof ClusterNode node) {
            node.machine().ifPresent(own::add);
        }
        String service = object instanceof Resource resource ? facts.resources().outermost(resource).name() : "";
        Stream<Assumption> ofService =
                matrix.cells().stream().filter(cell -> cell.service().name().equals(service)).flatMap(cell -> cell.conditions().stream());
        Stream<Assumption> aboutObject = matrix.assumptions().stream().filter(each -> each.object().filter(own::contains).isPresent());
        return Stream.concat(ofService, aboutObject).distinct().toList();
    }
}
