package org.quorate.importing.ansible;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.pcs.command.PcsInterpreter;
import org.quorate.importing.pcs.command.Refusal;
import org.quorate.model.ClusterPart;

/// Builds the CIB with the pcs commands that the role runs for its variables, in the role's order.
///
/// Source: linux-system-roles/ha_cluster 1.32.1 tasks/shell_pcs
final class RoleTasks {

    private static final String STONITH = "stonith:";

    private final PcsInterpreter pcs = PcsInterpreter.forWholeCib();
    private final Playbook playbook;
    private final Usage usage;
    private final boolean hasPlay;
    private final Map<String, String> bundleOfPrimitive = new HashMap<>();

    RoleTasks(Playbook playbook, Usage usage, boolean hasPlay) {
        this.hasPlay = hasPlay;
        this.playbook = playbook;
        this.usage = usage;
    }

    void run(Members members, CibDraft draft) {
        usage.attempt(Set.of(ClusterPart.PROPERTIES), () -> playbook.variable("cluster_properties").items().stream().limit(1)
                .forEach(set -> set.attributes("property").stream().filter(pair -> !playbook.isTemporary(pair))
                        .forEach(pair -> run(set, Words.of("property set").add(pair)))));
        members.names().forEach(node -> usage.attempt(Set.of(ClusterPart.NODE_ATTRIBUTES), () -> node(members, node)));
        each(() -> playbook.variable("resource_defaults").get("meta_attrs"), set -> defaults("resource", set),
                ClusterPart.RESOURCE_DEFAULTS);
        each(() -> playbook.variable("resource_operation_defaults").get("meta_attrs"), set -> defaults("resource op", set),
                ClusterPart.OPERATION_DEFAULTS);
        each("resource_bundles", this::bundle, ClusterPart.RESOURCES);
        each("resource_primitives", this::primitive, ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES, ClusterPart.OPERATIONS);
        each("resource_groups", this::group, ClusterPart.RESOURCES);
        each("resource_clones", this::cloneOf, ClusterPart.RESOURCES);
        each("stonith_levels", level -> run(level, ConstraintWords.level(level)), ClusterPart.FENCING_LEVELS);
        for (String kind : List.of("location", "colocation", "order", "ticket")) {
            each("constraints_" + kind, constraint -> run(constraint, ConstraintWords.of(kind, constraint)), ClusterPart.CONSTRAINTS);
        }
        each(() -> playbook.variable("acls").get("acl_roles"), this::aclRole, ClusterPart.RIGHTS);
        for (String kind : List.of("user", "group")) {
            each(() -> playbook.variable("acls").get("acl_%ss".formatted(kind)), subject -> run(subject,
                    Words.of("acl %s create".formatted(kind)).add(subject.required("id").text()).add(subject.get("roles").texts())),
                    ClusterPart.RIGHTS);
        }
        each("alerts", this::alert, ClusterPart.ALERTS);
        pcs.writeTo(draft);
    }

    private void each(String variable, Consumer<Variable> task, ClusterPart... affected) {
        each(() -> playbook.variable(variable), task, affected);
    }

    private void each(Supplier<Variable> list, Consumer<Variable> task, ClusterPart... affected) {
        usage.attempt(Set.of(affected),
                () -> list.get().items().forEach(item -> usage.attempt(Set.of(affected), item, () -> task.accept(item))));
    }

    /// The role forces no command. Variables without a play may be the export of a cluster, whose objects exist.
    private void run(Variable source, Words command) {
        try {
            pcs.apply(source.line(), (hasPlay ? command : command.flag("--force")).flag("-fcib.xml").arguments());
        } catch (Refusal refusal) {
            throw source.refused(refusal);
        }
    }

    private void node(Members members, String name) {
        Variable attributes = members.setting(name, "attributes");
        Variable utilization = members.setting(name, "utilization");
        run(attributes, Words.of("cluster node add").add(name));
        run(attributes, Words.of("node attribute").add(name).add(attributes.firstSet(name)));
        run(utilization, Words.of("node utilization").add(name).add(utilization.firstSet(name)));
    }

