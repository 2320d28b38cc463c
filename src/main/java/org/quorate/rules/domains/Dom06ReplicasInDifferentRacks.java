package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FailureDomain;
import org.quorate.analysis.Node;
import org.quorate.model.Primitive;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

/// DOM-05 speaks of replicas that may even be on one host.
final class Dom06ReplicasInDifferentRacks implements Rule {

    @Override
    public String id() {
        return "DOM-06";
    }

    @Override
    public MissingData missingData(Facts facts) {
        return MissingData.FAILURE_DOMAINS;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return racks(facts).isEmpty() && Replicas.of(facts).findAny().isPresent()
                ? Optional.of("The design does not say in which racks the hosts are.") : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FailureDomain> racks = racks(facts);
        return racks.size() < 2 ? Stream.empty() : Problem.byCause(Replicas.of(facts)
                .filter(replicas -> facts.colocations().apart(replicas.first().name(), replicas.second().name()).isPresent())
                .filter(replicas -> !replicas.areInDifferentPlaces(facts))
                .flatMap(replicas -> racks.stream().filter(rack -> mayMeet(facts, replicas, rack)).limit(1)
                        .map(rack -> new Meeting(replicas, rack))).toList(),
                meeting -> List.of(meeting.pair().service(), meeting.rack()), Dom06ReplicasInDifferentRacks::problem);
    }

    private record Meeting(Replicas pair, FailureDomain rack) {
    }

    private static Problem problem(List<Meeting> same) {
        Meeting first = same.getFirst();
        List<Primitive> machines = Replicas.machines(same.stream().map(Meeting::pair).toList());
        return Problem.of("%s hold %s, and %s run in %s.".formatted(Names.listed(machines.stream().map(Primitive::name).toList(), 4),
                first.pair().service(), same.size() == 1 ? "may both" : "several of them may", first.rack()),
                Stream.concat(machines.stream().map(Primitive::id), Stream.of(first.rack().element())).toList());
    }

    private static List<FailureDomain> racks(Facts facts) {
        return facts.failureDomains().of(FailureDomain.Kind.RACK).filter(rack -> !rack.machines().isEmpty()).toList();
    }

    /// on two different hosts of the rack
    private static boolean mayMeet(Facts facts, Replicas replicas, FailureDomain rack) {
        List<Node> first = hosts(facts, replicas.first(), rack);
        return hosts(facts, replicas.second(), rack).stream().anyMatch(node -> first.stream().anyMatch(other -> !other.equals(node)));
    }

    private static List<Node> hosts(Facts facts, Primitive machine, FailureDomain rack) {
        return facts.locations().allowedClusterNodes(machine).stream()
                .filter(node -> node.machine().filter(rack.machines()::contains).isPresent()).toList();
    }
}
