package org.quorate.model;

import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds where constraints, fencing levels and placement depend on the attributes and capacities of nodes.
public final class NodeAttributeUse {

    private NodeAttributeUse() {
    }

    public static boolean exists(Topology topology) {
        return testedValues(topology).findAny().isPresent()
                || topology.cluster().property("placement-strategy").filter(strategy -> !strategy.equals("default")).isPresent();
    }

    /// Each tested attribute with a value that makes a difference. Built-in attributes such as `#uname` are omitted.
    public static Stream<Map.Entry<String, String>> testedValues(Topology topology) {
        return Stream.of(
                topology.all(LocationConstraint.class)
                        .flatMap(location -> location.rules().stream()).flatMap(rule -> tested(rule, topology)),
                topology.all(ColocationConstraint.class).flatMap(colocation -> colocation.nodeAttribute().stream())
                        .map(name -> Map.entry(name, "1")),
                topology.all(FencingLevel.class)
                        .flatMap(level -> level.target() instanceof FencingLevel.AttributeTarget(String name, String value)
                                ? Stream.of(Map.entry(name, value)) : Stream.empty()))
                .flatMap(each -> each).filter(pair -> !pair.getKey().startsWith("#"));
    }

    private static Stream<Map.Entry<String, String>> tested(CibRule rule, Topology topology) {
        return Stream.concat(rule.scoreAttribute().stream().map(name -> Map.entry(name, "1")), rule.all(CibRule.NodeExpression.class)
                .flatMap(test -> compared(test, topology).flatMap(value -> around(test, value))
                        .map(value -> Map.entry(test.attribute(), value))));
    }

    private static Stream<String> compared(CibRule.NodeExpression test, Topology topology) {
        String value = test.value().orElse("1");
        return switch (test.valueSource().orElse("literal")) {
            case "param" -> topology.all(Resource.class).flatMap(each -> NvSet.text(each.instanceAttributes(), value).stream());
            case "meta" -> topology.all(Resource.class).flatMap(each -> NvSet.text(each.metaAttributes(), value).stream());
            default -> Stream.of(value);
        };
    }

    /// The compared value and, for a comparison by size, its neighbours.
    private static Stream<String> around(CibRule.NodeExpression test, String value) {
        return test.operation().matches("[lg]te?") && value.matches("-?\\d{1,9}")
                ? IntStream.of(0, 1, -1).mapToObj(step -> Integer.toString(Integer.parseInt(value) + step)) : Stream.of(value);
    }
}
