package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.text.Count;

/// What `crm_mon -1 -r` prints of a cluster, word for word and in its order. Left out is what nobody can predict: times, the DC's version.
///
/// Source: lib/pengine/pe_output.c (`node_list`), native.c (`pcmk__native_output_string`), group.c, clone.c and bundle.c
public final class CrmMon {

    private final SchedulingProblem problem;
    private final Present now;
    private final List<Line> lines = new ArrayList<>();

    private CrmMon(SchedulingProblem problem, Present now) {
        this.problem = problem;
        this.now = now;
    }

    /// @param depth 0: a heading
    /// @param about names of the nodes or resources that it is about
    /// @param on    where they run
    /// @param alike what such lines have in common, with a number before it: `fence devices, each Started`; empty: nothing
    public record Line(int depth, String text, List<String> about, Optional<String> on, String alike) {

        public Line {
            about = List.copyOf(about);
        }

        /// As it stands on a terminal.
        public String printed() {
            return depth == 0 ? text : "  ".repeat(depth) + "* " + text;
        }
    }

    /// How a node counts.
    public enum Standing {
        ONLINE("online"), STANDBY("standby"), MAINTENANCE("maintenance"), OFFLINE("OFFLINE"), UNCLEAN("UNCLEAN (offline)"),
        UNCLEAN_ONLINE("UNCLEAN (online)");

        private final String words;

        Standing(String words) {
            this.words = words;
        }

        boolean isOnline() {
            return this != OFFLINE && this != UNCLEAN;
        }
    }

    /// What a resource instance does.
    ///
    /// @param starting whether it is still on its way up
    public record Doing(String node, boolean promoted, boolean starting) {
    }

    /// What a cluster status says of an instance beyond its role.
    ///
    /// @param nodes all on which it is active
    public record Reported(boolean failed, boolean blocked, boolean ignoresFailure, List<String> nodes) {}

    /// How a cluster stands at a moment.
    ///
    /// @param nodes     by name; those that are not there are offline
    /// @param resources by instance; those that are not there are stopped
    /// @param reported  by instance; empty for a predicted state
    public record Present(boolean quorate, Map<String, Standing> nodes, Map<String, Doing> resources, Map<String, Reported> reported) {

        public Present(boolean quorate, Map<String, Standing> nodes, Map<String, Doing> resources) {
            this(quorate, nodes, resources, Map.of());
        }

        public Present {
            nodes = Map.copyOf(nodes);
            resources = Map.copyOf(resources);
            reported = Map.copyOf(reported);
        }
    }

    public static List<Line> of(SchedulingProblem problem, Present now) {
        CrmMon output = new CrmMon(problem, now);
        output.summary();
        output.nodes();
        output.resources();
        return List.copyOf(output.lines);
    }

    /// How a state would be printed.
    public static Present present(ClusterState state) {
        Map<String, Standing> nodes = new LinkedHashMap<>();
        for (SchedulerNode node : state.problem().nodes) {
            NodeState is = state.node(node.index());
            nodes.put(node.name(), is.unclean() ? is.online() ? Standing.UNCLEAN_ONLINE : Standing.UNCLEAN : !is.online() ? Standing.OFFLINE
                    : is.standby() ? Standing.STANDBY : is.maintenance() ? Standing.MAINTENANCE : Standing.ONLINE);
        }
        Map<String, Doing> resources = new LinkedHashMap<>();
        for (Item item : state.problem().items) {
            Activity activity = state.activity(item);
            if (item.isPrimitive() && !activity.nodes().isEmpty()) {
                resources.put(item.id,
                        new Doing(state.problem().nodes.get(activity.nodes().getFirst()).name(), activity.role() == Role.PROMOTED, false));
            }
        }
        return new Present(state.hasQuorum(), nodes, resources);
    }

