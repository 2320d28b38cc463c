package org.quorate.rules.domains;

import java.util.List;
import java.util.Map;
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
        Map<String, List<Replicas>> services = Replicas.byService(facts);
        RackSpread spread = RackSpread.of(facts);
        return Problem.byCause(services.values().stream().flatMap(List::stream).filter(replicas -> !replicas.areInDifferentPlaces(facts))
                .filter(replicas -> mayMeet(facts, replicas.first(), replicas.second())).toList(), Replicas::service,
                pairs -> problem(spread, services.getOrDefault(pairs.getFirst().service(), pairs), pairs, Replicas.machines(pairs).stream().allMatch(machine -> hasRoom(facts, machine,
                        pairs.stream().filter(pair -> pair.machines().contains(machine)).count(), survivors.get()))));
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

    private static Problem problem(RackSpread spread, List<Replicas> service, List<Replicas> pairs, boolean mandatory) {
        List<Primitive> machines = Replicas.machines(pairs);
        List<String> names = machines.stream().map(Primitive::name).toList();
        String label = "Keep %s apart%s".formatted(Names.listed(pairs.size() == 1 ? names.reversed() : names, NAMED),
                mandatory ? "" : " while there are enough hosts");
        Edit onHosts = pairs.stream().map(pair -> ResourceRemedy.colocate(label, pair.second().name(), pair.first().name(),
                mandatory ? Score.MINUS_INFINITY : RackSpread.RATHER_NOT)).reduce(Edit::then).orElseThrow();
        // DOM-06 would report these pairs next
        Optional<Edit> inRacks = Optional.of(pairs.stream().filter(pair -> spread.meeting(pair, service).isPresent()).toList())
                .filter(meeting -> !meeting.isEmpty()).flatMap(meeting -> spread.spreading("Prefer different racks", meeting));
        return Problem.of("Virtual machines %s run %s, but can be placed on the same host."
                .formatted(Names.listed(names, NAMED), pairs.getFirst().service()),
                machines.stream().map(Primitive::id).toList())
                .because("The failure of that host would stop several replicas at once.")
                .fix(inRacks.map(onHosts::and).orElse(onHosts));
    }
}
