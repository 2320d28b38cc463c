package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.model.ClusterPart;
import org.quorate.text.Names;

/// Finds the hosts on which the role runs. Each is a cluster node, whether or not it has variables.
final class ClusterHosts {

    private static final String SETTINGS = "ha_cluster";
    private static final Set<ClusterPart> AFFECTED = Set.of(ClusterPart.NODES);

    private final Playbook playbook;
    private final Usage usage;
    private final Inventory inventory;
    private final List<VariableFile> files;
    private final List<YamlNode> plays;
    private final Map<String, Variable> hosts = new LinkedHashMap<>();
    private final Map<String, List<YamlNode>> scopesOfHosts = new LinkedHashMap<>();

    ClusterHosts(List<YamlNode> documents, List<VariableFile> files, Playbook playbook, Usage usage) {
        this.playbook = playbook;
        this.usage = usage;
        this.files = files;
        inventory = new Inventory(documents, files);
        List<YamlNode> withRole = playsWith(documents, Play::namesRole);
        plays = withRole.isEmpty() ? playsWith(documents, Playbook::hasRoleVariables) : withRole;
        if (!inventory.hosts().isEmpty()) {
            usage.attempt(AFFECTED, this::readInventory);
        }
        for (YamlNode document : documents) {
            // A file of host variables does not contain the name of its host.
            document.get(SETTINGS).filter(settings -> !Inventory.isGroup(settings))
                    .ifPresent(settings -> hosts.put("line " + settings.line(), variable(SETTINGS, List.of(document))));
        }
    }

    /// Returns each host with its variable `ha_cluster`.
    Map<String, Variable> settings() {
        return hosts;
    }

    /// Returns the mappings of variables that apply to each node, by precedence. Without an inventory, a play is taken to name groups.
    List<List<YamlNode>> scopes() {
        if (!inventory.hosts().isEmpty()) {
            return List.copyOf(scopesOfHosts.values());
        }
        List<YamlNode> scopes = new ArrayList<>(plays.isEmpty() ? List.of() : new Play(plays.getLast()).scopes(files));
        List<String> groups = new ArrayList<>();
        if (!files.isEmpty()) {
            plays.forEach(play -> pattern(play).ifPresent(pattern -> groups.addAll(pattern.terms())));
        }
        inventory.inGroupFiles(groups.stream().distinct().sorted().toList().reversed()).forEach(scopes::add);
        return List.of(scopes);
    }

    /// Without an inventory, a name in a play can be a host or a group. Names that are listed beside a known node are taken for hosts.
    Map<String, Variable> listedBeside(Set<String> nodes) {
        Map<String, Variable> listed = new LinkedHashMap<>();
        if (!inventory.hosts().isEmpty()) {
            return listed;
        }
        for (YamlNode play : plays) {
            YamlNode written = play.get("hosts").orElseThrow();
            List<String> texts = Stream.concat(Stream.of(written), written.items().stream()).map(YamlNode::text).toList();
            List<String> names = HostPattern.of(texts, written.line()).terms();
            if (names.stream().anyMatch(nodes::contains) && names.stream().allMatch(name -> name.matches("[\\w.-]+"))) {
                names.stream().filter(name -> !nodes.contains(name)).forEach(name -> {
                    usage.warn(written.line(), "%s is imported as a node. If it is a group, add the inventory.".formatted(name));
                    listed.put(name, variable(SETTINGS, play.get("vars").stream().toList()));
                });
            }
        }
        return listed;
    }

    private void readInventory() {
        for (YamlNode play : plays) {
            pattern(play).ifPresent(pattern -> {
                pattern.unmatchedIn(inventory).forEach(term -> usage.warn(pattern.line(),
                        "%s matches no host or group of the inventory. Check the imported nodes.".formatted(term)));
                pattern.hostsIn(inventory).forEach(host -> add(host, new Play(play).scopes(files)));
            });
        }
        if (hosts.isEmpty()) {
            inferFromVariables();
        }
    }

    private void inferFromVariables() {
        inventory.inGroupsWith(ClusterHosts::configuresCluster).forEach(host -> add(host, List.of()));
        List<String> others = inventory.hosts().stream().filter(host -> !hosts.containsKey(host))
                .filter(host -> inventory.variablesOf(host).stream().noneMatch(Playbook::removesCluster)).toList();
        if (!others.isEmpty()) {
            usage.warn(inventory.entriesOf(others.getFirst()).getFirst().key().line(),
                    "Hosts in groups without ha_cluster variables are not imported: %s. If they are nodes, add a play that selects them."
                            .formatted(Names.listed(others, 5)));
        }
    }

    private Optional<HostPattern> pattern(YamlNode play) {
        YamlNode written = play.get("hosts").orElseThrow();
        Variable value = playbook.variable("hosts", Optional.of(written), play.get("vars").stream().toList());
        try {
            return Optional.of(HostPattern.of(written.isCollection() ? value.texts() : List.of(value.text()), written.line()));
        } catch (UnreadableException unknown) {
            usage.warn(written.line(), "The hosts of this play are unknown. Check the imported nodes, or name the groups or hosts.");
            return Optional.empty();
        }
    }

    private void add(String host, List<YamlNode> playVariables) {
        inventory.refuseRange(host);
        List<YamlNode> scopes = new ArrayList<>(inventory.variablesOf(host));
        scopes.addAll(0, playVariables);
        if (variable("ha_cluster_cluster_present", scopes).isTrue(true)) {
            inventory.entriesOf(host).forEach(entry -> entry.key().use());
            hosts.put(host, variable(SETTINGS, scopes));
            scopesOfHosts.put(host, scopes);
        }
    }

    private Variable variable(String name, List<YamlNode> scopes) {
        Optional<YamlNode.Entry> entry = scopes.stream().flatMap(scope -> Stream.ofNullable(scope.entries().get(name))).findFirst();
        entry.ifPresent(found -> found.key().use());
        return playbook.variable(name, entry.map(YamlNode.Entry::value), scopes);
    }

    private static List<YamlNode> playsWith(List<YamlNode> documents, Predicate<YamlNode> part) {
        return documents.stream().flatMap(document -> document.items().stream())
                .filter(play -> play.get("hosts").isPresent() && contains(play, part)).toList();
    }

    /// Ignores plays and tasks that remove the cluster, as those for the qnetd host do.
    private static boolean contains(YamlNode node, Predicate<YamlNode> part) {
        if (Playbook.removesCluster(node) || node.get("vars").filter(Playbook::removesCluster).isPresent()) {
            return false;
        }
        Stream<YamlNode> values = node.entries().values().stream().filter(entry -> !entry.key().text().matches("hosts|tags"))
                .map(YamlNode.Entry::value);
        return part.test(node) || Stream.concat(values, node.items().stream()).anyMatch(child -> contains(child, part));
    }

    private static boolean configuresCluster(YamlNode variables) {
        return (variables.get(SETTINGS).isPresent() || Playbook.hasRoleVariables(variables)) && !Playbook.removesCluster(variables);
    }
}
