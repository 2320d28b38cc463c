package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Ownership;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;
import org.quorate.text.Ranges;

final class Res17OneDomainTwice implements Rule {

    @Override
    public String id() {
        return "RES-17";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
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
