package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.whatif.state.PathEffects.TestChange;

/// Computes the node attributes that ping, ethmonitor and storage-mon set during an outage. Each target adds an equal share of a number.
///
/// Source: ocf:pacemaker:ping (`ping_update`); ocf:heartbeat:ethmonitor (`if_monitor`)
final class ConnectivityTests {

    /// @param failed the number of targets that do not answer
    private record Result(TestChange change, String usual, int failed, Supplier<String> cause) {}

    private final Facts facts;
    private final Outage outage;
    private final PathLimits earlier;
    /// By node and attribute. It omits the tests that passed before and pass now.
    private final Map<String, Map<String, Result>> results = new LinkedHashMap<>();

    ConnectivityTests(Facts facts, Outage outage, PathLimits earlier) {
        this.facts = facts;
        this.outage = outage;
        this.earlier = earlier;
    }

    /// Records the result on a node, unless a worse one is known.
    void run(Primitive test, Node node, List<Route> routes) {
        for (Result result : evaluate(test, node.name(), routes)) {
            results.computeIfAbsent(node.name(), _ -> new LinkedHashMap<>()).merge(result.change().attribute(), result,
                    (known, later) -> later.failed() > known.failed() ? later : known);
        }
    }

    /// Whether the value is so low that the agent reports its own failure.
    boolean fails(Primitive test, List<Route> routes) {
        int minimum = facts.agent(test).value(Verb.DETECTS, "minimum").flatMap(Numbers::integer).orElse(0);
        return minimum > 0 && evaluate(test, "", routes).stream()
                .anyMatch(result -> Numbers.integer(result.change().value()).orElse(minimum) < minimum);
    }

    private List<Result> evaluate(Primitive test, String node, List<Route> routes) {
        List<Route> cut = routes.stream().filter(route -> !route.isOpen(outage)).toList();
        Optional<String> fault = KnownFaults.of(facts).testFailure(test.name(), node);
        int targets = Math.max(routes.size(), 1);
        int failed = fault.isPresent() ? targets : cut.size();
        if (failed == 0 && earlier.attributes(node).isEmpty()) {
            return List.of();
        }
        Supplier<String> cause = () -> fault.orElseGet(() -> CutText.of(facts).chain(test, cut.getFirst(), outage));
        List<Result> found = new ArrayList<>();
        facts.agent(test).attributes().forEach((attribute, usual) -> {
            String value = Numbers.integer(usual).map(full -> Long.toString((long) full * (targets - failed) / targets))
                    .or(() -> facts.agent(test).value(Verb.DETECTS, "failed").filter(_ -> failed > 0)).orElse(usual);
            found.add(new Result(new TestChange(test, node, attribute, value, failed, targets), usual, failed, cause));
        });
        return found;
    }

    Map<String, Map<String, String>> attributes() {
        return all().filter(result -> result.failed() > 0).map(Result::change)
                .collect(Collectors.groupingBy(TestChange::node, Collectors.toMap(TestChange::attribute, TestChange::value)));
    }

    List<TestChange> changes() {
        return all().filter(this::isChanged).map(Result::change).toList();
    }

    private boolean isChanged(Result result) {
        TestChange now = result.change();
        return !earlier.attributes(now.node()).getOrDefault(now.attribute(), result.usual()).equals(now.value());
    }

    /// Returns the cause for each primitive whose location rules read a lowered attribute of its node.
    Map<String, Supplier<String>> causes(Map<String, String> placement) {
        Map<String, Supplier<String>> causes = new HashMap<>();
        if (results.isEmpty()) {
            return causes;
        }
        placement.forEach((instance, node) -> results.getOrDefault(node, Map.of()).values().stream()
                .filter(result -> result.failed() > 0 && reads(instance, result.change().attribute()))
                .forEach(result -> causes.putIfAbsent(Assignment.resource(instance), () -> text(result))));
        return causes;
    }

    private boolean reads(String instance, String attribute) {
        return attribute.startsWith("#health")
                || facts.resources().find(Assignment.resource(instance)).stream().flatMap(each -> facts.locations().of(each).stream())
                        .flatMap(ToldAttributes::asked).anyMatch(attribute::equals);
    }

    private String text(Result result) {
        TestChange change = result.change();
        return "%s is %s on %s: %s".formatted(change.attribute(), change.value(), change.node(),
                result.cause().get());
    }

    private Stream<Result> all() {
        return results.values().stream().flatMap(ofNode -> ofNode.values().stream());
    }
}
