package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flows;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.model.Port;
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
        return !Endpoints.of(facts).addressBook().hasDuplicates() ? ofCorosync(facts)
                : Stream.of(ofCorosync(facts), ambiguous(facts), ofPorts(facts)).flatMap(problems -> problems);
    }

    /// Reports the duplicates that [#ofCorosync] does not.
    private static Stream<Problem> ofPorts(Facts facts) {
        Map<Port, Set<Machine>> machines = new LinkedHashMap<>();
        for (Machine machine : facts.topology().all(Machine.class).toList()) {
            for (Port port : machine.ports()) {
                Optional<String> address = port.fixedAddress().map(Addresses::plain);
                if (address.isPresent()) {
                    machines.computeIfAbsent(new Port(port.network(), Optional.empty(), address), _ -> new LinkedHashSet<>()).add(machine);
                }
            }
        }
        machines.entrySet().removeIf(each -> each.getValue().size() < 2 || facts.topology().all(ClusterNode.class)
                .filter(node -> node.addresses().contains(each.getKey().address().orElseThrow())).count() > 1);
        return machines.entrySet().stream().map(each -> ofPorts(each.getKey().address().orElseThrow(), each.getValue()));
    }

    private static Problem ofPorts(String address, Set<Machine> machines) {
        String names = Names.listed(machines.stream().map(Machine::name).toList(), 4);
        String message = "%s have the same address (%s) in one network.".formatted(names, address);
        return Problem.of(message, machines.stream().map(Machine::id).toList())
                .withCase("ports").atValue(address).because("Traffic for one of them can reach another.");
    }

    /// A destination that has hardware was identified by `wiring` or `place`.
    private static Stream<Problem> ambiguous(Facts facts) {
        Map<String, String> users = new LinkedHashMap<>();
        Flows.of(facts).all().forEach(flow -> flow.destinations().stream()
                .filter(end -> end.needs().stream().allMatch(part -> facts.topology().find(part.element(), QuorumDevice.class).isPresent()))
                .forEach(end -> end.address().ifPresent(address -> users.putIfAbsent(address, flow.subject()))));
        return users.entrySet().stream().flatMap(each -> ambiguous(facts, each.getKey(), each.getValue()));
    }

    /// RES-25 reports an address that only resources share.
    private static Stream<Problem> ambiguous(Facts facts, String address, String user) {
        List<Part> owners = Endpoints.of(facts).addressBook().owners(address);
        if (owners.size() < 2 || owners.stream().allMatch(owner -> facts.topology().find(owner.element(), Primitive.class).isPresent())) {
            return Stream.empty();
        }
        String names = Names.listed(owners.stream().map(owner -> Endpoints.of(facts).of(owner).name()).toList(), 4);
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
