package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Ownership;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Ranges;

final class Res17OneDomainTwice extends BuiltInRule {

    Res17OneDomainTwice() {
        super(declare("RES-17").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Ownership.of(facts, Asset.MACHINE::equals).filter(owned -> owned.rivals(facts).findAny().isPresent())
                .map(owned -> Problem.of("%s manage the same virtual machine (%s).".formatted(
                        Ranges.ifMany(owned.owners().stream().map(Primitive::name).toList()), owned.name()),
                        owned.owners().stream().map(Primitive::id).toList())
                        .because("The virtual machine can start twice, which damages its disks.").at("config"));
    }
}