    private void defaults(String command, Variable set) {
        run(set, Words.of(command + " defaults set create").option("id", set.get("id")).option("score", set.get("score"))
                .section("meta", set.attributes("defaults")).section("rule", Words.of().addIfSet(set.get("rule")).list()));
    }

    private void bundle(Variable bundle) {
        String id = bundle.required("id").text();
        Variable container = bundle.required("container");
        Map<String, String> network = bundle.get("network_options").options();
        if (network.remove("add-host") != null) {
            usage.warn(bundle.get("network_options").line(), "The role ignores the network option add-host, so it is not imported.");
        }
        Words command = Words.of("resource bundle create").add(id).add("container").add(container.required("type").text())
                .add(Words.pairs(container.get("options").options())).section("network", Words.pairs(network));
        bundle.get("port_map").items().forEach(map -> command.section("port-map", Words.pairs(map.options())));
        bundle.get("storage_map").items().forEach(map -> command.section("storage-map", Words.pairs(map.options())));
        String member = bundle.get("resource_id").text();
        run(bundle, command.section("meta", bundle.get("meta_attrs").firstSet(id)));
        bundleOfPrimitive.put(member, id);
        if (!member.isEmpty()
                && playbook.variable("resource_primitives").items().stream()
                        .noneMatch(primitive -> primitive.get("id").text().equals(member))) {
            throw bundle.get("resource_id").error("The resource %s of the bundle %s does not exist. Add it.".formatted(member, id));
        }
    }

    private void primitive(Variable primitive) {
        String id = primitive.required("id").text();
        String agent = primitive.required("agent").text();
        Words command = Words.of(agent.startsWith(STONITH) ? "stonith create" : "resource create").add(id).add(agent)
                .add(primitive.get("instance_attrs").firstSet(id)).section("meta", primitive.get("meta_attrs").firstSet(id));
        for (Variable operation : primitive.get("operations").items()) {
            command.add("op").add(operation.required("action").text()).add(Words.pairs(operation.get("attrs").options()));
        }
        command.section("bundle", Stream.ofNullable(bundleOfPrimitive.get(id)).toList());
        List<String> utilization = primitive.get("utilization").firstSet(id);
        run(primitive, primitive.get("copy_operations_from_agent").isTrue(true) ? command : command.flag("--no-default-ops"));
        run(primitive, Words.of("resource utilization").add(id).add(utilization));
    }

    private void group(Variable group) {
        String id = group.required("id").text();
        List<String> meta = group.get("meta_attrs").firstSet(id);
        run(group, Words.of("resource group add").add(id).add(group.required("resource_ids").texts()));
        if (!meta.isEmpty()) {
            run(group, Words.of("resource meta").add(id).add(meta));
        }
    }

    private void cloneOf(Variable clone) {
        String member = clone.required("resource_id").text();
        run(clone, Words.of(clone.get("promotable").isTrue(false) ? "resource promotable" : "resource clone").add(member)
                .addIfSet(clone.get("id")).add(clone.get("meta_attrs").firstSet(member)));
    }

    private void aclRole(Variable role) {
        Words command = Words.of("acl role create").add(role.required("id").text()).option("description", role.get("description"));
        for (Variable permission : role.get("permissions").items()) {
            command.add(permission.required("kind").text()).section("xpath", Words.of().addIfSet(permission.get("xpath")).list())
                    .section("id", Words.of().addIfSet(permission.get("reference")).list());
        }
        run(role, command);
    }

    private void alert(Variable alert) {
        String id = alert.required("id").text();
        run(alert, described(Words.of("alert create").option("path", alert.required("path")), alert, id));
        for (Variable recipient : alert.get("recipients").items()) {
            run(recipient, described(Words.of("alert recipient add").add(id)
                    .add("value=" + recipient.required("value").textOrSecret(id + "-recipient")), recipient, id));
        }
    }

    private static Words described(Words command, Variable object, String owner) {
        return command.option("id", object.get("id")).option("description", object.get("description"))
                .section("options", object.get("instance_attrs").firstSet(owner)).section("meta", object.get("meta_attrs").firstSet(owner));
    }
}
