package org.quorate.blueprint;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.FailoverPairs;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Similar;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.text.Count;
import org.quorate.text.NameRanges;

/// The design to which a workload is added. Supplies the defaults for nodes, subnet and distribution.
public record ExistingCluster(Design design, Facts facts) {

    public static ExistingCluster of(Design design) {
        return new ExistingCluster(design, Facts.of(design.topology()));
    }

    /// Fills each list of nodes that was not entered with free nodes of its kind.
    Map<String, String> completed(Combination combination, Map<String, String> entered) {
        Map<String, String> values = new HashMap<>(entered);
        Map<String, String> defaults = combination.values(Map.of(), Optional.empty());
        List<Parameter> lists = nodeLists(combination);
        Set<String> taken = new HashSet<>();
        lists.forEach(list -> taken.addAll(names(entered, list)));
        FailoverPairs pairs = new FailoverPairs(facts);
        for (Parameter list : lists) {
            if (!entered.containsKey(list.name())) {
                List<String> free = facts.nodes().of(kind(list)).map(Node::name).filter(name -> !taken.contains(name)).toList();
                List<String> chosen = proposal(list, free, names(defaults, list), pairs);
                taken.addAll(chosen);
                values.put(list.name(), String.join(", ", chosen));
            } else if (list.pairs() && NameRanges.occurIn(entered.getOrDefault(list.name(), ""))) {
                // A range does not say which nodes belong together, but a list of names does.
                List<String> names = names(entered, list);
                List<String> adjacent = pairs.adjacent(names);
                values.put(list.name(), String.join(", ", adjacent.size() == names.size() ? adjacent : names));
            }
        }
        boolean optIn = design.topology().cluster().property("symmetric-cluster").filter(value -> !CibBoolean.isTrue(value)).isPresent();
        values.put("confine", Boolean.toString(optIn || taken.size() < facts.nodes().all().size()));
        values.putIfAbsent(Distributions.PARAMETER, Distributions.of(design));
        Optional.of(design.topology().cluster().name()).filter(Parameter::isName).ifPresent(name -> values.put("name", name));
        subnet().ifPresent(subnet -> values.putIfAbsent("subnet", subnet));
        return values;
    }

    /// A list of pairs takes all free nodes. A list for one pair prefers nodes that are named like its examples, such as `mds01`.
    private static List<String> proposal(Parameter list, List<String> free, List<String> examples, FailoverPairs pairs) {
        List<String> ordered = free;
        if (list.pairs()) {
            ordered = pairs.adjacent(free);
        } else if (list.most() == 2 && !examples.isEmpty()) {
            String stem = examples.getFirst().replaceFirst("\\d+$", "");
            List<String> alike = free.stream().filter(name -> list.type() == Parameter.Type.REMOTES && name.contains(stem)).toList();
            ordered = pairs.adjacent(alike.size() >= 2 ? alike : free);
        }
        int count = list.pairs() ? ordered.size() - ordered.size() % 2 : Math.min(ordered.size(), examples.size());
        return ordered.subList(0, count);
    }

    void requireNodes(Combination combination, Map<String, String> values) {
        List<String> all = facts.nodes().all().stream().map(Node::name).toList();
        for (Parameter list : nodeLists(combination)) {
            String text = values.getOrDefault(list.name(), "");
            List<String> names = list.expanded(text);
            list.require(names.equals(NameRanges.list(text, all::contains)), text, "nodes whose own names do not look like ranges");
            names.stream().filter(name -> !all.contains(name)).findFirst().ifPresent(name -> {
                throw new BlueprintException(list.name(), "Node %s does not exist in the design. Enter existing nodes for %s (%s).%s"
                        .formatted(name, list.label(), list.name(), Similar.hint(name, all)));
            });
            if (names.size() < list.least() && !list.optional()) {
                throw new BlueprintException(list.name(),
                        "%s (%s) needs at least %s, but has %d. Enter more nodes, or add them to the design first."
                                .formatted(list.label(), list.name(), Count.of(list.least(), kind(list).term()), names.size()));
            }
        }
    }

    private Optional<String> subnet() {
        Stream<Network> links = design.topology().cluster().corosync().links().stream()
                .flatMap(link -> design.topology().find(link.network(), Network.class).stream());
        return Stream.concat(links.flatMap(network -> network.subnet().stream()),
                design.topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream())
                        .map(address -> address.replaceFirst("\\d+$", "0/24")))
                .filter(text -> Subnet.parseV4(text).isPresent()).findFirst();
    }

    private static List<Parameter> nodeLists(Combination combination) {
        return combination.parameters(true).stream()
                .filter(each -> each.type() == Parameter.Type.NODES || each.type() == Parameter.Type.REMOTES).toList();
    }

    private static Node.Kind kind(Parameter list) {
        return list.type() == Parameter.Type.REMOTES ? Node.Kind.REMOTE : Node.Kind.CLUSTER;
    }

    private static List<String> names(Map<String, String> values, Parameter list) {
        return Parameter.split(values.getOrDefault(list.name(), ""));
    }
}
