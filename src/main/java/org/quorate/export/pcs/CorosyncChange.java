package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.change.Differences;
import org.quorate.export.change.SbdValues;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.CorosyncCommands.DeviceSetup;
import org.quorate.export.pcs.CorosyncCommands.SbdTiming;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Device;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The difference between two designs outside the CIB: corosync.conf with its nodes and quorum device, SBD, and the stops that these need.
public final class CorosyncChange {
    static final String LIVE = "corosync";
    static final String STOPPED = "outage";
    static final String JOIN = "join";

    private static final String QNETD_PORT = "5403";

    private final Facts before;
    private final Facts after;
    private final PcsVersion version;
    private final Optional<Setup> setup;
    private final Optional<SbdChange> sbd;
    private final Departure departure;
    /// why nodes cannot leave after the push, although that would be better
    private final Optional<String> obstacle;
    private final boolean leavesLast;
    private final CorosyncCommands commands;
    private final List<ClusterStop> stops;
    private final ClusterStart start;

    /// A stop of the whole cluster, in words.
    ///
    /// @param reasons the ends of sentences
    /// @param effect  a sentence on what happens to the resources
    public record Outage(List<String> reasons, String effect) {
    }

    /// @param version of pcs
    CorosyncChange(Design earlier, Design later, PcsVersion version) {
        this.version = version;
        before = Facts.of(earlier.topology());
        after = Facts.of(later.topology());
        boolean hasSetup = later.topology().quorumDevice().isPresent() || after.sbd().isRunning();
        setup = hasSetup ? PcsPlanner.setupByNames(later.topology(), version) : Optional.empty();
        sbd = SbdChange.between(before, after, setup.flatMap(Setup::sbd));
        Map<String, String> have = CorosyncValues.of(new CorosyncExporter().export(earlier, ExportOptions.DEFAULT).text());
        Map<String, String> want = CorosyncValues.of(new CorosyncExporter().export(later, ExportOptions.DEFAULT).text());
        if (have.isEmpty() || want.isEmpty()) {
            have = members(earlier, later);
            want = members(later, earlier);
        }
        // pcs refuses to remove the tie breaker until SBD has changed.
        if (sbd.isPresent() && before.sbd().isWithoutDisks() && !want.containsKey("quorum " + TieBreakerState.OPTION)) {
            have.remove("quorum " + TieBreakerState.OPTION);
        }
        DeviceSetup device = new DeviceSetup(setup.flatMap(Setup::device).map(Device::command).orElse(List.of()),
                setup.map(Setup::byHand).orElse(List.of()));
        SbdTiming timing = sbd.filter(change -> !change.isRemoval())
                .map(change -> change.precedesJoin() ? SbdTiming.BEFORE_JOIN : SbdTiming.AFTER_JOIN).orElse(SbdTiming.NOT_BEFORE_PUSH);
        TieBreakerState tieBreaker = TieBreakerState.atStart(before, after, sbd.isPresent());
        CorosyncCommands leavingFirst = new CorosyncCommands(have, want, device, tieBreaker, timing, false);
        departure = Departure.between(before, after);
        boolean shouldLeaveLast = leavingFirst.commands().stream().anyMatch(Command::removesNodes)
                && (!leavingFirst.joining().isEmpty() || !departure.strandedServices(before).isEmpty());
        CorosyncCommands preferred = shouldLeaveLast ? new CorosyncCommands(have, want, device, tieBreaker, timing, true) : leavingFirst;
        obstacle = shouldLeaveLast ? departure.reuse().or(() -> otherWork(preferred)) : Optional.empty();
        leavesLast = shouldLeaveLast && obstacle.isEmpty();
        commands = leavesLast ? preferred : leavingFirst;
        stops = ClusterStop.of(commands, sbd);
        // Either delay can be in force at a start.
        start = new ClusterStart(Math.max(before.sbd().startDelay(), after.sbd().startDelay()) / 1000);
    }

    /// Manual work in a stopped cluster would have to include the leaving nodes, and no function could run live commands before a stop.
    private Optional<String> otherWork(CorosyncCommands leavingLast) {
        boolean hasLiveWork = leavingLast.commands().stream().anyMatch(command -> command.live() && !command.removesNodes());
        boolean stopsTooEarly = ClusterStop.of(leavingLast, sbd).stream()
                .anyMatch(stop -> stop.position() != ClusterStop.Position.AFTER_PUSH && (stop.isManual() || hasLiveWork));
        return sbd.isEmpty() && !stopsTooEarly && leavingLast.allowsLeavingLast() ? Optional.empty()
                : Optional.of("the change also affects SBD, a link or a setting that needs a stop. To avoid that, make two changes");
    }

    public static CorosyncChange of(Design before, Design after) {
        return new CorosyncChange(before, after, Adapted.versionOf(after, Optional.empty()));
    }

