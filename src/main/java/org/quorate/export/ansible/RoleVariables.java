package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.cib.CibIds;
import org.quorate.export.ansible.AnsibleText.Of;
import org.quorate.export.pcs.StoredPasswords;
import org.quorate.export.pcs.command.Pairs;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ResourceSteps;
import org.quorate.export.pcs.command.RuleWords;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.finding.LeftOut;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.TicketConstraint;
import org.quorate.model.Topology;

/// The configuration as variables of the role `ha_cluster`, and the steps for what it has no variables for.
///
/// Source: README.md of linux-system-roles/ha_cluster 1.32.1; the role's own tasks were run on the result
final class RoleVariables {
    /// Ansible's `command` module replaces these with the values of environment variables, even inside quotes.
    private static final Pattern ENVIRONMENT_VARIABLE = Pattern.compile("\\$[\\w{]");
    /// The order in which the role creates resources.
    private static final List<Class<?>> CREATION_ORDER = List.of(Bundle.class, Primitive.class, Group.class, Clone.class);

    private final Topology topology;
    private final PcsPlan plan;
    private final List<Join> joins;
    private final StoredPasswords stored;
    private final Set<ElementId> beyond;

    RoleVariables(Topology topology, PcsPlan plan, List<Join> joins, StoredPasswords stored) {
        this.stored = stored;
        this.topology = topology;
        this.plan = plan;
        this.joins = joins;
        Set<ElementId> unsupported = new HashSet<>();
        topology.all(Tag.class).forEach(tag -> unsupported.add(tag.id()));
        steps().filter(this::needsTask).forEach(step -> unsupported.addAll(step.from()));
        joins.forEach(join -> unsupported.addAll(join.objects()));
        beyond = LaterObjects.withReferring(topology, unsupported);
    }

    /// Whether the role has no variable for the step, or would not pass its values to pcs unchanged.
    private boolean needsTask(Step step) {
        if (step instanceof Step.Insert || step instanceof Step.Forced) {
            return true;
        }
        List<String> words = Spelling.arguments(step).stream().map(stored::filled).toList();
        boolean levelWithId = step.from().stream().anyMatch(id -> topology.find(id, FencingLevel.class).isPresent())
                && words.getLast().startsWith("id=");
        return levelWithId || words.stream().anyMatch(word -> ENVIRONMENT_VARIABLE.matcher(word).find()
                || plan.secrets().isIn(word) && word.contains("{"));
    }

    private Stream<Step> steps() {
        return plan.parts().stream().flatMap(part -> part.steps().stream());
    }

    /// What the role leaves out: the guest nodes of virtual machines that it makes, and what it cannot say at all.
    List<Part> rest() {
        return plan.parts().stream()
                .map(part -> hasDefaultsForTask(part) ? part : part.withSteps(part.steps().stream().filter(this::isBeyond).toList()))
                .filter(part -> !part.steps().isEmpty()).toList();
    }

    /// Then all sets of that section come later, since their order counts.
    private boolean hasDefaultsForTask(Part part) {
        return part.section().endsWith("_defaults") && part.steps().stream().anyMatch(this::needsTask);
    }

    private boolean isBeyond(Step step) {
        boolean removesOperation = step instanceof Step.Say(var words, _) && words.contains("op") && words.contains("remove");
        return needsTask(step) || step.addsGuest() || removesOperation || step.from().stream().anyMatch(beyond::contains);
    }

    /// Reports it if the resources end up in another order than the design's, because the order breaks ties in placement.
    Stream<LeftOut> changedOrder() {
        List<Resource> designed = Facts.of(topology).resources().topLevel().toList();
        List<Resource> built = designed.stream().sorted(Comparator.comparingInt(this::turnOf)).toList();
        return IntStream.range(0, built.size()).filter(i -> !built.get(i).id().equals(designed.get(i).id())).limit(1)
                .mapToObj(i -> LeftOut.of(built.get(i).id(), ("The order of resources: the role creates bundles, primitives, groups and "
                        + "clones in that order, so %s is listed before %s. Where scores are equal, placement can differ.")
                        .formatted(built.get(i).name(), designed.get(i).name())));
    }

