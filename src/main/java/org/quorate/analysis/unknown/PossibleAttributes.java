package org.quorate.analysis.unknown;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.NodeAttributeUse;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;

/// Creates variants of a cluster whose node attributes and capacities are unknown. In each variant the nodes have values that the
/// configuration tests for. A finding that a variant lacks depends on unknown data.
public final class PossibleAttributes {

    private static final int MAX_UNIFORM_VARIANTS = 6;
    private static final String AMPLE_CAPACITY = "1000000000";

    private final Topology topology;
    private final Nodes nodes;
    /// for each attribute that no node and no agent sets, the values that would make a difference
    private final Map<String, List<String>> values;
    private final List<Nv> capacities;

    private PossibleAttributes(Facts facts) {
        topology = facts.asWritten();
        nodes = facts.nodes();
        values = NodeAttributeUse.testedValues(facts.topology())
                .filter(pair -> facts.toldAttributes().byAgent(pair.getKey()).isEmpty()
                        && nodes.all().stream().allMatch(node -> nodes.attribute(node.name(), pair.getKey()).isEmpty()))
                .distinct().collect(Collectors.groupingBy(Map.Entry::getKey, LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        capacities =
                facts.topology().all(Primitive.class).flatMap(primitive -> primitive.utilization().stream())
                        .flatMap(set -> set.pairs().stream())
                        .map(Nv::name).distinct()
                        .filter(name -> nodes.all().stream().noneMatch(node -> NvSet.names(nodes.utilization(node.name()), name)))
                        .map(name -> Nv.of(name, AMPLE_CAPACITY)).toList();
    }

    public static List<Facts> variants(Facts facts) {
        if (!facts.topology().cluster().unknown().contains(ClusterPart.NODE_ATTRIBUTES)) {
            return List.of();
        }
        PossibleAttributes possible = new PossibleAttributes(facts);
        if (possible.values.isEmpty() && possible.capacities.isEmpty()) {
            return List.of();
        }
        int uniform = Math.clamp(possible.values.values().stream().mapToInt(List::size).max().orElse(1), 1, MAX_UNIFORM_VARIANTS);
        Stream<IntUnaryOperator> choices =
                Stream.concat(IntStream.range(0, uniform).mapToObj(choice -> _ -> choice), Stream.of(node -> node));
        Topology onlyFirstNode = possible.variant(node -> Math.min(node, 1), 1);
        return Stream.concat(choices.map(choice -> possible.variant(choice, Integer.MAX_VALUE)), Stream.of(onlyFirstNode))
                .map(variant -> Facts.withoutFixes(variant, facts.observed())).toList();
    }

    /// @param choice maps the position of a node to the position of its value; one position past the values means unset
    /// @param withCapacity the number of nodes that have a capacity
    private Topology variant(IntUnaryOperator choice, int withCapacity) {
        List<RemoteNodeEntry> entries = new ArrayList<>();
        for (Node node : nodes.all()) {
            int position = choice.applyAsInt(entries.size());
            List<Nv> attributes = values.entrySet().stream().flatMap(attribute -> attribute.getValue().stream()
                    .skip(position % Math.max(2, attribute.getValue().size())).limit(1).map(value -> Nv.of(attribute.getKey(), value)))
                    .toList();
            entries.add(
                    new RemoteNodeEntry(ElementId.of("possible-attributes." + entries.size()), node.name(), List.of(NvSet.of(attributes)),
                            List.of(NvSet.of(entries.size() < withCapacity ? capacities : List.of())), Foreign.NONE, Optional.empty()));
        }
        return topology.withElements(topology.elements().with(entries.stream().map(this::merged).toList()));
    }

    /// Adds the values to the element that describes the node, if there is one.
    private Element merged(RemoteNodeEntry entry) {
        return topology.named(ClusterNode.class, entry.name())
                .<Element>map(node -> node.withAttributes(joined(node.attributes(), entry.attributes()))
                        .withUtilization(joined(node.utilization(), entry.utilization())))
                .or(() -> topology.named(RemoteNodeEntry.class, entry.name())
                        .map(node -> node.withAttributes(joined(node.attributes(), entry.attributes()))
                                .withUtilization(joined(node.utilization(), entry.utilization()))))
                .orElse(entry);
    }

    private static List<NvSet> joined(List<NvSet> first, List<NvSet> second) {
        return Stream.concat(first.stream(), second.stream().filter(set -> !set.pairs().isEmpty())).toList();
    }
}
