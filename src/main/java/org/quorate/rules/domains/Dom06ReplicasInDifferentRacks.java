package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// DOM-05 speaks of replicas that may even be on one host.
final class Dom06ReplicasInDifferentRacks extends BuiltInRule {

    Dom06ReplicasInDifferentRacks() {
        super(declare("DOM-06").missingData(MissingData.FAILURE_DOMAINS));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return RackSpread.of(facts).racks().isEmpty() && Replicas.of(facts).findAny().isPresent()
                ? Optional.of("The design does not specify the racks of the hosts.") : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        RackSpread spread = RackSpread.of(facts);
        return Replicas.byService(facts).values().stream().flatMap(service -> problems(facts, spread, service));
    }

    private static Stream<Problem> problems(Facts facts, RackSpread spread, List<Replicas> service) {
        HomeHosts homes = new HomeHosts(facts, service);
        if (spread.isSpread(homes)) {
            return Stream.empty();
        }
        boolean areEven = homes.areEven();
        List<Meeting> meetings = service.stream()
                .filter(pair -> areEven || facts.colocations().apart(pair.first().name(), pair.second().name()).isPresent())
                .flatMap(pair -> spread.meeting(pair).map(rack -> new Meeting(pair, rack)).stream()).toList();
        return Problem.byCause(meetings, Meeting::rack, same -> problem(spread, same, homes));
    }

    private record Meeting(Replicas pair, FailureDomain rack) {
    }

    private static Problem problem(RackSpread spread, List<Meeting> same, HomeHosts homes) {
        Meeting first = same.getFirst();
        List<Primitive> machines = Replicas.machines(same.stream().map(Meeting::pair).toList());
        Problem problem = Problem.of("Virtual machines %s run %s, but %s be placed in %s."
                .formatted(Names.listed(machines.stream().map(Primitive::name).toList(), 4),
                        first.pair().service(), same.size() == 1 ? "both can" : "several of them can", first.rack()),
                Stream.concat(machines.stream().map(Primitive::id), Stream.of(first.rack().element())).toList())
                .because("The failure of that rack would stop several replicas at once.");
        return spread.spreading(
                "Keep %s in different racks while possible".formatted(Names.listed(machines.stream().map(Primitive::name).toList(), 4)),
                same.stream().map(Meeting::pair).toList(), homes).map(problem::fix).orElse(problem);
    }
}
