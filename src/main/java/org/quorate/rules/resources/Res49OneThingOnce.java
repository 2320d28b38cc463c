package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Ownership;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

/// RES-17 and RES-25 say the same of virtual machines and addresses.
final class Res49OneThingOnce implements Rule {

    @Override
    public String id() {
        return "RES-49";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Ownership.of(facts, kind -> !Ownership.isClusterWide(kind)).flatMap(owned -> {
            Primitive first = owned.owners().getFirst();
            return owned.rivals(facts).limit(1).map(other -> Problem
                    .of("%s and %s both use %s.".formatted(first.name(), other.name(), owned.kind().named(owned.name())), other.id(),
                            first.id())
                    .because("The resources conflict: one can stop, hide or damage the service of the other.")
                    .atValue(owned.name()));
        });
    }
}
