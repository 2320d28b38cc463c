package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.Node;
import org.quorate.cib.XmlElement;

/// Writes a state as the `<status>` that a cluster in it would have, so that `crm_simulate` can start from it.
///
/// A running resource has one entry in the history of its node, a recurring monitor that succeeded: that needs no digest of the
/// resource's parameters, without which the scheduler would restart it.
///
/// Source: lib/pengine/unpack.c reads it
public final class StatusWriting {

    private static final String TRANSITION = "1:1:%d:00000000-0000-4000-8000-000000000000";
    private static final List<String> AGENT = List.of("class", "provider", "type");
    /// older than any that a scheduler refuses
    private static final String FEATURE_SET = "3.15.0";
    private static final int NOT_RUNNING = 7;

    private final ClusterState state;
    private final SchedulingProblem problem;
    private final List<Item> probed;
    /// The resources inside bundles that can run nowhere, by the nodes of their replicas.
    private final Map<Integer, Item> failedInBundles = new HashMap<>();
    /// The entries of the running and the locked resources, by node.
    private final Map<Integer, List<XmlElement>> histories = new HashMap<>();

    private StatusWriting(ClusterState state, List<Item> probed) {
        this.state = state;
        this.probed = probed;
        problem = state.problem();
        for (Item.Replica replica : problem.items.stream().flatMap(item -> item.replicas.stream()).toList()) {
            Item child = replica.child();
            if (child != null && state.activity(child).marks().contains(Activity.Mark.NOWHERE)) {
                failedInBundles.put(replica.node(), child);
            }
        }
        for (Item item : problem.items) {
            Activity activity = state.activity(item);
            if (item.isPrimitive()) {
                activity.nodes().stream().distinct().forEach(node -> history(node).add(resource(item, activity)));
            }
            activity.lock().ifPresent(lock -> history(lock.node()).add(locked(item, lock)));
        }
    }

    private List<XmlElement> history(int node) {
        return histories.computeIfAbsent(node, _ -> new ArrayList<>());
    }

    /// The CIB of the state's problem, with its status.
    public static XmlElement cib(ClusterState state) {
        return cib(state, List.of());
    }

    /// The same with the results of all probes. They decide whether a resource with `requires=quorum` waits for fencing.
    public static XmlElement withProbes(ClusterState state) {
        return cib(state, StartProbes.candidates(state.problem().in(state)));
    }

    private static XmlElement cib(ClusterState state, List<Item> probed) {
        StatusWriting writing = new StatusWriting(state, probed);
        XmlElement root = state.problem().cib();
        Map<String, String> attributes = new LinkedHashMap<>(root.attributes());
        attributes.putIfAbsent("validate-with", "pacemaker-3.7");
        attributes.put("crm_feature_set", FEATURE_SET);
        attributes.put("have-quorum", state.hasQuorum() ? "1" : "0");
        attributes.put("no-quorum-panic", "1");
        List.of("admin_epoch", "epoch", "num_updates").forEach(name -> attributes.putIfAbsent(name, "0"));
        List<XmlElement> children = new ArrayList<>(root.children().stream().filter(child -> child.name().equals("configuration"))
                .map(StatusWriting::withoutInheritedAgents).toList());
        children.add(writing.status());
        return new XmlElement("cib", attributes, children);
    }

    /// The scheduler's primitives have the agents of their templates, which the schema forbids.
    private static XmlElement withoutInheritedAgents(XmlElement element) {
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        if (element.name().equals("primitive") && attributes.containsKey("template")) {
            attributes.keySet().removeAll(AGENT);
        }
        return new XmlElement(element.name(), attributes, element.children().stream().map(StatusWriting::withoutInheritedAgents).toList());
    }

    private XmlElement status() {
        List<XmlElement> children = new ArrayList<>();
        for (SchedulerNode node : problem.nodes) {
            NodeState now = state.node(node.index());
            if (node.isRemote() ? state.hasRun() && hasEntry(node, now) : !now.unseen() && node.usable()) {
                children.add(node(node, now));
            }
        }
        List<XmlElement> tickets = new ArrayList<>();
        problem.tickets.stream().map(TicketUse::ticket).distinct().forEach(ticket -> tickets.add(element("ticket_state", "id", ticket,
                "granted", String.valueOf(state.isGranted(ticket)), "standby", String.valueOf(state.isStandby(ticket)))));
        if (!tickets.isEmpty()) {
            children.add(new XmlElement("tickets", Map.of(), tickets));
        }
        return new XmlElement("status", Map.of(), children);
    }

