package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.pcs.command.PcsPlan.Device;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlan.Watchdogs;
import org.quorate.finding.LeftOut;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Host;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// How fresh hosts become the cluster: `pcs host auth`, `cluster setup`, `quorum device add`, `stonith sbd`.
///
/// pcs computes `two_node` itself and refuses it as an option. What it cannot set is told.
///
/// Source: pcs/lib/corosync/constants.py (names of options), pcs/usage.py
public final class SetupWords {
    private static final Set<String> TRANSPORT = Set.of("ip_version", "knet_pmtud_interval", "link_mode", "netmtu");
    public static final Set<String> TOTEM = Set.of("block_unlisted_ips", "consensus", "downcheck", "fail_recv_const",
            "heartbeat_failures_allowed", "hold", "join", "max_messages", "max_network_delay", "merge", "miss_count_const", "send_join",
            "seqno_unchanged_const", "token", "token_coefficient", "token_retransmit", "token_retransmits_before_loss_const", "window_size");
    public static final Set<String> QUORUM = Set.of("auto_tie_breaker", "last_man_standing", "last_man_standing_window", "wait_for_all");
    static final Set<String> LINK = Set.of("link_priority", "mcastport", "ping_interval", "ping_precision", "ping_timeout",
            "pong_count", "transport", "bindnetaddr", "broadcast", "mcastaddr", "ttl");
    private static final Set<String> NET = Set.of("algorithm", "connect_timeout", "force_ip_version", "host", "port", "tie_breaker");
    private static final Set<String> NEWER_NET = Set.of("keep_active_partition_tie_breaker", "tls");
    private static final Set<String> SBD = Set.of("SBD_WATCHDOG_TIMEOUT", "SBD_STARTMODE", "SBD_DELAY_START", "SBD_TIMEOUT_ACTION");

    private final Topology topology;
    private final PcsVersion version;
    private final Corosync corosync;
    private final ClusterSoftware software;
    private final List<ClusterNode> nodes;
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final List<String> byHand = new ArrayList<>();

    SetupWords(Topology topology, PcsVersion version) {
        this.version = version;
        this.topology = topology;
        corosync = topology.cluster().corosync();
        software = ClusterSoftware.of(topology);
        nodes = topology.all(ClusterNode.class).toList();
    }

    /// Empty when something that it needs is not known; [#leftOut()] says what.
    Optional<Setup> setup() {
        Optional<String> missing = missing();
        if (missing.isPresent()) {
            leftOut.add(LeftOut.of("Cluster setup. The script only configures a running cluster: " + missing.get() + "."));
            topology.quorumDevice().ifPresent(device -> leftOut.add(LeftOut.of(
                    "Quorum device %s, which is part of the cluster setup. Without it, the cluster's votes differ from the design.".formatted(device.name()))));
            topology.cluster().sbd().ifPresent(_ -> leftOut.add(LeftOut.of("SBD, which is part of the cluster setup"
                    + (topology.cluster().property(PropertySteps.WATCHDOG_TIMEOUT).isEmpty() ? "."
                            : ". The script sets stonith-watchdog-timeout: SBD must already run on all cluster nodes, or Pacemaker stops on them."))));
            return Optional.empty();
        }
        Optional<Device> device = topology.quorumDevice().flatMap(this::device);
        return Optional.of(new Setup(nodes.stream().map(node -> node.addresses().getFirst()).toList(), auth(device), cluster(), device,
                topology.cluster().sbd().or(this::implied).map(this::sbd), byHand));
    }

    /// The setup for the `ha_cluster` role, which rewrites corosync.conf and the SBD settings on every run, whatever is known. Without
    /// addresses it uses the node names.
    public Optional<Setup> setupForRole() {
        Optional<String> missing = missingAddresses();
        missing.ifPresent(reason -> leftOut.add(LeftOut.of("Node addresses: the role uses the node names on a single link instead; " + reason + ".")));
        Optional<Device> device = topology.quorumDevice().flatMap(this::device);
        List<String> addresses = missing.isPresent() ? List.of() : nodes.stream().map(node -> node.addresses().getFirst()).toList();
        return Optional.of(new Setup(addresses, List.of(), cluster(), device, topology.cluster().sbd().or(this::implied).map(this::sbd), byHand));
    }

    /// SBD as far as a CIB shows it: its own settings stand beside the CIB. Pacemaker stops where it is to wait for watchdogs and finds no SBD.
    private Optional<Sbd> implied() {
        SbdFacts found = Facts.of(topology).sbd();
        if (!found.isRunning()) {
            return Optional.empty();
        }
        if (found.disks().value().isPresent()) {
            return found.disks().value().map(disks -> new Sbd(disks, Map.of(), Map.of()));
        }
        if (found.waits() && found.isWithoutDisks()) {
            String half = Long.toString(Math.max(1, found.waitMillis() / 2000));
            leftOut.add(LeftOut.of("SBD is enabled with SBD_WATCHDOG_TIMEOUT=%s (half of %s), because the SBD settings are unknown.".formatted(half, found.option())));
            return Optional.of(new Sbd(List.of(), Map.of("SBD_WATCHDOG_TIMEOUT", half), Map.of()));
        }
        leftOut.add(LeftOut.of("SBD setup: the SBD disks are unknown. Set up SBD on each host before the cluster starts."));
        return Optional.empty();
    }

