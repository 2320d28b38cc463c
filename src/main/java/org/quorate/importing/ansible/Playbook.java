package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the variables of the role, and the other variables that templates can refer to, in playbooks, inventories and
/// variable files.
final class Playbook {

    private static final String PREFIX = "ha_cluster_";
    /// Variables that configure packages, keys, pcsd or the qnetd host, which are not part of a design.
    private static final Pattern HOST_VARIABLE =
            Pattern.compile("enable_repos\\w*|manage_(?:firewall|selinux)|cluster_present|start_on_boot"
                    + "|install_cloud_agents|\\w+_packages|zypper_patterns|hacluster_\\w*password|\\w+_key_src|pcsd_certificates"
                    + "|regenerate_keys|pcs_permission_list|qnetd|export_configuration|secure_logging|pacemaker_shell|info");
    private static final Pattern CLUSTER_COMMAND =
            Pattern.compile("(?m)(?:^|[\\s/])(?:pcs|crm|cibadmin(?! +--query)|crm_attribute|crm_resource) +[-a-z]");

    private final Usage usage;
    private final List<YamlNode> precedence;
    private final Map<String, Definition> roleVariables = new LinkedHashMap<>();
    private final Map<String, List<YamlNode.Entry>> definitions = new HashMap<>();
    private final boolean callsRole;
    /// The mappings of variables that a play gives to the role.
    private final Set<YamlNode> reachingRole = new HashSet<>();
    private final Set<String> facts = new HashSet<>();
    private final Map<List<YamlNode>, Templates> templates = new HashMap<>();

    /// @param scopes the mappings of variables around it, innermost first
    private record Definition(YamlNode.Entry entry, List<YamlNode> scopes, boolean inPlay) {
    }

    Playbook(List<YamlNode> documents, Usage usage) {
        this(documents, List.of(), usage);
    }

    /// @param precedence the mappings of variables that apply to the first node, on which the role builds the cluster; the strongest first
    Playbook(List<YamlNode> documents, List<YamlNode> precedence, Usage usage) {
        this.usage = usage;
        this.precedence = precedence;
        List<Play> callers = Play.in(documents).stream().filter(play -> play.roleCall().isPresent()).toList();
        callsRole = !callers.isEmpty();
        callers.forEach(play -> reachingRole.addAll(play.scopes(List.of())));
        precedence.forEach(this::define);
        for (YamlNode document : documents) {
            define(document);
            collect(document, "", List.of(), document.kind() == YamlNode.Kind.SEQUENCE);
        }
    }

    /// @param name without the prefix `ha_cluster_`
    Variable variable(String name) {
        Optional<Definition> definition = Optional.ofNullable(roleVariables.get(name));
        definition.ifPresent(found -> found.entry().key().use());
        return variable(PREFIX + name, definition.map(found -> found.entry().value()),
                definition.map(this::scopes).orElse(List.of()));
    }

    /// A template has the values that its variables have for the node, wherever the template is written.
    private List<YamlNode> scopes(Definition definition) {
        boolean isRanked = precedence.contains(definition.scopes().getFirst());
        return (definition.inPlay() && !isRanked ? Stream.concat(definition.scopes().stream(), precedence.stream())
                : Stream.concat(precedence.stream(), definition.scopes().stream())).toList();
    }

    /// @param name without the prefix `ha_cluster_`
    boolean defines(String name) {
        return roleVariables.containsKey(name);
    }

    /// Whether a cluster property holds only until a task after the role resets it.
    ///
    /// @param pair `name=value`
    boolean isTemporary(String pair) {
        return lookUp(HaClusterVariables.TEMPORARY_PROPERTIES, precedence).stream().flatMap(entry -> entry.value().items().stream())
                .anyMatch(name -> pair.startsWith(name.text() + "="));
    }

    boolean hasVariables() {
        return !roleVariables.isEmpty();
    }

    /// Warns about the variables that were not read.
    void warnOfUnknownVariables() {
        roleVariables.forEach((name, definition) -> {
            YamlNode key = definition.entry().key();
            if (!key.isUsed() && !HOST_VARIABLE.matcher(name).matches()) {
                usage.warn(key.line(), "%s is not imported, because ha_cluster 1.32 does not use it here.".formatted(key.text()));
            }
        });
    }

    Variable variable(String name, Optional<YamlNode> value, List<YamlNode> scopes) {
        return new Variable(name, value, templates.computeIfAbsent(scopes, _ -> new Templates(other -> lookUp(other, scopes))), usage);
    }

