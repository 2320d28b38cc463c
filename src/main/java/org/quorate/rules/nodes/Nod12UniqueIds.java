package org.quorate.rules.nodes;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.ids.ExportedIds;

final class Nod12UniqueIds extends BuiltInRule {

    Nod12UniqueIds() {
        super(declare("NOD-12").inputs(RequiredInputs.ANY_FILE.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return ExportedIds.of(facts).duplicates().stream().map(Nod12UniqueIds::problem);
    }

    private static Problem problem(List<ExportedIds.Use> same) {
        String id = same.getFirst().id();
        List<ElementId> owners = same.stream().flatMap(use -> use.owner().stream()).distinct().toList();
        return Problem.of("The id \"%s\" is used by %d objects, so Pacemaker rejects the CIB.".formatted(id, same.size()), owners)
                .at("id", id);
    }
}
