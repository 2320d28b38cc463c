package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.RequiredResources;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Res56CompanionsAreThere implements Rule {

    @Override
    public String id() {
        return "RES-56";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return RequiredResources.lacking(facts).map(lack -> Problem
                .of("%s requires %s, which the cluster does not have.".formatted(lack.user().name(), lack.lacking()), lack.user().id())
                .because(lack.consequence()));
    }
}