    /// Whether pcs stops and starts corosync-qdevice on all nodes on the way. Its help asks for a stopped cluster; its code does not.
    ///
    /// Source: pcs 0.11 lib/corosync/config_facade.py (`update_quorum_device`), lib/env.py (`_push_corosync_conf_live`)
    public boolean restartsQuorumDevice() {
        return commands().stream().anyMatch(command -> command.calls("quorum", "device", "update"));
    }

    public List<Outage> outages() {
        return stops.stream().map(stop -> new Outage(stop.reasons(), stop.function().isPresent() && keepsResourcesRunning()
                ? "Maintenance mode keeps the resources running, unmonitored."
                : "All resources stop, unless they are unmanaged or in maintenance." + stopOfGuests())).toList();
    }

    /// The maintenance of a guest node applies to the resources in it, but not to its VM, which runs on another node.
    private String stopOfGuests() {
        return before.nodes().of(Node.Kind.GUEST).findAny().isEmpty() ? ""
                : " The VM of a guest node stops with all its services, even if they or the guest node are in maintenance.";
    }

    /// Returns the risks that a stop has apart from the interruption, a sentence or two each.
    ///
    /// Source: Pacemaker Administration, "Detach and Reattach"
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(rename().flatMap(RenameSteps::risk).stream().toList());
        // pcs checks these only in the stopped cluster.
        warnings.addAll(PcsRefusals.ofChangedLinks(before.topology(), after.topology(), version));
        if (keepsResourcesRunning() && !before.remotes().isEmpty()) {
            warnings.add("Pacemaker's manual forbids a stop in maintenance mode with remote or guest nodes. "
                    + "To follow it, disable their connections and VMs before the stop, and enable them afterwards.");
        }
        return warnings;
    }

    /// Returns the later configuration with the leaving nodes in standby, if they leave only after the push.
    public Optional<Topology> withLeavingNodes() {
        return leavesLast ? Optional.of(LeavingNodesDesign.withNodes(before.topology(), after.topology(), departure.names()))
                : Optional.empty();
    }

    /// The same for a caller that needs nothing else of the change.
    public static Optional<Topology> pushedWithLeavingNodes(Facts before, Facts after) {
        return Departure.between(before, after).names().isEmpty() ? Optional.empty()
                : of(Design.of(before.topology()), Design.of(after.topology())).withLeavingNodes();
    }

    /// Whether `corosync` follows the push, and removes the nodes that this has emptied.
    boolean leavesLast() {
        return leavesLast;
    }

    Departure departure() {
        return departure;
    }

    /// Says which services stay down, until when and why, if nodes must leave before the push; empty if none does.
    ///
    /// @param start the earlier design, with its status if there is one
    public Optional<String> downtime(Facts start) {
        List<String> services = leavesLast || leavingFunction().isEmpty() ? List.of() : departure.strandedServices(start);
        if (services.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("%s %s stopped from the script's %s until its push.".formatted(Names.listed(services, services.size()),
                Count.form(services.size(), "stays", "stay"), leavingFunction().orElseThrow()));
    }

    /// Says why nodes leave before the new ones join or before the push; empty if that order does no harm.
    public Optional<String> whyNodesLeaveFirst() {
        int remaining = before.nodes().clusterNodes().size() - departure.names().size();
        return obstacle.map(reason -> "%s must leave first, so the cluster has only %s for a while: %s."
                .formatted(Names.listed(departure.names()), Count.of(remaining, "node"), reason));
    }

    /// Returns the addresses that pass to new machines between the removal of their nodes and `join`.
    List<Departure.Takeover> takeovers() {
        return leavingFunction().filter(LIVE::equals).isPresent() ? departure.takeovers() : List.of();
    }

    private Optional<String> leavingFunction() {
        return Stream.of(LIVE, STOPPED, JOIN).filter(function -> commandsOf(function).stream().anyMatch(Command::removesNodes)).findFirst();
    }

    /// Whether the change gives a node another id, which pcs may have chosen.
    public boolean changesNodeIds() {
        return commands().stream().anyMatch(NodeNumbering::changesId);
    }

    Optional<String> correctedId(String node) {
        return commands.correctedId(node);
    }

    List<ClusterStop> stops() {
        return stops;
    }

    /// Whether a function of the script stops the cluster in maintenance mode. DLM does not survive a stop of Corosync.
    boolean keepsResourcesRunning() {
        return !stops.isEmpty() && !leavesClusterStopped() && before.resources().clusterStorage().findAny().isEmpty();
    }

    /// Whether manual steps follow the function that stops the cluster, and start it again.
    boolean leavesClusterStopped() {
        return !stops.isEmpty() && stops.getFirst().isManual();
    }

    boolean joinsStopped() {
        return commands.joinsStopped();
    }

    /// Whether corosync.conf is left with the tie breaker that pcs has set for watchdog-only SBD, although nothing needs it any more.
    boolean leavesTieBreakerBehind() {
        return commands.keepsTieBreakerOfPcs() && !TieBreakerState.isRequired(after);
    }

    /// Whether pcs sets the tie breaker although the later design rules it out, so that the cluster would differ from the design.
    boolean contradictsTieBreakerOfPcs() {
        boolean isSetByPcs = TieBreakerState.isRequired(after) && !TieBreakerState.isRequired(before);
        return isSetByPcs && after.topology().cluster().sbd().isPresent() && !SbdValues.leavesTieBreakerToPcs(after.topology())
                && !after.topology().cluster().corosync().isQuorumOptionOn(TieBreakerState.OPTION);
    }

    Optional<RenameSteps> rename() {
        return commands().stream().anyMatch(Command::renamesCluster)
                ? Optional.of(new RenameSteps(before.topology(), after.topology().cluster().name())) : Optional.empty();
    }

    /// The quorum device of the later design.
    Optional<QuorumDevice> device() {
        return after.topology().quorumDevice();
    }

    String qnetdPort() {
        return device().map(device -> device.net().get("port")).orElse(QNETD_PORT);
    }

    Optional<List<String>> deviceAfterRename() {
        return commands.deviceAfterRename();
    }

    boolean hasNewQnetdHost() {
        boolean addsDevice = deviceAfterRename().isPresent() || commands().stream().anyMatch(command -> command.calls("quorum", "device",
                "add"));
        return addsDevice && !before.topology().quorumDevice().flatMap(QuorumDevice::host).equals(device().flatMap(QuorumDevice::host));
    }

    /// Whether a function of the script adds the quorum device, or stops the cluster so that a manual step can add it.
    boolean addsDevice(String function) {
        return commandsOf(function).stream().anyMatch(command -> command.calls("quorum", "device", "add"))
                || !function.equals(LIVE) && deviceAfterRename().isPresent();
    }

    List<Command> commands() {
        return commands.commands();
    }

    /// The commands that a function of the script runs, apart from those that add nodes.
    List<Command> commandsOf(String function) {
        return commands().stream().filter(command -> !command.byHand() && functionOf(command).equals(function)).toList();
    }

    /// New nodes join a cluster that has its new links and quorum device, so `join` has those commands if `corosync` comes later.
    private String functionOf(Command command) {
        if (!command.live()) {
            return joinsStopped() ? JOIN : STOPPED;
        }
        return leavesLast && !joining().isEmpty() && !command.removesNodes() ? JOIN : LIVE;
    }

    Map<String, Set<String>> options() {
        return commands.options();
    }

    Map<String, List<String>> joining() {
        return commands.joining();
    }

    /// Returns empty if SBD stays as it is.
    Optional<SbdChange> sbd() {
        return sbd;
    }

    /// The SBD setup that is in force when the new nodes join.
    Optional<PcsPlan.Watchdogs> sbdOfNewNodes() {
        boolean isEarlier = sbd.filter(change -> !change.precedesJoin()).isPresent();
        return (isEarlier ? PcsPlanner.setupByNames(before.topology(), version) : setup).flatMap(Setup::sbd);
    }

    ClusterStart start() {
        return start;
    }

    boolean staysInMaintenance() {
        return after.topology().cluster().property("maintenance-mode").filter(CibBoolean::isTrue).isPresent();
    }

    /// Where a corosync.conf is not known, who comes and goes still is, and so are the values that the designs specify.
    /// A CIB alone specifies none, so those of the other design stay. A node without an address is reached by its name.
    private static Map<String, String> members(Design design, Design other) {
        Map<String, String> conf = new TreeMap<>();
        List<ClusterNode> nodes = design.topology().all(ClusterNode.class).toList();
        if (other.topology().all(ClusterNode.class).findAny().isEmpty()) {
            return conf;
        }
        boolean borrowsValues = !Differences.knowsCorosyncValues(design) && Differences.knowsCorosyncValues(other);
        conf.putAll(CorosyncValues.withoutNodes(borrowsValues ? other : design));
        for (ClusterNode node : nodes) {
            boolean stays = other.topology().named(ClusterNode.class, node.name()).isPresent();
            List<String> addresses = stays || node.addresses().isEmpty() ? List.of(node.name()) : node.addresses();
            for (int link = 0; link < addresses.size(); link++) {
                conf.put("node %s ring%d_addr".formatted(node.name(), link), addresses.get(link));
            }
        }
        boolean hasDevice = design.topology().quorumDevice().isPresent();
        if (PcsDefaults.twoNode(nodes.size(), design.topology().cluster().corosync().quorum(), hasDevice)) {
            conf.put("quorum two_node", "1");
        }
        return conf;
    }
}