    List<LeftOut> leftOut() {
        return List.copyOf(leftOut);
    }

    private Optional<String> missing() {
        if (nodes.isEmpty()) {
            return Optional.of("the design has no cluster nodes");
        }
        if (topology.cluster().name().isBlank()) {
            return Optional.of("the cluster has no name");
        }
        if (software.generatesCorosync2()) {
            return Optional.of("pcs cannot set up Corosync 2. Export the formats corosync and crmsh instead");
        }
        return missingAddresses();
    }

    private Optional<String> missingAddresses() {
        List<String> without = nodes.stream()
                .filter(node -> node.addresses().isEmpty() || node.addresses().stream().anyMatch(String::isBlank)).map(ClusterNode::name).toList();
        if (!without.isEmpty()) {
            return Optional.of("give " + Names.listed(without, 3) + " an address on each link (in the window: Cluster > Assign IP addresses)");
        }
        long numbers = nodes.stream().map(node -> node.addresses().size()).distinct().count();
        return numbers > 1 ? Optional.of("the cluster nodes have different numbers of addresses") : Optional.empty();
    }

    private List<String> auth(Optional<Device> device) {
        return Stream.concat(nodes.stream().flatMap(node -> Stream.of(node.name(), "addr=" + node.addresses().getFirst())), device.stream().map(Device::host)).toList();
    }

    private List<List<String>> cluster() {
        List<List<String>> lines = new ArrayList<>(List.of(List.of("cluster", "setup", topology.cluster().name())));
        for (int i = 0; i < nodes.size(); i++) {
            lines.add(Stream.concat(Stream.of(nodes.get(i).name()), nodes.get(i).addresses().stream().map(address -> "addr=" + address)).toList());
            tell(nodes.get(i), i + 1);
        }
        String transport = software.exportedTransport();
        List<String> words = new ArrayList<>(List.of("transport", transport));
        Map<String, String> rest = new LinkedHashMap<>(corosync.totem());
        words.addAll(taken(rest, "", TRANSPORT));
        links().forEach(words::addAll);
        words.addAll(headed("compression", taken(rest, "knet_compression_", Set.of("level", "model", "threshold"))));
        words.addAll(headed("crypto", taken(rest, "crypto_", Set.of("cipher", "hash", "model"))));
        List<String> totem = new ArrayList<>(taken(rest, "", TOTEM));
        if (software.generatesCorosync2()) {
            // only for the ha_cluster role, which writes corosync.conf itself on SLES
            totem.addAll(taken(rest, "", Set.of("rrp_mode")));
        }
        words.addAll(headed("totem", totem));
        rest.remove("cluster_uuid");
        tell(rest, "totem");
        Map<String, String> quorum = new LinkedHashMap<>(corosync.quorum());
        words.addAll(headed("quorum", taken(quorum, "", QUORUM)));
        quorum.remove("provider");
        String twoNode = PcsDefaults.twoNode(nodes.size(), corosync.quorum(), topology.quorumDevice().isPresent()) ? "1" : "0";
        quorum.remove("two_node", twoNode);
        tell(quorum, "quorum");
        if (!corosync.logging().isEmpty() && !corosync.logging().equals(PcsDefaults.logging(topology))) {
            leftOut.add(LeftOut.of("Corosync logging options: pcs writes its own."));
        }
        corosync.subsystems().forEach(subsystem -> tell(subsystem.options(), "logging.logger_subsys " + subsystem.name()));
        corosync.sections().forEach(section -> tell(section.options(), section.path()));
        if (!corosync.layout().isEmpty()) {
            leftOut.add(LeftOut.of("Comments and layout of the imported corosync.conf: pcs generates a new file."));
        }
        lines.add(words);
        return lines;
    }

    private void tell(ClusterNode node, int number) {
        node.nodeId().filter(id -> !id.equals(Integer.toString(number))).ifPresent(id -> leftOut.add(LeftOut.of(node.id(),
                "Node ID " + id + " of " + node.name() + ": pcs numbers the nodes in order from 1, so the node gets ID " + number + ".")));
        node.votes().filter(votes -> votes != 1).ifPresent(votes -> leftOut.add(LeftOut.of(node.id(),
                "The " + votes + " votes of " + node.name() + ": pcs cannot set node votes.")));
        node.votes().filter(votes -> votes != 1).ifPresent(votes -> byHand.add("node " + node.name() + " quorum_votes=" + votes));
        node.corosync().forEach((name, value) -> byHand.add("node " + node.name() + " " + name + "=" + value));
        node.corosync().forEach((name, value) -> leftOut.add(LeftOut.of(node.id(),
                "The option " + name + "=" + value + " of " + node.name() + " in the Corosync node list: pcs cannot set it.")));
    }

    private void tell(Map<String, String> options, String section) {
        tell(options, section, "");
    }

