package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.CorosyncCommands.DeviceSetup;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Device;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;

/// What lies between two designs in corosync.conf: its values, the quorum device, and the cluster nodes that come and go.
public final class CorosyncChange {
    static final String LIVE = "corosync";
    static final String STOPPED = "outage";
    static final String JOIN = "join";

    private final Design after;
    private final Optional<Setup> setup;
    private final CorosyncCommands commands;
    private final ClusterStart start;

    /// @param setup of the later design
    CorosyncChange(Design before, Design after, Optional<Setup> setup) {
        this.after = after;
        this.setup = setup;
        Facts old = Facts.of(before.topology());
        Facts now = Facts.of(after.topology());
        Map<String, String> have = CorosyncValues.of(new CorosyncExporter().export(before, ExportOptions.DEFAULT).text());
        Map<String, String> want = CorosyncValues.of(new CorosyncExporter().export(after, ExportOptions.DEFAULT).text());
        Optional<Setup> ofDevice = setup.or(() -> after.topology().quorumDevice()
                .flatMap(_ -> PcsPlanner.setupByNames(after.topology(), Adapted.of(after, Optional.empty()).version())));
        DeviceSetup device = new DeviceSetup(ofDevice.flatMap(Setup::device).map(Device::command).orElse(List.of()),
                ofDevice.map(Setup::byHand).orElse(List.of()));
        TieBreakerState tieBreaker = TieBreakerState.atStart(old, now);
        boolean isConfKnown = !have.isEmpty() && !want.isEmpty();
        commands = isConfKnown ? new CorosyncCommands(have, want, device, tieBreaker)
                : new CorosyncCommands(members(before, after), members(after, before), device, tieBreaker);
        // SBD settings are changed manually, so either delay can be in force.
        start = new ClusterStart(Math.max(old.sbd().startDelay(), now.sbd().startDelay()) / 1000);
    }

    private static CorosyncChange of(Design before, Design after) {
        return new CorosyncChange(before, after, Optional.empty());
    }

    /// Whether pcs stops and starts corosync-qdevice on all nodes on the way. Its help asks for a stopped cluster; its code does not.
    ///
    /// Source: pcs 0.11 lib/corosync/config_facade.py (`update_quorum_device`), lib/env.py (`_push_corosync_conf_live`)
    public static boolean restartsQuorumDevice(Design before, Design after) {
        return of(before, after).commands().stream().anyMatch(command -> command.calls("quorum", "device", "update"));
    }

    /// Changes of corosync.conf that a running cluster does not take, in words.
    public static List<String> outages(Design before, Design after) {
        return of(before, after).commands.reasonsToStop();
    }

    boolean joinsStopped() {
        return commands.joinsStopped();
    }

    /// Whether the nodes change to an odd number, and corosync.conf is left with the tie breaker that pcs has set for an even one.
    boolean leavesTieBreakerBehind() {
        return commands.keepsTieBreakerOfPcs() && after.topology().all(ClusterNode.class).count() % 2 == 1;
    }

    /// The quorum device of the later design.
    Optional<QuorumDevice> device() {
        return after.topology().quorumDevice();
    }

    /// Whether a function of the script adds the quorum device.
    boolean addsDevice(String function) {
        return commandsOf(function).stream().anyMatch(command -> command.calls("quorum", "device", "add"));
    }

    List<Command> commands() {
        return commands.commands();
    }

    /// The commands that a function of the script runs.
    List<Command> commandsOf(String function) {
        return commands().stream().filter(command -> !command.byHand() && function.equals(command.live() ? LIVE : STOPPED)).toList();
    }

    Map<String, Set<String>> options() {
        return commands.options();
    }

    Map<String, List<String>> joining() {
        return commands.joining();
    }

    /// The SBD setup of the later design.
    Optional<PcsPlan.Watchdogs> sbd() {
        return setup.flatMap(Setup::sbd);
    }

    ClusterStart start() {
        return start;
    }

    boolean staysInMaintenance() {
        return after.topology().cluster().property("maintenance-mode").filter(CibBoolean::isTrue).isPresent();
    }

    /// Empty where nothing needs a stop of the cluster.
    Optional<StopOrder> order(List<ObjectChange> changes) {
        return StopOrder.of(commands(), changes, !joining().isEmpty());
    }

    /// All functions of the script, in their order.
    ///
    /// @param pushing those that change the CIB
    List<String> functionsAround(List<String> pushing, boolean pushFirst) {
        List<String> functions = new ArrayList<>();
        if (!commandsOf(LIVE).isEmpty()) {
            functions.add(LIVE);
        }
        int afterLive = functions.size();
        if (!joining().isEmpty()) {
            functions.add(JOIN);
        }
        functions.addAll(pushing);
        if (!commandsOf(STOPPED).isEmpty()) {
            functions.add(pushFirst ? functions.size() : afterLive, STOPPED);
        }
        return functions;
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
