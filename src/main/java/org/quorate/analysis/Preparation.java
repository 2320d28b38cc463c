package org.quorate.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.model.Host;
import org.quorate.model.Ordered;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Sbd;
import org.quorate.model.Term;
import org.quorate.text.Ranges;

/// What has to be on machines before they join the cluster.
///
/// Source: pcs(8), corosync-qnetd(8), sbd(8), firewalld's service high-availability; the names of packages are those that Debian and Red
/// Hat share
///
/// @param machines  that need the same
/// @param software  what the resources that may run there manage, by the names of their agents, each with its machines
/// @param leftAlone systemd services that only the cluster may start, each with its machines
public record Preparation(List<String> machines, Needs needs, Map<String, List<String>> software, Map<String, List<String>> leftAlone) {

    /// The command that prepares a remote or guest node for pcs, which refuses a node on which the daemon runs.
    public static final String STOP_REMOTE = "systemctl disable --now pacemaker_remote";

    private static final String WATCHDOG = "/dev/watchdog";

    public Preparation {
        machines = List.copyOf(machines);
        software = Collections.unmodifiableMap(new TreeMap<>(software));
        leftAlone = Collections.unmodifiableMap(new TreeMap<>(leftAlone));
    }

    /// What the cluster's own programs need.
    ///
    /// @param services to be enabled, as systemd names them
    /// @param ports    that firewalls have to let in, each with what listens there
    /// @param watchdog device file; empty: none is needed
    /// @param disks    by which sbd tells nodes to reset themselves
    /// @param keys     files that have to be the same on all nodes
    public record Needs(Term kind, List<String> packages, List<String> services, Map<String, String> ports, Optional<String> watchdog,
            List<String> disks, List<String> keys) {

        public Needs {
            packages = List.copyOf(packages);
            services = List.copyOf(services);
            ports = Ordered.copyOf(ports);
            disks = List.copyOf(disks);
            keys = List.copyOf(keys);
        }
    }

    /// One thing to see to.
    public record Item(String title, String text) {}

    /// Of each node, and of the host of the quorum device.
    public static List<Preparation> of(Facts facts) {
        Map<Needs, List<Node>> alike = new LinkedHashMap<>();
        ListeningPorts listening = new ListeningPorts(facts);
        for (Node node : facts.nodes().all()) {
            Map<String, String> ports = listening.of(node.element());
            alike.computeIfAbsent(node.isClusterNode() ? member(facts, node, ports) : remote(facts, node, ports), _ -> new ArrayList<>())
                    .add(node);
        }
        List<Preparation> all = new ArrayList<>();
        alike.forEach((needs, nodes) -> {
            Map<String, List<String>> software = new TreeMap<>();
            Map<String, List<String>> units = new TreeMap<>();
            nodes.forEach(node -> resources(facts, node).stream().map(Primitive::agent).distinct()
                    .filter(agent -> !facts.agents().describe(agent).byDefault().is(AgentTrait.SELF_CONTAINED))
                    .forEach(agent -> (agent.standard().equals("systemd") ? units : software)
                            .computeIfAbsent(agent.type(), _ -> new ArrayList<>()).add(node.name())));
            all.add(new Preparation(nodes.stream().map(Node::name).toList(), needs, software, units));
        });
        facts.topology().quorumDevice().ifPresent(device -> all.add(arbiter(Tool.of(facts), device, listening.of(device.id()))));
        return all;
    }

    // ---- in words

    /// What to see to on each of the machines.
    public List<Item> items() {
        List<Item> items = new ArrayList<>(List.of(new Item("Packages", String.join(", ", needs.packages()))));
        if (!software.isEmpty()) {
            items.add(new Item("Software", "the applications for these agents: " + where(software)));
        }
        items.add(
                new Item("Services", "enabled: " + String.join(", ", needs.services()) + (joinsByPcs() ? "; stopped: pacemaker_remote" : "")
                        + (leftAlone.isEmpty() ? "" : "; disabled, because the cluster starts them: " + where(leftAlone))));
        items.add(new Item("Open ports", needs.ports().isEmpty() ? "none" : needs.ports().entrySet().stream()
                .map(port -> "%s (%s)".formatted(port.getKey(), port.getValue())).collect(Collectors.joining(", "))));
        needs.watchdog().ifPresent(device -> items.add(new Item("Watchdog",
                device + (needs.disks().isEmpty() ? "" : "; SBD disks: " + String.join(", ", needs.disks())))));
        if (!needs.keys().isEmpty()) {
            items.add(new Item("Keys", String.join(" and ", needs.keys()) + ", identical on all nodes"));
        }
        return items;
    }

    /// Whether pcs logs in to these machines.
    public boolean usesPcsd() {
        return needs.services().contains("pcsd");
    }

    /// Whether these are remote or guest nodes on which pcs starts pacemaker_remote.
    public boolean joinsByPcs() {
        return usesPcsd() && (needs.kind() == Term.REMOTE_NODE || needs.kind() == Term.GUEST_NODE);
    }

