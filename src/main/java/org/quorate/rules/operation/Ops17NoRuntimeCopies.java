package org.quorate.rules.operation;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.agents.RuntimeValues.Copy;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.RecordedReplicas;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Ops17NoRuntimeCopies extends BuiltInRule {

    private static final int NAMED = 4;

    Ops17NoRuntimeCopies() {
        super(declare("OPS-17").inputs(RequiredInputs.CIB.only()).onlyForDesigns().fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Copy> copies = RuntimeValues.copies(facts.topology());
        if (copies.isEmpty()) {
            return Stream.empty();
        }
        String names = Names.listed(copies.stream().map(Copy::name).distinct().toList(), NAMED);
        String resources = Names.listed(copies.stream().map(copy -> copy.value().resource()).distinct().toList(), NAMED);
        List<ElementId> owners = copies.stream().flatMap(copy -> copy.owner().stream()).map(Element::id).distinct().toList();
        Problem problem =
                Problem.of("The design contains %s, which the cluster sets at run time for %s.".formatted(names, resources), owners)
                        .because("Exports ignore such copies. Checks and predictions of the design use them, even if they are outdated.")
                        .fix(Edit.of("Remove the copied values from the design", RecordedReplicas::withoutState));
        Copy first = copies.getFirst();
        return Stream.of(switch (first.value().place()) {
            case LOCATION -> problem;
            case PROPERTY -> problem.atCluster(first.name());
            case NODE_ATTRIBUTE, NODE_UTILIZATION, RESOURCE_UTILIZATION -> problem.at(first.name());
        });
    }
}