    private int turnOf(Resource resource) {
        return beyond.contains(resource.id()) ? CREATION_ORDER.size() + CibTasks.stage(joins, resource.id())
                : CREATION_ORDER.indexOf(resource.getClass());
    }

    private <E extends ClusterElement> List<Of> all(Class<E> type, java.util.function.Function<E, Map<String, Object>> value) {
        return topology.all(type).filter(element -> !beyond.contains(element.id()))
                .map(element -> new Of(element.id(), value.apply(element))).toList();
    }

    /// `name=value` as a dictionary
    private static List<Object> pairs(List<String> words) {
        return words.stream()
                .<Object>map(word -> map("name", word.substring(0, word.indexOf('=')), "value", word.substring(word.indexOf('=') + 1)))
                .toList();
    }

    private static List<Object> sets(List<NvSet> sets) {
        List<String> words = Pairs.of(sets);
        return words.isEmpty() ? List.of() : List.of(map("attrs", pairs(words)));
    }

    /// The cluster's resources and all that refers to them.
    ///
    /// @param temporary properties that replace those of the design until a later task
    Map<String, Object> configuration(Map<String, String> temporary) {
        Map<String, Object> variables = new LinkedHashMap<>();
        List<String> properties = new ArrayList<>(part("crm_config").flatMap(words -> words.stream().skip(2)).toList());
        temporary.forEach((name, value) -> {
            properties.removeIf(word -> word.startsWith(name + "="));
            properties.add(name + "=" + value);
        });
        variables.put("ha_cluster_cluster_properties", properties.isEmpty() ? List.of() : List.of(map("attrs", pairs(properties))));
        variables.put("ha_cluster_resource_defaults", map("meta_attrs", defaults(topology.cluster().resourceDefaults(), "rsc_defaults")));
        variables.put("ha_cluster_resource_operation_defaults",
                map("meta_attrs", defaults(topology.cluster().operationDefaults(), "op_defaults")));
        variables.put("ha_cluster_resource_primitives", all(Primitive.class, RoleVariables::primitive));
        variables.put("ha_cluster_resource_groups",
                all(Group.class,
                        group -> map("id", group.name(), "resource_ids", group.members(), "meta_attrs", sets(group.metaAttributes()))));
        variables.put("ha_cluster_resource_clones", all(Clone.class,
                clone -> map("resource_id", clone.child(), "id", clone.name(), "meta_attrs", sets(clone.metaAttributes()))));
        variables.put("ha_cluster_resource_bundles", all(Bundle.class, RoleVariables::bundle));
        variables.put("ha_cluster_stonith_levels", all(FencingLevel.class, RoleVariables::level));
        variables.put("ha_cluster_constraints_location", all(LocationConstraint.class, RoleVariables::location));
        variables.put("ha_cluster_constraints_colocation",
                constraints(ColocationConstraint.class, org.quorate.model.ColocationSetConstraint.class));
        variables.put("ha_cluster_constraints_order", constraints(OrderConstraint.class, org.quorate.model.OrderSetConstraint.class));
        variables.put("ha_cluster_constraints_ticket", all(TicketConstraint.class, RoleVariables::constraint));
        variables.put("ha_cluster_acls", map("acl_roles", all(AclRole.class, RoleVariables::role),
                "acl_users", all(AclTarget.class, user -> map("id", user.name(), "roles", user.roles())),
                "acl_groups", all(AclGroup.class, group -> map("id", group.name(), "roles", group.roles()))));
        variables.put("ha_cluster_alerts", all(Alert.class, RoleVariables::alert));
        return variables;
    }

    /// the words of a section's commands
    private Stream<List<String>> part(String section) {
        return plan.parts().stream().filter(part -> part.section().equals(section)).flatMap(part -> part.steps().stream())
                .filter(step -> !needsTask(step))
                .flatMap(step -> step instanceof Step.Say(var words, _) ? Stream.of(words) : Stream.empty());
    }

