package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Net04AddressesUnique extends BuiltInRule {

    Net04AddressesUnique() {
        super(declare("NET-04").goalImpact(GoalImpact.ANY).traits(Trait.ADDRESSES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(ofCorosync(facts), facts.endpoints().addressBook().hasDuplicates() ? ambiguous(facts) : Stream.empty());
    }

    /// A destination that has hardware was identified by `wiring` or `place`.
    private static Stream<Problem> ambiguous(Facts facts) {
        Map<String, String> users = new LinkedHashMap<>();
        facts.flows().all().forEach(flow -> flow.destinations().stream()
                .filter(end -> end.needs().stream().allMatch(part -> facts.topology().find(part.element(), QuorumDevice.class).isPresent()))
                .forEach(end -> end.address().ifPresent(address -> users.putIfAbsent(address, flow.subject()))));
        return users.entrySet().stream().flatMap(each -> ambiguous(facts, each.getKey(), each.getValue()));
    }

    /// RES-25 reports an address that only resources share.
    private static Stream<Problem> ambiguous(Facts facts, String address, String user) {
        List<Part> owners = facts.endpoints().addressBook().owners(address);
        if (owners.size() < 2 || owners.stream().allMatch(owner -> facts.topology().find(owner.element(), Primitive.class).isPresent())) {
            return Stream.empty();
        }
        String names = Names.listed(owners.stream().map(owner -> facts.endpoints().of(owner).name()).toList(), 4);
        return Stream.of(Problem.of("%s connects to %s, which is the address of %s.".formatted(user, address, names),
                        owners.stream().map(Part::element).distinct().toList()).withCase("ambiguous").atValue(address).as(Severity.WARNING)
                .because("Predictions assume that the destination never fails."));
    }

    private static Stream<Problem> ofCorosync(Facts facts) {
        Map<String, List<ClusterNode>> users = new LinkedHashMap<>();
        facts.topology().all(ClusterNode.class).forEach(node -> node.addresses().stream().filter(address -> !address.isEmpty()).forEach(address ->
                users.computeIfAbsent(address.toLowerCase(Locale.ROOT), _ -> new ArrayList<>()).add(node)));
        return users.entrySet().stream().filter(entry -> entry.getValue().size() > 1)
                .map(entry -> Problem.of("Corosync address %s is used %d times, on %s.".formatted(entry.getKey(), entry.getValue().size(),
                                entry.getValue().stream().map(ClusterNode::name).distinct().collect(Collectors.joining(", "))),
                        entry.getValue().stream().map(ClusterNode::id).distinct().toList()).atValue(entry.getKey())
                        .because("Corosync accepts the duplicate and sends traffic to the wrong node."));
    }
}