    /// The same for a cluster as it was found, with its failures.
    public static Present present(ReportedStatus status) {
        SchedulingProblem problem = status.problem();
        Map<String, Reported> reported = new LinkedHashMap<>();
        for (Item item : problem.items) {
            Activity activity = status.state().activity(item);
            List<String> nodes = activity.nodes().stream().map(index -> problem.nodes.get(index).name()).toList();
            boolean failed = activity.marks().contains(Activity.Mark.FAILED) || status.failures().stream()
                    .filter(each -> each.isCurrent() && (each.operation().equals("stop") || status.state().node(each.node()).online()))
                    .anyMatch(each -> each.resource().equals(item.base) && nodes.contains(each.node()));
            reported.put(item.id, new Reported(failed, activity.marks().contains(Activity.Mark.BLOCKED),
                    activity.marks().contains(Activity.Mark.FAILURE_IGNORED), nodes));
        }
        Present present = present(status.state());
        return new Present(present.quorate(), present.nodes(), present.resources(), reported);
    }

    private void add(int depth, String text, List<String> about) {
        lines.add(new Line(depth, text, about, Optional.empty(), ""));
    }

    private Standing standing(SchedulerNode node) {
        return now.nodes().getOrDefault(node.name(), Standing.OFFLINE);
    }

    private void summary() {
        add(0, "Cluster Summary:", List.of());
        add(1, "Stack: corosync", List.of());
        List<SchedulerNode> online = problem.nodes.stream().filter(node -> !node.isRemote() && standing(node).isOnline()).toList();
        Optional<String> elected = problem.cib().attribute("dc-uuid");
        Optional<String> dc = online.stream().filter(node -> elected.equals(Optional.of(node.id()))).findFirst()
                .or(() -> online.stream().findFirst()).map(SchedulerNode::name);
        add(1, dc.map(name -> "Current DC: %s - partition %s quorum".formatted(name, now.quorate() ? "with" : "WITHOUT"))
                .orElse("Current DC: NONE"),
                dc.stream().toList());
        add(1, Count.of(problem.nodes.size(), "node") + " configured", List.of());
        List<Item> primitives = problem.items.stream().filter(item -> item.isPrimitive() && !item.orphan).toList();
        long disabled = primitives.stream().filter(CrmMon::isDisabled).count();
        add(1, Count.of(primitives.size(), "resource instance") + " configured"
                + (disabled > 0 ? " (%d DISABLED)".formatted(disabled) : ""), List.of());
    }

    private void nodes() {
        add(0, "Node List:", List.of());
        List<SchedulerNode> all = problem.nodes;
        all.stream().filter(node -> standing(node) != Standing.ONLINE && standing(node) != Standing.OFFLINE)
                .forEach(node -> add(1, "%s %s: %s".formatted(kind(node.kind()), node.name(), words(node)), List.of(node.name())));
        listed("Online", node -> !node.isRemote(), Standing.ONLINE);
        listed("OFFLINE", node -> !node.isRemote(), Standing.OFFLINE);
        listed("RemoteOnline", node -> node.kind() == Node.Kind.REMOTE, Standing.ONLINE);
        listed("RemoteOFFLINE", node -> node.kind() == Node.Kind.REMOTE, Standing.OFFLINE);
        listed("GuestOnline", node -> node.kind() == Node.Kind.GUEST, Standing.ONLINE);
    }

    private static String kind(Node.Kind kind) {
        return switch (kind) {
            case CLUSTER -> "Node";
            case REMOTE -> "RemoteNode";
            case GUEST -> "GuestNode";
        };
    }

    private String words(SchedulerNode node) {
        Standing standing = standing(node);
        boolean busy = now.resources().values().stream().anyMatch(doing -> doing.node().equals(node.name()));
        return standing == Standing.STANDBY && busy ? "standby (with active resources)" : standing.words;
    }

    private void listed(String title, Predicate<SchedulerNode> which, Standing standing) {
        listed(1, title, problem.nodes.stream().filter(which).filter(node -> standing(node) == standing).map(SchedulerNode::name).toList(),
                List.of());
    }

    private void listed(int depth, String title, List<String> nodes, List<String> about) {
        if (!nodes.isEmpty()) {
            add(depth, "%s: [ %s ]".formatted(title, String.join(" ", nodes)), Stream.concat(nodes.stream(), about.stream()).toList());
        }
    }