    private List<Object> defaults(List<NvSet> sets, String section) {
        boolean said = plan.parts().stream().filter(part -> part.section().equals(section)).noneMatch(this::hasDefaultsForTask);
        return !said ? List.of()
                : sets.stream()
                        .<Object>map(set -> map("id", set.id(), "rule", set.rule().map(rule -> String.join(" ", RuleWords.condition(rule))),
                                "score", set.score(), "attrs", pairs(Pairs.of(List.of(set))))).toList();
    }

    private static Map<String, Object> primitive(Primitive primitive) {
        List<NvSet> meta = primitive.guestNode().isPresent() ? ResourceSteps.without(primitive.metaAttributes(), ResourceSteps.GUEST)
                : primitive.metaAttributes();
        return map("id", primitive.name(), "agent", primitive.agent().toString(), "instance_attrs", sets(primitive.instanceAttributes()),
                "meta_attrs", sets(meta),
                "copy_operations_from_agent", false, "operations",
                primitive.operations().stream().<Object>map(RoleVariables::operation).toList(),
                "utilization", sets(primitive.utilization()));
    }

    private static Map<String, Object> operation(Operation operation) {
        List<String> words = new ArrayList<>(List.of("interval=" + operation.interval()));
        words.addAll(Pairs.of(operation.options()));
        words.addAll(Pairs.of(operation.attributes()));
        operation.id().ifPresent(id -> words.add("id=" + id));
        return map("action", operation.name(), "attrs", pairs(words));
    }

    private static Map<String, Object> bundle(Bundle bundle) {
        List<Object> ports = bundle.network().stream().flatMap(network -> network.ports().stream())
                .<Object>map(port -> pairs(
                        words("id", port.id(), "port", port.port(), "internal-port", port.internalPort(), "range", port.range())))
                .toList();
        List<Object> mappings = new ArrayList<>();
        bundle.storage().stream().flatMap(storage -> storage.mappings().stream())
                .forEach(mapping -> mappings.add(pairs(words("id",
                        mapping.id().orElse(CibIds.storageMapping(bundle.name(), mappings.size())),
                        "source-dir", mapping.sourceDir(), "source-dir-root", mapping.sourceDirRoot(), "target-dir", mapping.targetDir(),
                        "options", mapping.options()))));
        return map("id", bundle.name(), "resource_id", bundle.child(),
                "container", map("type", bundle.container().engine(), "options", pairs(Pairs.of(bundle.container().options()))),
                "network_options", pairs(bundle.network().map(network -> Pairs.of(network.options())).orElse(List.of())), "port_map", ports,
                "storage_map", mappings,
                "meta_attrs", sets(bundle.metaAttributes()));
    }