    /// Startup fencing leaves an entry for a remote node that was never connected.
    private boolean hasEntry(SchedulerNode node, NodeState now) {
        return isConnected(node) || (now.known() && (!node.listed() || now.standby()))
                || (!probed.isEmpty() && node.kind() == Node.Kind.REMOTE);
    }

    private boolean isConnected(SchedulerNode node) {
        Item connection = problem.connections[node.index()];
        return connection != null && !state.activity(connection).nodes().isEmpty();
    }

    private XmlElement node(SchedulerNode node, NodeState now) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", node.id());
        attributes.put("uname", node.name());
        if (node.isRemote()) {
            attributes.put("remote_node", "true");
            attributes.put("in_ccm", String.valueOf(isConnected(node)));
        } else {
            attributes.put("in_ccm", String.valueOf(now.online()));
            attributes.put("crmd", now.online() ? "online" : "offline");
            attributes.put("join", now.pending() ? "pending" : now.online() ? "member" : "down");
            attributes.put("expected", now.online() || now.unclean() ? "member" : "down");
        }
        List<XmlElement> children = new ArrayList<>();
        Map<String, String> values = new TreeMap<>(now.attributes());
        say(values, node, "standby", now.standby() && !now.pending());
        say(values, node, "maintenance", now.maintenance());
        if (now.shutdown()) {
            values.put("shutdown", "1");
        }
        if (problem.options.unfencing() && problem.items.stream().anyMatch(item -> state.activity(item).nodes().contains(node.index()))) {
            values.putIfAbsent("#node-unfenced", "1");
        }
        // Pacemaker ignores a ban on the resource inside a bundle, but not its fail count.
        Item failed = failedInBundles.get(node.index());
        if (failed != null) {
            values.put("fail-count-%s#start_0".formatted(failed.base), "INFINITY");
        }
        if (!values.isEmpty()) {
            children.add(transientOnes(node, values));
        }
        children.add(new XmlElement("lrm", Map.of("id", node.id()), List.of(new XmlElement("lrm_resources", Map.of(), resources(node)))));
        return new XmlElement("node_state", attributes, children);
    }

    /// what is as the permanent attribute says needs no other
    private static void say(Map<String, String> values, SchedulerNode node, String attribute, boolean on) {
        if (on != org.quorate.model.CibBoolean.isTrue(node.attributes().getOrDefault(attribute, "false"))) {
            values.put(attribute, on ? "on" : "off");
        }
    }

    private static XmlElement transientOnes(SchedulerNode node, Map<String, String> values) {
        List<XmlElement> pairs = new ArrayList<>();
        values.forEach((name, value) -> pairs.add(element("nvpair", "id", "status-%d-%d".formatted(node.index(), pairs.size()), "name", name, "value", value)));
        XmlElement set = new XmlElement("instance_attributes", Map.of("id", "status-" + node.index()), pairs);
        return new XmlElement("transient_attributes", Map.of("id", node.id()), List.of(set));
    }

    private List<XmlElement> resources(SchedulerNode node) {
        List<XmlElement> resources = new ArrayList<>(history(node.index()));
        Set<String> recorded = resources.stream().flatMap(each -> each.attribute("id").stream()).collect(Collectors.toSet());
        if (node.isRemote() ? isConnected(node) : !state.node(node.index()).isOff()) {
            probed.stream().filter(item -> StartProbes.isProbed(item, node)).map(StatusWriting::agent)
                    .filter(agent -> recorded.add(agent.get("id")))
                    .forEach(agent -> resources.add(new XmlElement("lrm_resource", agent,
                            List.of(operation(agent.get("id"), "monitor", 0, 1, NOT_RUNNING, NOT_RUNNING)))));
        }
        return resources;
    }

    private static XmlElement locked(Item item, ShutdownLock lock) {
        Map<String, String> attributes = agent(item);
        attributes.put("shutdown-lock", String.valueOf(lock.since()));
        return new XmlElement("lrm_resource", attributes, List.of());
    }

    private static Map<String, String> agent(Item item) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", item.isInAnonymousClone() ? item.base : item.id);
        AGENT.forEach(name -> item.xml.attribute(name).ifPresent(value -> attributes.put(name, value)));
        return attributes;
    }

    private static XmlElement resource(Item item, Activity activity) {
        Map<String, String> attributes = agent(item);
        String id = attributes.get("id");
        if (item.container != null) {
            attributes.put("container", item.container.id);
        }
        int expected = activity.role() == Role.PROMOTED ? 8 : 0;
        boolean failed = activity.marks().contains(Activity.Mark.FAILED);
        int result = !failed ? expected : expected == 8 ? 9 : 1;
        List<XmlElement> history = new ArrayList<>(List.of(operation(id, "monitor", 10_000, 1, expected, result)));
        if (activity.marks().contains(Activity.Mark.BLOCKED)) {
            history.add(operation(id, "stop", 0, 2, 0, 1));
        }
        return new XmlElement("lrm_resource", attributes, history);
    }

    private static XmlElement operation(String resource, String task, int interval, int call, int expected, int result) {
        String key = TRANSITION.formatted(expected);
        String name = "%s_%s_%d".formatted(resource, task, interval);
        Map<String, String> operation = new TreeMap<>(Map.of("id", name, "operation_key", name, "operation", task, "interval", String.valueOf(interval),
                "call-id", String.valueOf(call), "rc-code", String.valueOf(result), "op-status", "0", "transition-key", key));
        operation.put("transition-magic", "0:" + result + ";" + key);
        operation.put("crm_feature_set", FEATURE_SET);
        return new XmlElement("lrm_rsc_op", operation, List.of());
    }

    private static XmlElement element(String name, String... attributes) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < attributes.length; i += 2) {
            map.put(attributes[i], attributes[i + 1]);
        }
        return new XmlElement(name, map, List.of());
    }

    /// Adds constraints for instances that can run nowhere, which a status cannot express. Other instances of their clones keep their nodes.
    public static XmlElement banning(XmlElement cib, ClusterState state, Set<String> instances) {
        SchedulingProblem problem = state.problem();
        Predicate<Item> isBanned = item -> instances.contains(item.id) || state.activity(item).marks().contains(Activity.Mark.NOWHERE);
        List<XmlElement> bans = new ArrayList<>();
        for (String resource : problem.items.stream().filter(isBanned).map(item -> item.base).distinct().toList()) {
            List<List<Integer>> kept = problem.items.stream().filter(item -> item.base.equals(resource) && !item.orphan)
                    .filter(isBanned.negate()).map(item -> state.activity(item).nodes()).toList();
            String target = banTarget(problem, resource);
            if (!kept.contains(List.of())) {
                problem.nodes.stream().filter(node -> kept.stream().noneMatch(nodes -> nodes.contains(node.index()))).forEach(node -> bans
                        .add(element("rsc_location", "id", "nowhere-" + bans.size(), "rsc", target, "node", node.name(), "score", "-INFINITY")));
            }
        }
        new TreeMap<>(state.limits().refused()).forEach((resource, nodes) -> nodes.stream().sorted().forEach(node -> bans.add(element(
                "rsc_location", "id", "nowhere-" + bans.size(), "rsc", banTarget(problem, resource), "node", node, "score", "-INFINITY"))));
        return with(withoutMigration(cib, state.limits().restarted()), "configuration", configuration -> with(configuration, "constraints", constraints -> {
            List<XmlElement> all = new ArrayList<>(constraints.children());
            all.addAll(bans);
            return new XmlElement("constraints", constraints.attributes(), all);
        }));
    }

    private static XmlElement with(XmlElement parent, String child, java.util.function.UnaryOperator<XmlElement> change) {
        return new XmlElement(parent.name(), parent.attributes(), parent.children().stream().map(each -> each.name().equals(child) ? change.apply(each) : each).toList());
    }

    /// A constraint on a cloned primitive reaches its clone only while an instance is active.
    private static String banTarget(SchedulingProblem problem, String primitive) {
        Item first = problem.item(problem.instances(primitive).getFirst()).orElseThrow();
        return first.top().variant == Variant.CLONE && !first.isBundled() ? first.top().id : primitive;
    }

    private static XmlElement withoutMigration(XmlElement parent, Set<String> primitives) {
        if (primitives.isEmpty()) {
            return parent;
        }
        List<XmlElement> children = new ArrayList<>(parent.children());
        children.replaceAll(child -> withoutMigration(child, primitives));
        parent.attribute("id").filter(id -> parent.name().equals("primitive") && primitives.contains(id))
                .ifPresent(id -> children.addFirst(new XmlElement("meta_attributes", Map.of("id", id + "-no-path", "score", "INFINITY"),
                        List.of(element("nvpair", "id", id + "-no-path-migrate", "name", "allow-migrate", "value", "false")))));
        return new XmlElement(parent.name(), parent.attributes(), children);
    }
}
