package org.quorate.analysis.fencing.availability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.text.Names;

/// The fencing matrix: for each node, every way to fence it in the order in which it is tried, each device with a verdict.
///
/// A verdict speaks of what the design says: targets, executors, power, network. Whether a device answers on the day is
/// not in it.
///
/// @param rows in the order of [Nodes#all()]
public record FencingMatrix(List<Row> rows) {

    public FencingMatrix {
        rows = List.copyOf(rows);
    }

    public static FencingMatrix of(Facts facts) {
        return facts.keep(FencingMatrix.class, () -> compute(facts));
    }

    private static FencingMatrix compute(Facts facts) {
        Nodes nodes = facts.nodes();
        List<Row> rows = new ArrayList<>();
        List<Row> byDevice = nodes.all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .<Row>map(FencePaths.of(facts)::row).toList();
        rows.addAll(byDevice);
        Map<ElementId, Primitive> machines = new HashMap<>();
        facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> primitive.guestNode().isPresent())
                .forEach(primitive -> machines.put(primitive.id(), primitive));
        nodes.of(Node.Kind.GUEST).forEach(guest -> rows.add(withHost(facts, guest, Optional.ofNullable(machines.get(guest.element())),
                byDevice)));
        return new FencingMatrix(rows);
    }

    /// Computes the row of one cluster node or remote node, without the rest of the matrix.
    public static ByDevice rowOf(Node node, Fencing fencing, FencePaths paths) {
        return new ByDevice(node, ways(node, fencing, paths), fencing.isEnabled(), fencing.isKnown());
    }

    private static List<Way> ways(Node node, Fencing fencing, FencePaths paths) {
        List<Way> ways = new ArrayList<>();
        for (Fencing.Step step : fencing.steps(node.name())) {
            List<Cell> cells = step.devices().stream().map(device -> new Cell(device, paths.verdict(device, node))).toList();
            Verdict verdict = Verdict.all(Stream.concat(cells.stream().map(Cell::verdict), paths.together(step.devices(), node)));
            ways.add(new Way(step.level(), cells, verdict.has(Verdict.Cause.PRETENCE) ? withoutUnknownHardware(verdict) : verdict));
        }
        boolean named = ways.stream().anyMatch(way -> way.uses(Fencing.WATCHDOG));
        if (fencing.isByWatchdog(node) && !named) {
            Cell watchdog = new Cell(Fencing.WATCHDOG, paths.verdict(Fencing.WATCHDOG, node));
            ways.add(new Way(Optional.empty(), List.of(watchdog), watchdog.verdict()));
        }
        return List.copyOf(ways);
    }

    /// Unknown hardware must not hide that a level is known to leave the node running.
    private static Verdict withoutUnknownHardware(Verdict verdict) {
        return new Verdict(verdict.reasons().stream()
                .filter(reason -> reason.cause().kind() != Verdict.Kind.UNKNOWN || reason.cause() == Verdict.Cause.TARGETS_UNKNOWN).toList());
    }

    private static Row withHost(Facts facts, Node guest, Optional<Primitive> vm, List<Row> others) {
        List<Row> hosts = others.stream()
                .filter(row -> row.node().isClusterNode() && vm.isPresent() && facts.locations().allows(vm.get(), row.node())).toList();
        return new WithHost(guest, vm.map(Primitive::name).orElse(guest.name()), hosts, missOfGuest(facts, guest));
    }

    /// Returns why a guest node keeps running when Pacemaker stops its VM, or fences the host of that VM.
    public static Optional<Verdict.Reason> missOfGuest(Facts facts, Node guest) {
        return NodeMachines.of(facts).otherThanStated(guest).map(other -> new Verdict.Reason(Verdict.Cause.OTHER_MACHINE,
                "the address of guest node %s belongs to another VM, %s".formatted(guest.name(), other.name())));
    }

    /// The row of the first node with that name.
    public Optional<Row> row(String node) {
        return rows.stream().filter(row -> row.node().name().equals(node)).findFirst();
    }

    /// The rows of cluster nodes and remote nodes.
    public Stream<ByDevice> byDevice() {
        return rows.stream().filter(ByDevice.class::isInstance).map(ByDevice.class::cast);
    }

    /// Says of which nodes the order of the ways is not Pacemaker's; empty: of none.
    public Optional<String> openOrder() {
        return Optional.of(byDevice().filter(row -> !row.unordered().isEmpty()).map(row -> row.node().name()).toList())
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "The fence devices of %s have no levels. Pacemaker can try them in any order, with the watchdog last."
                        .formatted(Names.listed(nodes, 3)));
    }

    /// Says which nodes no device covers for certain; empty: there is no such node.
    public Optional<String> unconfirmed(Predicate<Node> among) {
        List<ByDevice> open = byDevice().filter(row -> among.test(row.node()) && !row.unconfirmed().isEmpty()).toList();
        return open.isEmpty() ? Optional.empty()
                : Optional.of("It is unknown whether %s can fence %s. Set pcmk_host_list or pcmk_host_map.".formatted(
                Names.listed(open.stream().flatMap(row -> row.unconfirmed().stream()).distinct().toList(), 3),
                Names.listed(open.stream().map(row -> row.node().name()).toList(), 3)));
    }

    /// The rows of guest nodes.
    public Stream<WithHost> withHost() {
        return rows.stream().filter(WithHost.class::isInstance).map(WithHost.class::cast);
    }

    /// How one node is fenced.
    public sealed interface Row {

        Node node();

        /// The best of its ways.
        Verdict verdict();

        /// Whether the node cannot be fenced and need not be: it is the only cluster node, or a guest of that node.
        default boolean isOfOnlyMember(Nodes nodes) {
            return nodes.clusterNodes().size() == 1 && !verdict().isPossible()
                    && (node().isClusterNode() || verdict().has(Verdict.Cause.HOST_NOT_FENCEABLE));
        }
    }

    /// A cluster node or remote node: devices do it.
    ///
    /// @param ways    in the order in which they are tried
    /// @param enabled whether the cluster fences at all
    /// @param known   whether the devices are known at all
    public record ByDevice(Node node, List<Way> ways, boolean enabled, boolean known) implements Row {

        public ByDevice {
            ways = List.copyOf(ways);
        }

        @Override
        public Verdict verdict() {
            return enabled ? Verdict.any(deciding(),
                    known ? Verdict.of(Verdict.Cause.NOT_COVERED, "no enabled fence device targets " + node.name())
                            : Verdict.of(Verdict.Cause.DEVICES_UNKNOWN, "the fence devices of the cluster"))
                    : Verdict.of(Verdict.Cause.FENCING_DISABLED, "fencing is disabled for the whole cluster");
        }

        /// A way that needs the node's own system, such as kdump, decides only if no other way can work.
        private Stream<Verdict> deciding() {
            List<Verdict> independent = ways.stream().map(Way::verdict)
                    .filter(verdict -> verdict.isPossible() && !verdict.has(Verdict.Cause.NEEDS_SYSTEM)).toList();
            return independent.isEmpty() ? ways.stream().map(Way::verdict) : independent.stream();
        }

        /// Whether the node can be fenced although one of its levels or devices cannot work.
        public boolean isDegraded() {
            return verdict().isPossible() && ways.stream().anyMatch(way -> !way.verdict().isPossible());
        }

        /// The ways that can work once each device has its address. Rules check their setup while FEN-15 reports the address.
        public List<Way> possible() {
            return ways.stream().filter(way -> way.verdict().without(Verdict.Cause.NO_ADDRESS).isPossible()).toList();
        }

        /// The devices of which Pacemaker may take any first, since no levels order them; empty: there are no two such.
        public List<String> unordered() {
            List<String> devices = possible().stream().filter(way -> enabled && way.level().isEmpty() && !way.uses(Fencing.WATCHDOG))
                    .map(way -> way.cells().getFirst().device()).toList();
            return devices.size() > 1 ? devices : List.of();
        }

        /// Whether there are possible ways and each of them hangs on this.
        public boolean dependsOn(Verdict.Cause cause) {
            return !possible().isEmpty() && possible().stream().allMatch(way -> way.verdict().has(cause));
        }

        /// The devices on which the node's fencing depends although their targets are not known. Empty: a device certainly covers the
        /// node, or none can.
        public List<String> unconfirmed() {
            return !enabled || !dependsOn(Verdict.Cause.TARGETS_UNKNOWN) ? List.of()
                    : possible().stream().flatMap(way -> way.cells().stream())
                            .filter(cell -> cell.verdict().has(Verdict.Cause.TARGETS_UNKNOWN)).map(Cell::device).distinct().toList();
        }

        /// Whether its own watchdog is all there is.
        public boolean isByWatchdogOnly() {
            return !possible().isEmpty() && possible().stream().allMatch(way -> way.uses(Fencing.WATCHDOG));
        }
    }

    /// A guest node: it is gone when its VM is stopped, or when the cluster node that ran the VM is fenced.
    ///
    /// @param vm    the name of the VM's resource
    /// @param hosts the cluster nodes on which the VM may start
    /// @param miss  why the node keeps running when that VM is stopped
    public record WithHost(Node node, String vm, List<Row> hosts, Optional<Verdict.Reason> miss) implements Row {

        public WithHost {
            hosts = List.copyOf(hosts);
        }

        /// The worst of its hosts' verdicts, if the node stops with its VM.
        @Override
        public Verdict verdict() {
            if (miss.isPresent()) {
                return new Verdict(List.of(miss.get()));
            }
            if (hosts.isEmpty()) {
                return Verdict.of(Verdict.Cause.NO_HOST, vm + " has no eligible node");
            }
            return Verdict.all(hosts.stream().map(host -> host.verdict().isPossible() ? host.verdict()
                    : Verdict.of(Verdict.Cause.HOST_NOT_FENCEABLE, host.node().name() + " can run " + vm + " but cannot be fenced")));
        }
    }

    /// One try: every device must succeed.
    ///
    /// @param level   empty: the device is used on its own
    /// @param verdict of the devices together
    public record Way(Optional<FencingLevel> level, List<Cell> cells, Verdict verdict) {

        public Way {
            cells = List.copyOf(cells);
        }

        public List<String> devices() {
            return cells.stream().map(Cell::device).toList();
        }

        public boolean uses(String device) {
            return cells.stream().anyMatch(cell -> cell.device().equals(device));
        }
    }

    /// One device in one try.
    ///
    /// @param device its name as the level gives it; it may not exist
    public record Cell(String device, Verdict verdict) {
    }
}