    private static List<String> words(Object... keysAndValues) {
        return map(keysAndValues).entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue()).toList();
    }

    private static Map<String, Object> level(FencingLevel level) {
        Map<String, Object> variables = new LinkedHashMap<>(Map.of("level", level.index()));
        switch (level.target()) {
            case FencingLevel.NodeTarget(String node) -> variables.put("target", node);
            case FencingLevel.PatternTarget(String regex) -> variables.put("target_pattern", regex);
            case FencingLevel.AttributeTarget(String attribute, String value) -> {
                variables.put("target_attribute", attribute);
                variables.put("target_value", value);
            }
        }
        variables.put("resource_ids", level.devices());
        return variables;
    }

    private static Map<String, Object> location(LocationConstraint location) {
        Map<String, Object> subject = switch (location.subject()) {
            case LocationConstraint.Named(String resource) -> map("id", resource);
            case LocationConstraint.Pattern(String regex) -> map("pattern", regex);
            case LocationConstraint.Sets _ -> throw new IllegalStateException("pcs does not support resource sets in " + location.name());
        };
        List<String> options = words("resource-discovery", location.discovery());
        return switch (location.place()) {
            case LocationConstraint.OnNode(String node, var score) -> map("resource", subject, "node", node, "id", location.name(),
                    "options", pairs(Stream.concat(Stream.of("score=" + score.text()), options.stream()).toList()));
            case LocationConstraint.ByRules(var rules) -> {
                var rule = rules.getFirst();
                rule.role().ifPresent(role -> subject.put("role", role));
                Stream<String> scores = words("id", rule.id(), "score", rule.score(), "score-attribute", rule.scoreAttribute()).stream();
                yield map("resource", subject, "rule", String.join(" ", RuleWords.condition(rule)), "id", location.name(), "options",
                        pairs(Stream.concat(scores, options.stream()).toList()));
            }
        };
    }

    private List<Of> constraints(Class<? extends Constraint> plain, Class<? extends Constraint> ofSets) {
        return all(Constraint.class, RoleVariables::constraint).stream()
                .filter(each -> topology.find(each.element()).filter(element -> plain.isInstance(element) || ofSets.isInstance(element))
                        .isPresent())
                .toList();
    }

    private static Map<String, Object> constraint(Constraint constraint) {
        List<Object> sets = constraint.resourceSets().stream()
                .<Object>map(set -> map("resource_ids", set.resources(), "options", pairs(Pairs.of(set.options())))).toList();
        return switch (constraint) {
            case ColocationConstraint both -> map("resource_follower", map("id", both.resource(), "role", both.role()), "resource_leader",
                    map("id", both.with(), "role", both.withRole()), "id", both.name(), "options",
                    pairs(words("score", both.score().map(org.quorate.model.Score::text),
                            "node-attribute", both.nodeAttribute(), "influence", both.influence())));
            case OrderConstraint order -> map("resource_first", map("id", order.first(), "action", order.firstAction()), "resource_then",
                    map("id", order.then(), "action", order.thenAction()), "id", order.name(), "options",
                    pairs(words("kind", order.kind(), "symmetrical", order.symmetrical())));
            case org.quorate.model.ColocationSetConstraint all -> map("resource_sets", sets, "id", all.name(), "options",
                    pairs(words("score", all.score().map(org.quorate.model.Score::text))));
            case org.quorate.model.OrderSetConstraint all -> map("resource_sets", sets, "id", all.name(), "options",
                    pairs(words("kind", all.kind(), "symmetrical", all.symmetrical())));
            case TicketConstraint ticket -> {
                Map<String, Object> subject = ticket.subject() instanceof TicketConstraint.Named(String resource, var role)
                        ? map("resource", map("id", resource, "role", role)) : map("resource_sets", sets);
                subject.putAll(
                        map("ticket", ticket.ticket(), "id", ticket.name(), "options", pairs(words("loss-policy", ticket.lossPolicy()))));
                yield subject;
            }
            case LocationConstraint _ -> Map.of();
        };
    }

    private static Map<String, Object> role(AclRole role) {
        return map("id", role.name(), "description", role.description(), "permissions", role.permissions().stream()
                .<Object>map(permission -> map("kind", permission.kind(), "xpath", permission.xpath(), "reference", permission.reference()))
                .toList());
    }

    /// The role's task needs a description of the alert, and an id and a description of each recipient, although all are called optional.
    private static Map<String, Object> alert(Alert alert) {
        List<Object> recipients = new ArrayList<>();
        alert.recipients().forEach(recipient -> recipients.add(map("value", recipient.value(),
                "id", recipient.id().orElseGet(() -> CibIds.recipient(alert.name(), recipients.size())), "description",
                recipient.description().orElse(""),
                "instance_attrs", sets(recipient.instanceAttributes()), "meta_attrs", sets(recipient.metaAttributes()))));
        return map("id", alert.name(), "path", alert.path(), "description", alert.description().orElse(""), "instance_attrs",
                sets(alert.instanceAttributes()), "meta_attrs",
                sets(alert.metaAttributes()), "recipients", recipients);
    }

    /// What is said of each cluster node.
    List<Of> nodes(Optional<RoleSbd> sbd) {
        boolean addressed = plan.setup().filter(setup -> !setup.addresses().isEmpty()).isPresent();
        return topology.all(ClusterNode.class).map(node -> {
            Map<String, Object> options = map("node_name", node.name(), "corosync_addresses", addressed ? node.addresses() : List.of());
            sbd.ifPresent(settings -> options.putAll(settings.nodeOptions(node)));
            if (!beyond.contains(node.id())) {
                options.putAll(map("attributes", sets(node.attributes()), "utilization", sets(node.utilization())));
            }
            return new Of(node.id(), options);
        }).filter(node -> node.value().size() > 1).toList();
    }
}
