package org.quorate.export.change;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.ExportOptions;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// A corosync.conf as names and values: `totem token`, `quorum device net host`, `node node1 ring0_addr`. What the cluster derives
/// itself, and what is logged, is left out.
public final class CorosyncValues {

    /// These follow from the nodes, or may be unknown to a design without addresses.
    private static final Set<String> DERIVED = Set.of("quorum two_node", "totem cluster_name");

    private CorosyncValues() {
    }

    private record Section(String name, Map<String, String> values) {
    }

    public static Map<String, String> of(String conf) {
        Map<String, String> found = new LinkedHashMap<>();
        Deque<Section> open = new ArrayDeque<>();
        for (String line : conf.lines().map(String::strip).toList()) {
            if (line.endsWith("{")) {
                open.addLast(new Section(line.substring(0, line.length() - 1).strip(), new TreeMap<>()));
            } else if (line.equals("}") && !open.isEmpty()) {
                Section section = open.removeLast();
                String label = label(section, open.stream().map(Section::name).toList());
                section.values().forEach((key, value) -> found.put(label + " " + key, value));
            } else if (line.contains(":") && !open.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(":", 2);
                open.getLast().values().put(parts[0].strip(), parts[1].strip());
            }
        }
        found.keySet().removeIf(name -> SettingProcedure.of(name).need() == SettingProcedure.Need.IGNORED);
        found.remove("quorum two_node", "0");
        return found;
    }

    /// Returns the values that a design specifies apart from its nodes and what follows from their number. It needs no addresses.
    public static Map<String, String> withoutNodes(Design design) {
        Topology topology = design.topology();
        List<ClusterNode> named = topology.all(ClusterNode.class).map(node -> node.withAddresses(List.of(node.name()))).toList();
        Design complete = design.withTopology(topology.withElements(topology.elements().with(named)));
        Map<String, String> values = of(new CorosyncExporter().export(complete, ExportOptions.DEFAULT).text());
        values.keySet().removeIf(name -> name.startsWith("node ") || DERIVED.contains(name));
        return values;
    }

    private static String label(Section section, List<String> around) {
        Map<String, String> values = section.values();
        if (section.name().equals("node")) {
            return "node " + values.getOrDefault("name", values.getOrDefault("ring0_addr", ""));
        }
        List<String> names = new ArrayList<>(Stream.concat(around.stream(), Stream.of(section.name())).toList());
        if (section.name().equals("interface")) {
            names.add(values.getOrDefault("linknumber", values.getOrDefault("ringnumber", "0")));
            values.remove("linknumber");
            values.remove("ringnumber");
        }
        return names.stream().collect(Collectors.joining(" "));
    }
}