    private void resources() {
        add(0, "Full List of Resources:", List.of());
        problem.top.stream().filter(item -> !item.orphan && !isImplied(item)).forEach(item -> resource(item, 1));
    }

    /// the connection that Pacemaker makes for a guest node
    private static boolean isImplied(Item item) {
        return item.connection && item.container != null;
    }

    private void resource(Item item, int depth) {
        switch (item.variant) {
            case PRIMITIVE -> lines
                    .add(new Line(depth, primitive(item, item.isInAnonymousClone() ? item.base : item.id, doing(item)), List.of(item.base),
                            doing(item).map(Doing::node), alike(item, doing(item))));
            case GROUP -> {
                add(depth, "Resource Group: " + item.id + flags(item) + ":", List.of(item.base));
                item.children.forEach(child -> resource(child, depth + 1));
            }
            case CLONE -> copies(item, depth);
            case BUNDLE -> bundle(item, depth);
        }
    }

    private Optional<Doing> doing(Item item) {
        return Optional.ofNullable(now.resources().get(item.id));
    }

    private String alike(Item item, Optional<Doing> doing) {
        return "%s, each %s".formatted(item.fenceDevice ? "fence devices" : "resources of " + agent(item), state(item, doing));
    }

    private static String agent(Item item) {
        return String.join(":", Stream.of("class", "provider", "type").flatMap(part -> item.xml.attribute(part).stream()).toList());
    }

    private String state(Item item, Optional<Doing> doing) {
        return doing.map(each -> isFailed(item) ? each.promoted() ? "FAILED Promoted" : "FAILED" : each.starting() ? "Starting"
                : each.promoted() ? "Promoted" : item.top().promotable ? "Unpromoted" : "Started")
                .orElse(isFailed(item) ? "FAILED" : "Stopped");
    }

    private String primitive(Item item, String name, Optional<Doing> doing) {
        List<String> flags = new ArrayList<>();
        Optional<Standing> where = doing.map(each -> now.nodes().getOrDefault(each.node(), Standing.OFFLINE));
        where.filter(Standing.UNCLEAN::equals).ifPresent(_ -> flags.add("UNCLEAN"));
        if (isDisabled(item)) {
            flags.add("disabled");
        }
        if (reported(item).filter(Reported::blocked).isPresent()) {
            flags.add("blocked");
        } else if (where.filter(Standing.MAINTENANCE::equals).isPresent()) {
            flags.add("maintenance");
        } else {
            unmanaged(item).ifPresent(flags::add);
        }
        if (reported(item).filter(Reported::ignoresFailure).isPresent()) {
            flags.add("failure ignored");
        }
        List<String> several = reported(item).map(Reported::nodes).filter(nodes -> nodes.size() > 1).orElse(List.of());
        return "%s\t(%s):\t %s%s%s%s".formatted(name, agent(item), state(item, doing),
                doing.filter(_ -> several.isEmpty()).map(each -> " " + each.node()).orElse(""),
                flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")",
                several.isEmpty() ? "" : " [ " + String.join(" ", several) + " ]");
    }

    private boolean isFailed(Item item) {
        return reported(item).map(Reported::failed).orElseGet(() -> doing(item).filter(doing -> hasLostGuest(item, doing)).isPresent());
    }

    private Optional<Reported> reported(Item item) {
        return Optional.ofNullable(now.reported().get(item.id));
    }

    /// A guest node whose host is lost has failed with all that is in it, its VM first.
    private boolean hasLostGuest(Item item, Doing doing) {
        Standing where = now.nodes().getOrDefault(doing.node(), Standing.OFFLINE);
        boolean inside = problem.node(doing.node()).filter(node -> node.kind() == Node.Kind.GUEST).isPresent();
        return inside ? !where.isOnline() : where == Standing.UNCLEAN && item.guestConnection() != null;
    }

    private static boolean isDisabled(Item item) {
        return item.targetRole == Role.STOPPED;
    }

    private Optional<String> unmanaged(Item item) {
        return item.managed ? Optional.empty()
                : Optional.of(problem.options.maintenance() || "true".equals(item.meta.get("maintenance")) ? "maintenance" : "unmanaged");
    }

