package org.quorate.rules.remote.spread;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem16OptInGuests extends BuiltInRule {

    Rem16OptInGuests() {
        super(declare("REM-16"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.locations().isSymmetric() ? Stream.empty() : facts.topology().all(LocationConstraint.class)
                .flatMap(constraint -> facts.nodes().of(Node.Kind.GUEST)
                        .filter(guest -> constraint.subject().equals(new LocationConstraint.Named(guest.name())))
                        .map(guest -> Problem.of(constraint.name() + " is unnecessary: the connection of guest node " + guest.name()
                                + " is always allowed on every cluster node.", constraint.id(), guest.element())
                                .fix(ResourceRemedy.drop(List.of(constraint)))));
    }
}
