package org.quorate.rules.remote.connections;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.SiteCrossing;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Rem27RemotesAreNear extends BuiltInRule {

    /// ms; beyond what a stretched cluster is supported with
    private static final double FAR = 10;

    Rem27RemotesAreNear() {
        super(declare("REM-27"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (facts.topology().all(SiteLink.class).mapToDouble(link -> link.roundTrip().orElse(0.0)).sum() <= FAR) {
            return Stream.empty();
        }
        Map<Optional<ElementId>, Node> bySite = new LinkedHashMap<>();
        facts.nodes().clusterNodes().forEach(node -> bySite.putIfAbsent(Endpoints.of(facts).of(node).site(), node));
        return facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE)
                .flatMap(remote -> problems(facts, remote, bySite.values()));
    }

    /// Reports the slow crossings from the nearest site, if every site has one.
    private static Stream<Problem> problems(Facts facts, Remote remote, Collection<Node> holders) {
        List<SiteCrossing> slow = holders.stream()
                .map(holder -> SiteCrossing.of(facts, Flows.of(facts).remoteConnection(holder, remote))
                        .filter(crossing -> crossing.roundTrip() > FAR).toList())
                .min(Comparator.comparingDouble(each -> each.isEmpty() ? 0 : each.getFirst().roundTrip())).orElse(List.of());
        return slow.stream()
                .map(crossing -> Problem
                        .of("The round-trip time from remote node %s to every cluster node is %s ms; expected at most %s ms."
                        .formatted(remote.node().name(), number(crossing.roundTrip()), number(FAR)),
                        Stream.concat(Stream.of(remote.node().element()), crossing.links().stream().map(SiteLink::id)).toList())
                        .because("Operations on the remote node can time out."));
    }

    private static String number(double ms) {
        return ms == Math.rint(ms) ? Long.toString((long) ms) : Double.toString(ms);
    }
}
