package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.agents.Ownership;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Ranges;

final class Res25OneAddressOnce extends BuiltInRule {

    Res25OneAddressOnce() {
        super(declare("RES-25").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS)).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<User>> users = new LinkedHashMap<>();
        Ownership.of(facts, Asset.ADDRESS::equals).forEach(owned -> users.put(owned.name(),
                new ArrayList<>(owned.owners().stream().map(owner -> new User(owner.name(), owner.id())).toList())));
        // two nodes with one address are a matter of other rules
        nodes(facts).distinct().forEach(node -> Optional.ofNullable(users.get(node.getKey())).ifPresent(same -> same.add(node.getValue())));
        // a cloud's route and the address on the node form a pair, so routes conflict only with each other
        Map<String, List<User>> routes = new LinkedHashMap<>();
        facts.topology().all(Primitive.class).forEach(each -> facts.agent(each).value(Verb.ROUTES).ifPresent(
                address -> routes.computeIfAbsent(Addresses.plain(address), _ -> new ArrayList<>()).add(new User(each.name(), each.id()))));
        // resources that move together can serve one routing table each
        routes.values()
                .removeIf(same -> same.stream().skip(1).allMatch(each -> facts.colocations().areTied(same.getFirst().name(), each.name())));
        return Stream.concat(users.entrySet().stream(), routes.entrySet().stream()).filter(entry -> entry.getValue().size() > 1)
                .map(entry -> Problem.of("%s have the same IP address (%s)."
                        .formatted(Ranges.ifMany(entry.getValue().stream().map(User::name).toList()), entry.getKey()),
                        entry.getValue().stream().map(User::element).toList())
                        .because("Two hosts can answer on the address, so connections fail at random.")
                        .atValue(entry.getKey()));
    }

    private record User(String name, ElementId element) {
    }

    private static Stream<Map.Entry<String, User>> nodes(Facts facts) {
        return Stream.concat(
                facts.topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream()
                        .map(address -> Map.entry(Addresses.plain(address), new User(node.name(), node.id())))),
                facts.remotes().stream().flatMap(remote -> remote.writtenAddress().stream()
                        .map(address -> Map.entry(Addresses.plain(address), new User(remote.node().name(), remote.node().element())))));
    }
}
