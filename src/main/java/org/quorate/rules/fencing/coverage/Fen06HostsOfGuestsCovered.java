package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen06HostsOfGuestsCovered extends BuiltInRule {

    Fen06HostsOfGuestsCovered() {
        super(declare("FEN-06").coverage(Coverage.FENCING).traits(Trait.UNCOVERED_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().stream().filter(facts.fencing()::leavesOut)
                .flatMap(host -> problem(facts, host).stream());
    }

    private static Optional<Problem> problem(Facts facts, Node host) {
        List<FencingMatrix.WithHost> guests = FencingMatrix.of(facts).withHost()
                .filter(guest -> guest.hosts().stream().anyMatch(row -> row.node().equals(host))).toList();
        if (guests.isEmpty()) {
            return Optional.empty();
        }
        List<ElementId> subjects = Stream.concat(Stream.of(host.element()), guests.stream().map(guest -> guest.node().element())).toList();
        return Optional.of(Problem.of("%s can host %s but cannot be fenced.".formatted(host.name(), Count.of(guests.size(), "guest node")),
                subjects)
                .because("If %s fails while it hosts %s, the resources there cannot be recovered."
                        .formatted(host.name(), Names.listed(guests.stream().map(guest -> guest.node().name()).toList(), 3))));
    }
}