    /// `apache, pgsql (guest3)`: what not all of them need says where.
    private String where(Map<String, List<String>> each) {
        return each.entrySet().stream().map(entry -> entry.getKey()
                + (entry.getValue().size() == machines.size() ? "" : " (" + Ranges.of(entry.getValue()) + ")"))
                .collect(Collectors.joining(", "));
    }

    /// In a line what a setup by pcs does not do itself.
    public String sentence() {
        return "%s: %s; ports %s%s".formatted(Ranges.of(machines), String.join(" ", needs.packages()),
                needs.ports().isEmpty() ? "none" : String.join(" ", needs.ports().keySet()),
                needs.watchdog().map(device -> "; " + device).orElse(""));
    }

    // ---- by role

    /// What configures the cluster: pcs by its daemon on each machine, crmsh over ssh.
    private record Tool(String program, List<String> services) {

        static Tool of(Facts facts) {
            return facts.software().usesCrmsh() ? new Tool("crmsh", List.of()) : new Tool("pcs", List.of("pcsd"));
        }
    }

    private static List<String> joined(List<String> first, String last) {
        return Stream.concat(first.stream(), Stream.of(last)).toList();
    }

    private static List<Primitive> resources(Facts facts, Node node) {
        return facts.topology().all(Primitive.class)
                .filter(primitive -> !primitive.isFenceDevice() && !primitive.isRemoteConnection())
                .filter(primitive -> node.isClusterNode() || !Preferences.runsOnClusterNodesOnly(primitive))
                .filter(primitive -> facts.locations().allows(facts.resources().outermost(primitive), node))
                .toList();
    }

    private static List<String> packages(List<Primitive> resources, String... own) {
        List<String> packages = new ArrayList<>(List.of(own));
        if (resources.stream().anyMatch(primitive -> primitive.agent().provider().equals(Optional.of("heartbeat")))) {
            packages.add("resource-agents");
        }
        return packages;
    }

    private static Needs member(Facts facts, Node node, Map<String, String> ports) {
        List<Primitive> resources = resources(facts, node);
        Tool tool = Tool.of(facts);
        List<String> packages = packages(resources, "pacemaker", "corosync", tool.program());
        List<String> services = new ArrayList<>(tool.services());
        services.addAll(List.of("corosync", "pacemaker"));
        if (facts.topology().fenceDevices().findAny().isPresent()) {
            packages.add("fence-agents");
        }
        // Debian 13's fence-agents only suggests these packages. Debian 12 does not have them.
        facts.topology().fenceDevices().flatMap(device -> facts.agent(device).words(Verb.PACKAGE).stream()).distinct()
                .forEach(name -> packages.add(name + " (if available)"));
        if (facts.topology().quorumDevice().isPresent()) {
            packages.add("corosync-qdevice");
            services.add("corosync-qdevice");
        }
        if (facts.sbd().isRunning()) {
            packages.add("sbd");
            services.add("sbd");
        }
        return new Needs(Term.CLUSTER_NODE, packages, services, ports,
                facts.sbd().isRunning() ? Optional.of(watchdog(facts, node)) : Optional.empty(),
                facts.sbd().isRunning() ? facts.sbd().disks().value().orElse(List.of()) : List.of(),
                List.of("/etc/corosync/authkey", "/etc/pacemaker/authkey"));
    }

    private static String watchdog(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Host.class).flatMap(Host::watchdog)
                .or(() -> facts.topology().cluster().sbd().map(Sbd::options).map(options -> options.get("SBD_WATCHDOG_DEV")))
                .orElse(WATCHDOG);
    }

    private static Needs remote(Facts facts, Node node, Map<String, String> ports) {
        Tool tool = Tool.of(facts);
        List<String> packages = packages(resources(facts, node), "pacemaker-remote", tool.program());
        List<String> services = tool.services().isEmpty() ? List.of("pacemaker_remote") : tool.services();
        boolean sbd = node.kind() == Node.Kind.REMOTE && facts.fencing().isByWatchdog(node);
        return new Needs(node.kind() == Node.Kind.REMOTE ? Term.REMOTE_NODE : Term.GUEST_NODE, sbd ? joined(packages, "sbd") : packages,
                sbd ? joined(services, "sbd_remote") : services, ports, sbd ? Optional.of(watchdog(facts, node)) : Optional.empty(),
                List.of(), List.of("/etc/pacemaker/authkey"));
    }

    private static Preparation arbiter(Tool tool, QuorumDevice device, Map<String, String> ports) {
        return new Preparation(List.of(device.host().orElse(device.name())),
                new Needs(Term.QUORUM_DEVICE, joined(tool.services().isEmpty() ? List.of() : List.of(tool.program()),
                        "corosync-qnetd"), joined(tool.services(), "corosync-qnetd"), ports, Optional.empty(), List.of(), List.of()),
                Map.of(), Map.of());
    }
}
