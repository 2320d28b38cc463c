package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.RequiredResources;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res56CompanionsAreThere extends BuiltInRule {

    Res56CompanionsAreThere() {
        super(declare("RES-56"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return RequiredResources.lacking(facts).map(lack -> Problem
                .of("%s requires %s, which the cluster does not have.".formatted(lack.user().name(), lack.lacking()), lack.user().id())
                .because(lack.consequence()));
    }
}
