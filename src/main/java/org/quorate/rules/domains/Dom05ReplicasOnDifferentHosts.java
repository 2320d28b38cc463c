package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.text.Names;

final class Dom05ReplicasOnDifferentHosts extends BuiltInRule {

    private static final int NAMED = 4;

    Dom05ReplicasOnDifferentHosts() {
        super(declare("DOM-05").coverage(Coverage.NOT_NEEDED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Lazy<List<Set<Node>>> survivors = new Lazy<>(() -> survivors(facts));
        RackSpread spread = RackSpread.of(facts);
        return Replicas.byService(facts).values().stream().flatMap(service -> problems(facts, service, spread, survivors));
    }

    private static Stream<Problem> problems(Facts facts, List<Replicas> service, RackSpread spread, Lazy<List<Set<Node>>> survivors) {
        List<Replicas> meeting = service.stream().filter(replicas -> !replicas.areInDifferentPlaces(facts))
                .filter(replicas -> mayMeet(facts, replicas.first(), replicas.second())).toList();
        HomeHosts homes = new HomeHosts(facts, service);
        if (meeting.isEmpty() || homes.areEven()) {
            return Stream.empty();
        }
        if (homes.outnumber(homes.hosts().size())) {
            List<String> names = homes.machines().stream().map(Primitive::name).toList();
            Optional<Edit> even = homes.spreading("Spread %s evenly over the hosts".formatted(Names.listed(names, NAMED)), spread::rack);
            return Problem.byCause(meeting, Replicas::service, pairs -> even.map(problem(pairs)::fix).orElseGet(() -> problem(pairs)));
        }
        return Problem.byCause(meeting, Replicas::service, pairs -> {
            boolean mandatory = Replicas.machines(pairs).stream().allMatch(machine -> hasRoom(facts, machine,
                    pairs.stream().filter(pair -> pair.machines().contains(machine)).count(), survivors.get()));
            return problem(pairs).fix(separation(spread, homes, pairs, mandatory));
        });
    }

    /// The cluster nodes that go on after each single failure.
    private static List<Set<Node>> survivors(Facts facts) {
        QuorumOutlook outlook = QuorumOutlook.of(facts);
        List<Node> all = facts.nodes().clusterNodes();
        return Stream.concat(
                all.stream().filter(lost -> outlook.afterLossOf(List.of(lost.name())).isQuorate()).map(lost -> all.stream().filter(node -> node != lost)),
                FailureDomains.of(facts).all().stream().map(FailureDomains.of(facts)::outage)
                        .filter(outage -> outlook.after(outage).isQuorate())
                        .map(outage -> all.stream().filter(outage::works)))
                .map(left -> left.collect(Collectors.toSet())).distinct().toList();
    }

    /// Whether a machine that must keep away from more machines still finds a host wherever it finds one now. Pacemaker places one
    /// resource after the other, so each that it must avoid may have taken another host.
    private static boolean hasRoom(Facts facts, Primitive machine, long more, List<Set<Node>> survivors) {
        long avoided = facts.colocations().bonds(facts.resources().outermost(machine)).stream().filter(bond -> !bond.together()).count() + more;
        List<Node> hosts = facts.locations().allowedClusterNodes(machine);
        return survivors.stream().map(left -> hosts.stream().filter(left::contains).count()).allMatch(left -> left == 0 || left > avoided);
    }

    private static boolean mayMeet(Facts facts, Primitive one, Primitive other) {
        List<Node> hosts = facts.locations().allowedClusterNodes(one);
        return facts.colocations().apart(one.name(), other.name()).isEmpty() && facts.locations().allowedClusterNodes(other).stream()
                .anyMatch(hosts::contains);
    }

    private static Edit separation(RackSpread spread, HomeHosts homes, List<Replicas> pairs, boolean mandatory) {
        List<String> names = Replicas.machines(pairs).stream().map(Primitive::name).toList();
        String label = "Keep %s apart%s".formatted(Names.listed(pairs.size() == 1 ? names.reversed() : names, NAMED),
                mandatory ? "" : " while there are enough hosts");
        Edit onHosts = pairs.stream().map(pair -> ResourceRemedy.colocate(label, pair.second().name(), pair.first().name(),
                mandatory ? Score.MINUS_INFINITY : RackSpread.RATHER_NOT)).reduce(Edit::then).orElseThrow();
        // DOM-06 would report these pairs next
        List<Replicas> meeting = pairs.stream().filter(pair -> spread.meeting(pair).isPresent()).toList();
        if (meeting.isEmpty() || spread.isSpread(homes)) {
            return onHosts;
        }
        return spread.spreading("Prefer different racks", meeting, homes).map(onHosts::and).orElse(onHosts);
    }

    private static Problem problem(List<Replicas> pairs) {
        List<Primitive> machines = Replicas.machines(pairs);
        List<String> names = machines.stream().map(Primitive::name).toList();
        return Problem.of("Virtual machines %s run %s, but can be placed on the same host."
                .formatted(Names.listed(names, NAMED), pairs.getFirst().service()),
                machines.stream().map(Primitive::id).toList())
                .because("The failure of that host would stop several replicas at once.");
    }
}
