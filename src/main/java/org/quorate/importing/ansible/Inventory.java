package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.importing.ansible.VariableFile.Owner;

/// Holds the groups and hosts of YAML inventories. A group or host can be defined in several places.
final class Inventory {

    private static final String ALL = "all";

    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Map<String, List<YamlNode.Entry>> hosts = new LinkedHashMap<>();
    private final Map<String, Set<String>> hostsByGroup = new HashMap<>();
    private final Map<String, Set<String>> descendantsByGroup = new HashMap<>();

    private final List<VariableFile> files;

    private record Group(Set<String> hosts, Set<String> children, List<YamlNode> variables) {}

    Inventory(List<YamlNode> documents, List<VariableFile> files) {
        this.files = files;
        Group all = group(ALL);
        documents.forEach(document -> document.entries().forEach((name, entry) -> {
            if (isGroup(entry.value())) {
                read(name, entry.value());
            }
        }));
        all.children().addAll(groups.keySet().stream()
                .filter(name -> groups.values().stream().noneMatch(parent -> parent.children().contains(name))).toList());
    }

    static boolean isGroup(YamlNode node) {
        return Stream.of("hosts", "children", "vars").anyMatch(key -> node.get(key).isPresent());
    }

    private void read(String name, YamlNode definition) {
        Group group = group(name);
        definition.get("vars").ifPresent(group.variables()::addFirst);
        entries(definition, "hosts").forEach((written, entry) -> {
            String host = written.replaceFirst("^([^:]+):\\d+$", "$1"); // without the SSH port
            group.hosts().add(host);
            hosts.computeIfAbsent(host, _ -> new ArrayList<>()).addFirst(entry);
        });
        entries(definition, "children").forEach((child, entry) -> {
            group.children().add(child);
            read(child, entry.value());
        });
    }

    /// Ansible also accepts a single name instead of a mapping.
    private static Map<String, YamlNode.Entry> entries(YamlNode group, String key) {
        return group.get(key)
                .map(node -> node.kind() == YamlNode.Kind.STRING ? Map.of(node.text(), new YamlNode.Entry(node, node)) : node.entries())
                .orElse(Map.of());
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, _ -> new Group(new LinkedHashSet<>(), new LinkedHashSet<>(), new ArrayList<>()));
    }

    Set<String> hosts() {
        return hosts.keySet();
    }

    /// The places where a host is listed, the last one first.
    List<YamlNode.Entry> entriesOf(String host) {
        return hosts.getOrDefault(host, List.of());
    }

    void refuseRange(String host) {
        if (host.contains("[")) {
            throw new UnreadableException(entriesOf(host).getFirst().key().line(), "Ranges of hosts are not supported. List each host.");
        }
    }

    /// The hosts of the groups with such a name, then the hosts with such a name.
    List<String> named(Predicate<String> name) {
        Stream<String> members = groups.keySet().stream().filter(name).map(this::hostsOf).flatMap(Collection::stream);
        return Stream.concat(members, hosts.keySet().stream().filter(name)).distinct().toList();
    }

    /// The hosts of each group that has such variables, or that lists a host with such variables.
    List<String> inGroupsWith(Predicate<YamlNode> variables) {
        List<String> byGroup = groups.keySet().stream()
                .filter(name -> Stream.concat(inFiles(Owner.GROUP, name), group(name).variables().stream()).anyMatch(variables))
                .flatMap(name -> hostsOf(name).stream()).toList();
        Predicate<String> hasOwn =
                host -> !byGroup.contains(host) && ownVariables(host).anyMatch(variables);
        Stream<String> byHost = groups.values().stream().map(Group::hosts).filter(listed -> listed.stream().anyMatch(hasOwn))
                .flatMap(Set::stream);
        return Stream.concat(byGroup.stream(), byHost).distinct().toList();
    }

    /// The mappings of variables that apply to a host, by precedence: its own, then groups by depth, priority and name.
    /// Any file in `group_vars` overrides the group variables in the inventory. Source: Ansible, "Understanding variable precedence"
    List<YamlNode> variablesOf(String host) {
        List<String> own = groups.keySet().stream().filter(name -> hostsOf(name).contains(host)).toList();
        Map<String, Integer> depths = depths(own);
        Comparator<String> byDepth = Comparator.comparingInt(name -> depths.getOrDefault(name, 0));
        List<String> sorted = own.stream()
                .sorted(byDepth.thenComparingInt(this::priority).thenComparing(Comparator.naturalOrder()).reversed()).toList();
        return Stream.of(ownVariables(host), inGroupFiles(sorted), sorted.stream().flatMap(name -> group(name).variables().stream()))
                .flatMap(each -> each).toList();
    }

    /// The depth of a group is its longest path from `all`. Ansible refuses a loop of groups; here, their number limits the path.
    private Map<String, Integer> depths(List<String> names) {
        Map<String, Integer> depths = new HashMap<>();
        List<String> level = List.of(ALL);
        for (int depth = 0; depth <= names.size() && !level.isEmpty(); depth++) {
            for (String name : level) {
                depths.put(name, depth);
            }
            level = level.stream().flatMap(name -> group(name).children().stream())
                    .filter(child -> !child.equals(ALL) && names.contains(child)).distinct().toList();
        }
        return depths;
    }

    /// Ansible reads the priority only from the inventory itself, not from `group_vars`.
    private int priority(String name) {
        return group(name).variables().stream().flatMap(variables -> variables.get("ansible_group_priority").stream()).map(YamlNode::text)
                .filter(text -> text.matches("[-+]?\\d{1,9}")).findFirst().map(Integer::parseInt).orElse(1);
    }

    /// The variables in `group_vars` that apply to the members of some groups, by precedence.
    ///
    /// @param names the group that overrides the others comes first
    Stream<YamlNode> inGroupFiles(List<String> names) {
        List<YamlNode> found = new ArrayList<>();
        for (boolean isBesidePlaybook : List.of(true, false)) {
            for (String name : names) {
                files.stream()
                        .filter(file -> !name.equals(ALL) && file.isOf(Owner.GROUP, name) && file.isBesidePlaybook() == isBesidePlaybook)
                        .forEach(file -> found.add(file.variables()));
            }
        }
        return Stream.concat(found.stream(), inFiles(Owner.GROUP, ALL));
    }

    private Stream<YamlNode> ownVariables(String host) {
        return Stream.concat(inFiles(Owner.HOST, host), entriesOf(host).stream().map(YamlNode.Entry::value));
    }

    private Stream<YamlNode> inFiles(Owner owner, String name) {
        return files.stream().filter(file -> file.isOf(owner, name)).map(VariableFile::variables);
    }

    private Set<String> hostsOf(String name) {
        return hostsByGroup.computeIfAbsent(name,
                _ -> new LinkedHashSet<>(descendants(name).stream().flatMap(each -> group(each).hosts().stream()).toList()));
    }

    /// Starts with the group itself and continues level by level, which is Ansible's order.
    private Set<String> descendants(String name) {
        return descendantsByGroup.computeIfAbsent(name, _ -> {
            Set<String> found = new LinkedHashSet<>();
            List<String> level = List.of(name);
            while (found.addAll(level)) {
                level = level.stream().flatMap(each -> group(each).children().stream()).distinct().toList();
            }
            return found;
        });
    }
}
