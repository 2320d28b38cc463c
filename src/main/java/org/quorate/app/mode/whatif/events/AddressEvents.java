package org.quorate.app.mode.whatif.events;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Offers the loss and return of the addresses that nodes connect to: ping targets, storage servers and the qnetd host.
final class AddressEvents {

    private final ClusterCondition condition;
    /// The nodes that connect to each address.
    private final Map<String, Set<String>> users = new LinkedHashMap<>();

    AddressEvents(Facts facts, ClusterCondition condition) {
        this.condition = condition;
        Map<String, Set<String>> places = new LinkedHashMap<>();
        condition.placement()
                .forEach((instance, node) -> places.computeIfAbsent(Assignment.resource(instance), _ -> new TreeSet<>()).add(node));
        places.forEach((name, nodes) -> {
            if (facts.resources().find(name).orElse(null) instanceof Primitive resource) {
                facts.nodes().find(nodes.iterator().next()).stream().flatMap(node -> Flows.of(facts).of(resource, node).stream())
                        .filter(flow -> flow.purpose() != Flow.Purpose.CLIENTS).forEach(flow -> add(flow, nodes));
            }
        });
        facts.nodes().clusterNodes().stream().findFirst().flatMap(Flows.of(facts)::quorumDevice)
                .ifPresent(flow -> add(flow, condition.up()));
    }

    private void add(Flow flow, Set<String> nodes) {
        flow.destinations().stream().flatMap(destination -> destination.address().stream())
                .forEach(address -> users.computeIfAbsent(address, _ -> new LinkedHashSet<>()).addAll(nodes));
    }

    /// Returns a submenu for each address.
    List<EventChoice> losses() {
        List<EventChoice> all = new ArrayList<>();
        users.forEach((address, nodes) -> {
            List<EventChoice> choices = Stream.concat(loss("From all nodes", address, Optional.empty()),
                    nodes.stream().flatMap(node -> loss("From " + node, address, Optional.of(node)))).toList();
            if (!choices.isEmpty()) {
                all.add(new EventChoice.Several(address, choices));
            }
        });
        return all;
    }

    List<EventChoice> losses(Node node) {
        return users.entrySet().stream().filter(each -> each.getValue().contains(node.name()))
                .flatMap(each -> loss(each.getKey(), each.getKey(), Optional.of(node.name()))).toList();
    }

    private Stream<EventChoice> loss(String text, String address, Optional<String> node) {
        Unreachable lost = new Unreachable(address, node);
        boolean isLost = Stream.of(lost, new Unreachable(address, Optional.empty())).anyMatch(condition.unreachable()::contains);
        return isLost ? Stream.empty() : Stream.of(new EventChoice.Play(text, new Event.Reachability(lost, true)));
    }

    /// @param nodes selects the losses that affect one node
    List<EventChoice> returns(Predicate<String> nodes) {
        return condition.unreachable().stream().filter(lost -> lost.node().stream().allMatch(nodes))
                .<EventChoice>map(lost -> new EventChoice.Play(lost.address() + " from " + lost.node().orElse("all nodes"),
                        new Event.Reachability(lost, false))).toList();
    }
}