    private void tell(Map<String, String> options, String section, String number) {
        options.forEach((name, value) -> byHand.add(section.replace('.', ' ') + number + " " + name + "=" + value));
        options.forEach((name, value) -> leftOut.add(LeftOut.of("The option " + name + "=" + value + " in the Corosync section " + section + ": pcs cannot set it.")));
    }

    private List<List<String>> links() {
        List<List<String>> result = new ArrayList<>();
        for (Corosync.Link link : corosync.links()) {
            Map<String, String> rest = options(link);
            List<String> options = taken(rest, "", LINK);
            tell(rest, "totem.interface", " " + link.number());
            if (!options.isEmpty()) {
                result.add(headed("link", Stream.concat(Stream.of("linknumber=" + link.number()), options.stream()).toList()));
            }
        }
        List<Integer> numbers = corosync.links().stream().map(Corosync.Link::number).toList();
        if (!numbers.equals(IntStream.range(0, numbers.size()).boxed().toList())) {
            leftOut.add(LeftOut.of("Corosync link numbers: pcs numbers the links from 0."));
        }
        return result;
    }

    /// The options of a link by their names in pcs.
    static Map<String, String> options(Corosync.Link link) {
        Map<String, String> options = new LinkedHashMap<>();
        link.options().forEach((name, value) -> options.put(name.replaceFirst("^knet_", ""), value));
        return options;
    }

    private Optional<Device> device(QuorumDevice device) {
        if (device.host().isEmpty()) {
            leftOut.add(LeftOut.of(device.id(), "Quorum device " + device.name() + ": its qnetd host is unknown."));
            return Optional.empty();
        }
        Map<String, String> rest = new LinkedHashMap<>(device.options());
        List<String> words = new ArrayList<>(List.of("quorum", "device", "add"));
        words.addAll(taken(rest, "", Set.of("sync_timeout", "timeout")));
        rest.remove("votes", device.algorithm().filter("ffsplit"::equals).isPresent() ? "1" : "");
        tell(rest, "quorum.device");
        words.addAll(List.of("model", device.model()));
        Map<String, String> net = new LinkedHashMap<>(device.net());
        words.addAll(taken(net, "", NET));
        net.remove("tls", "on");
        List<String> newer = taken(net, "", NEWER_NET);
        if (version.hasNewerQuorumDeviceOptions()) {
            words.addAll(newer);
        } else {
            newer.forEach(option -> byHand.add("quorum device net " + option));
            newer.forEach(option -> leftOut.add(LeftOut.of(device.id(), "The option " + option + " of the quorum device needs pcs 0.10.18, "
                    + "0.11.7 or later. If the nodes have such a release, use --target pcs-0.11.7.")));
        }
        tell(net, "quorum.device.net");
        words.addAll(headed("heuristics", Pairs.of(device.heuristics())));
        return Optional.of(new Device(device.host().get(), words));
    }

    private Watchdogs sbd(Sbd sbd) {
        Map<String, String> rest = new LinkedHashMap<>(sbd.options());
        List<String> enable = new ArrayList<>(List.of("stonith", "sbd", "enable"));
        Optional.ofNullable(rest.remove("SBD_WATCHDOG_DEV")).ifPresentOrElse(device -> enable.add("watchdog=" + device),
                () -> nodes.forEach(node -> topology.find(node.machine(), Host.class).flatMap(Host::watchdog).filter(path -> path.startsWith("/"))
                        .ifPresent(path -> enable.add("watchdog=" + path + "@" + node.name()))));
        sbd.disks().forEach(disk -> enable.add("device=" + disk));
        enable.addAll(taken(rest, "", SBD));
        rest.remove("SBD_DEVICE");
        rest.forEach((name, value) -> leftOut.add(LeftOut.of("The option " + name + "=" + value + " of SBD: pcs cannot set it.")));
        List<String> header = sbd.header().entrySet().stream().map(time -> (time.getKey().equals("msgwait") ? "msgwait-timeout" : time.getKey() + "-timeout")
                + "=" + time.getValue()).toList();
        Map<String, List<String>> disks = new LinkedHashMap<>();
        sbd.disks().forEach(disk -> disks.put(disk, Stream.concat(Stream.of("stonith", "sbd", "device", "setup", "device=" + disk), header.stream()).toList()));
        String property = topology.cluster().spelling(PropertySteps.WATCHDOG_TIMEOUT);
        return new Watchdogs(disks, enable, topology.cluster().property(property).map(value -> property + "=" + value),
                Facts.of(topology).sbd().startDelay() / 1000);
    }

    /// The options with known names behind a prefix, taken out of the map, without the prefix.
    private static List<String> taken(Map<String, String> options, String prefix, Set<String> names) {
        List<String> words = new ArrayList<>();
        names.stream().sorted().filter(name -> options.containsKey(prefix + name)).forEach(name -> words.add(name + "=" + options.remove(prefix + name)));
        return words;
    }

    private static List<String> headed(String keyword, List<String> options) {
        return options.isEmpty() ? List.of() : Stream.concat(Stream.of(keyword), options.stream()).toList();
    }
}
