package org.quorate.analysis.preparation;

import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.ElementId;

/// Collects needs in order, each with the indexes of its machines.
final class NeedList {

    private final Facts facts;
    private final List<PreparedHost> hosts;
    private final Map<ElementId, Integer> indexes = new HashMap<>();
    private final Map<Need, BitSet> needs = new LinkedHashMap<>();
    private final Map<String, PackageChoice> packages = new HashMap<>();

    NeedList(Facts facts) {
        this.facts = facts;
        hosts = PreparedHost.all(facts);
        IntStream.range(0, hosts.size()).forEach(index -> indexes.put(hosts.get(index).element(), index));
    }

    List<PreparedHost> hosts() {
        return hosts;
    }

    BitSet select(List<Node> nodes) {
        BitSet selected = new BitSet();
        nodes.forEach(node -> selected.set(index(node.element())));
        return selected;
    }

    void add(BitSet machines, List<Need> more) {
        more.forEach(need -> needs.computeIfAbsent(need, _ -> new BitSet()).or(machines));
    }

    void add(ElementId machine, List<Need> more) {
        more.forEach(need -> needs.computeIfAbsent(need, _ -> new BitSet()).set(index(machine)));
    }

    Need program(String name) {
        return new Need.Program(name, packages(name));
    }

    PackageChoice packages(String component) {
        return packages.computeIfAbsent(component, _ -> PackageChoice.of(facts.software().distribution(), component));
    }

    /// Returns the needs of some machines, each with the names of those that have it.
    Map<Need, List<String>> of(List<PreparedHost> some) {
        Map<BitSet, List<String>> names = new HashMap<>();
        Map<Need, List<String>> found = new LinkedHashMap<>();
        needs.forEach((need, machines) -> found.put(need, names.computeIfAbsent(machines,
                _ -> some.stream().filter(host -> machines.get(index(host.element()))).map(PreparedHost::name).toList())));
        found.values().removeIf(List::isEmpty);
        return Collections.unmodifiableMap(found);
    }

    private int index(ElementId machine) {
        return Objects.requireNonNull(indexes.get(machine));
    }
}