    /// The nearest definition wins. One elsewhere counts only if it is the only one, because precedence then does not matter.
    private Optional<YamlNode.Entry> lookUp(String name, List<YamlNode> scopes) {
        List<YamlNode.Entry> all = definitions.getOrDefault(name, List.of());
        return all.size() == 1 ? Optional.of(all.getFirst())
                : scopes.stream().filter(_ -> !facts.contains(name)).flatMap(scope -> Stream.ofNullable(scope.entries().get(name)))
                        .findFirst();
    }

    private void define(YamlNode mapping) {
        mapping.entries().forEach((name, entry) -> {
            List<YamlNode.Entry> known = definitions.computeIfAbsent(name, _ -> new ArrayList<>());
            if (known.size() < 2 && !known.contains(entry)) {
                known.add(entry);
            }
        });
    }

    /// @param key under which the node is written
    private void collect(YamlNode node, String key, List<YamlNode> outer, boolean inPlay) {
        if (removesCluster(node) && !precedence.contains(node)) {
            node.entries().values().stream().filter(entry -> entry.key().text().matches(PREFIX + "(?:cluster_name|resource_\\w+)"))
                    .forEach(entry -> usage.warn(entry.key().line(),
                            "%s is not imported, because ha_cluster_cluster_present is false.".formatted(entry.key().text())));
            return;
        }
        List<YamlNode> scopes = new ArrayList<>(outer);
        node.get("vars").ifPresent(scopes::addFirst);
        if (hasRoleVariables(node) || key.equals("vars") || key.endsWith("set_fact") || node.get("ha_cluster").isPresent()) {
            scopes.addFirst(node);
            define(node);
        }
        if (key.endsWith("set_fact")) {
            facts.addAll(node.entries().keySet());
        }
        node.entries().forEach((name, entry) -> {
            if (name.startsWith(PREFIX) && !name.equals(PREFIX + "facts") && !Inventory.isGroup(entry.value())) {
                addRoleVariable(name.substring(PREFIX.length()), new Definition(entry, scopes, inPlay));
            } else {
                collect(entry.value(), name, scopes, inPlay);
            }
        });
        node.items().forEach(item -> collect(item, key, scopes, inPlay));
        if (key.matches("(?:.*\\.)?(?:command|shell|cmd|raw)") && CLUSTER_COMMAND.matcher(node.text()).find()) {
            usage.warn(node.line(),
                    "This task runs a cluster command. Quorate reads only the role's variables, so its effect is not imported.");
        }
    }

    /// The precedence decides between two definitions. If it has neither, the later one is used.
    private void addRoleVariable(String name, Definition later) {
        if (later.inPlay() && callsRole && !reachingRole.contains(later.scopes().getFirst()) && !HOST_VARIABLE.matcher(name).matches()) {
            usage.warn(later.entry().key().line(), "%s%s is not imported, because it is set for another play, task or role. %s"
                    .formatted(PREFIX, name, "If ha_cluster uses it, move it to the vars of that role's play."));
            return;
        }
        Definition earlier = roleVariables.putIfAbsent(name, later);
        if (earlier != null) {
            boolean keepsEarlier = rank(earlier) > rank(later);
            boolean isOverride = rank(earlier) != rank(later) && Math.min(rank(earlier), rank(later)) > 0;
            roleVariables.put(name, keepsEarlier ? earlier : later);
            if (!isOverride && !HOST_VARIABLE.matcher(name).matches() && !earlier.entry().value().equals(later.entry().value())) {
                usage.warn((keepsEarlier ? later : earlier).entry().key().line(),
                        "%s%s is defined more than once. This definition is not imported.".formatted(PREFIX, name));
            }
        }
    }

    /// The higher rank overrides the lower. It is 0 if the definition is not known to apply to the first node.
    private int rank(Definition definition) {
        int rank = precedence.reversed().indexOf(definition.scopes().getFirst()) + 1;
        boolean isForWrappingRole = rank == 0 && definition.inPlay() && !callsRole;
        return isForWrappingRole ? precedence.size() + 1 : rank;
    }

    static boolean hasPlay(List<YamlNode> documents) {
        return documents.stream().flatMap(document -> document.items().stream()).anyMatch(item -> item.get("hosts").isPresent());
    }

    static boolean hasRoleVariables(YamlNode node) {
        return node.entries().keySet().stream().anyMatch(name -> name.startsWith(PREFIX));
    }

    /// Such variables are typical for the qnetd host, which is not a cluster node.
    static boolean removesCluster(YamlNode variables) {
        return variables.get(PREFIX + "cluster_present").filter(present -> present.text().equals("False")).isPresent();
    }
}
