package org.quorate.analysis.preparation;

import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.text.Groups;

/// Collects needs in order, each with the indexes of its machines.
final class NeedList {

    private final Facts facts;
    private final List<PreparedHost> hosts;
    private final Map<ElementId, Integer> indexes = new HashMap<>();
    private final Map<HostRole, BitSet> members = new EnumMap<>(HostRole.class);
    private final Map<HostRole, Map<Need, BitSet>> needs = new EnumMap<>(HostRole.class);
    private final Map<String, PackageChoice> packages = new HashMap<>();

    NeedList(Facts facts) {
        this.facts = facts;
        hosts = PreparedHost.all(facts);
        for (int index = 0; index < hosts.size(); index++) {
            indexes.put(hosts.get(index).element(), index);
            members.computeIfAbsent(hosts.get(index).role(), _ -> new BitSet()).set(index);
        }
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
        members.forEach((role, ofRole) -> {
            if (machines.intersects(ofRole)) {
                more.forEach(need -> needsOf(role).computeIfAbsent(need, _ -> new BitSet()).or(machines));
            }
        });
    }

    void add(ElementId machine, List<Need> more) {
        BitSet one = new BitSet();
        one.set(index(machine));
        add(one, more);
    }

    Need program(String name) {
        return new Need.Program(name, packages(name));
    }

    PackageChoice packages(String component) {
        return packages.computeIfAbsent(component, _ -> PackageChoice.of(facts.software().distribution(), component));
    }

    List<Preparation> byRole() {
        return Groups.of(hosts, PreparedHost::role).stream().map(this::preparation).toList();
    }

    private Preparation preparation(List<PreparedHost> alike) {
        HostRole role = alike.getFirst().role();
        Map<BitSet, List<String>> names = new HashMap<>();
        Map<Need, List<String>> found = new LinkedHashMap<>();
        needsOf(role).forEach((need, machines) -> found.put(need, names.computeIfAbsent(machines,
                _ -> machines.stream().mapToObj(hosts::get).filter(host -> host.role() == role).map(PreparedHost::name).toList())));
        return new Preparation(role, alike, Collections.unmodifiableMap(found));
    }

    private Map<Need, BitSet> needsOf(HostRole role) {
        return needs.computeIfAbsent(role, _ -> new LinkedHashMap<>());
    }

    private int index(ElementId machine) {
        return Objects.requireNonNull(indexes.get(machine));
    }
}