    private String flags(Item item, String... more) {
        List<String> flags = new ArrayList<>(List.of(more));
        if (isDisabled(item)) {
            flags.add("disabled");
        }
        unmanaged(item).ifPresent(flags::add);
        return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
    }

    private void copies(Item clone, int depth) {
        Item first = clone.children.getFirst();
        List<String> kinds = new ArrayList<>();
        if (clone.promotable) {
            kinds.add("promotable");
        }
        if (clone.unique) {
            kinds.add("unique");
        }
        List<String> about = List.of(clone.id, first.base);
        add(depth, "Clone Set: %s [%s]%s:".formatted(clone.id, first.base, flags(clone, kinds.toArray(String[]::new))), about);
        List<String> promoted = new ArrayList<>();
        List<String> started = new ArrayList<>();
        for (Item copy : clone.children) {
            List<Optional<Doing>> parts = members(copy).map(this::doing).toList();
            boolean whole = parts.stream().allMatch(part -> part.filter(doing -> !doing.starting()).isPresent())
                    && parts.stream().flatMap(Optional::stream).map(Doing::node).distinct().count() == 1;
            boolean clean = parts.stream().flatMap(Optional::stream).noneMatch(doing -> now.nodes().get(doing.node()) == Standing.UNCLEAN);
            clean &= members(copy).noneMatch(this::isFailed);
            boolean isInLostGuest = parts.stream().flatMap(Optional::stream).anyMatch(this::isOnOfflineNode);
            if (!clone.unique && isInLostGuest) {
                continue;
            }
            if (clone.unique || !(whole && clean) && parts.stream().anyMatch(Optional::isPresent)) {
                resource(copy, depth + 1);
            } else if (whole) {
                Doing doing = parts.getFirst().orElseThrow();
                (parts.stream().flatMap(Optional::stream).anyMatch(Doing::promoted) ? promoted : started).add(doing.node());
            }
        }
        listed(depth + 1, "Promoted", sorted(promoted), about);
        listed(depth + 1, clone.promotable ? "Unpromoted" : "Started", sorted(started), about);
        int active = promoted.size() + started.size();
        if (!clone.unique && clone.cloneMax > active) {
            List<String> busy =
                    clone.children.stream().flatMap(CrmMon::members).flatMap(item -> doing(item).stream()).map(Doing::node).toList();
            listed(depth + 1, isDisabled(clone) ? "Stopped (disabled)" : "Stopped",
                    sorted(problem.nodes.stream().map(SchedulerNode::name).filter(name -> !busy.contains(name)).toList()), about);
        }
    }

    private boolean isOnOfflineNode(Doing doing) {
        return now.nodes().getOrDefault(doing.node(), Standing.OFFLINE) == Standing.OFFLINE;
    }

    private static Stream<Item> members(Item item) {
        return item.isPrimitive() ? Stream.of(item) : item.children.stream().flatMap(CrmMon::members);
    }

    private List<String> sorted(List<String> nodes) {
        return nodes.stream().sorted(Comparator.comparingInt(name -> problem.nodeNames().indexOf(name))).toList();
    }

    private void bundle(Item bundle, int depth) {
        String image = bundle.xml.children().stream().flatMap(child -> child.attribute("image").stream()).findFirst().orElse("");
        add(depth, "Container bundle%s: %s [%s]%s:".formatted(bundle.replicas.size() > 1 ? " set" : "", bundle.id, image, flags(bundle)),
                List.of(bundle.id));
        for (Item.Replica replica : bundle.replicas) {
            Item inside = replica.child() == null ? replica.container() : replica.child();
            String name = replica.connection() == null ? replica.container().id : replica.connection().id;
            String address = replica.ip() == null ? "" : " (%s)".formatted(replica.ip().id.substring((bundle.id + "-ip-").length()));
            Optional<Doing> runs = doing(inside)
                    .flatMap(doing -> doing(replica.container()).map(host -> new Doing(host.node(), doing.promoted(), doing.starting())));
            lines.add(new Line(depth + 1, primitive(inside, name + address, runs), List.of(bundle.id), runs.map(Doing::node),
                    alike(inside, runs)));
        }
    }
}
