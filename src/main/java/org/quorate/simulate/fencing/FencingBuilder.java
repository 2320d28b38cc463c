package org.quorate.simulate.fencing;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.fencing.LevelFactory;
import org.quorate.fencing.Outlets;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;

/// Adds fencing methods to the nodes of a design. A new method follows those that a node already has.
public final class FencingBuilder {

    private final Design design;
    private final Facts facts;
    private final FencingDraft draft;
    private final LevelAppender levels;
    private boolean enablesWatchdog;

    public FencingBuilder(Design design) {
        this.design = design;
        facts = Facts.of(design.topology());
        draft = new FencingDraft(design);
        levels = new LevelAppender(facts, draft);
    }

    /// @param address empty: the user must still enter it
    public FencingBuilder addBmc(Node node, Optional<String> address, DeviceLogin login) {
        String name = draft.freeName(FenceDevices.nameFor(node.name()));
        return addDevice(node, FenceDevices.bmc(draft.freeId(Primitive.class, name), name, node.name(), address, login));
    }

    /// Adds or replaces a device that targets the node.
    public FencingBuilder addDevice(Node node, Primitive device) {
        draft.put(device);
        levels.addMethod(node, List.of(device.name()));
        return this;
    }

    /// Gives each node one level with all PDUs of its host. Skips a node unless all its outlets are known.
    public FencingBuilder addOutlets(List<Node> nodes) {
        Map<Pdu, Map<String, List<String>>> outlets = new LinkedHashMap<>();
        for (Node node : nodes) {
            for (Pdu pdu : pdusOf(node)) {
                outlets.computeIfAbsent(pdu, _ -> new LinkedHashMap<>()).put(node.name(), Outlets.on(pdu, host(node).orElseThrow()));
            }
        }
        Map<Pdu, String> devices = new HashMap<>();
        outlets.forEach((pdu, ofNodes) -> devices.put(pdu, providePduDevice(pdu, ofNodes)));
        nodes.stream().filter(node -> !pdusOf(node).isEmpty())
                .forEach(node -> levels.addMethod(node, pdusOf(node).stream().map(devices::get).toList()));
        return this;
    }

    /// Adds a level, even if it is the node's only method.
    public FencingBuilder addLevel(Node node, List<String> devices) {
        levels.addLevel(node, devices, 1);
        return this;
    }

    /// Adds a level that is tried before all other methods of the node.
    public FencingBuilder addFirstLevel(Node node, List<String> devices) {
        levels.addFirstLevel(node, devices);
        return this;
    }

    /// Adds the watchdog as the last method. If that enables watchdog fencing, all cluster nodes get it, because all of them run sbd.
    public FencingBuilder addWatchdog(List<Node> wanted) {
        enablesWatchdog = !facts.fencing().isByWatchdog();
        Set<Node> nodes = new LinkedHashSet<>(enablesWatchdog ? facts.nodes().clusterNodes() : List.of());
        nodes.addAll(wanted);
        nodes.removeIf(node -> !hasRoom(facts, node));
        for (Node node : nodes) {
            host(node).filter(host -> host.watchdog().isEmpty())
                    .ifPresent(host -> draft.put(host.withWatchdog(Optional.of(SbdSetup.watchdogDevice(design)))));
            levels.addMethod(node, List.of(Fencing.WATCHDOG));
        }
        SbdSetup.listInWatchdogDevice(facts, draft, List.copyOf(nodes));
        return this;
    }

    public Design build() {
        levels.write();
        Design built = draft.design();
        return complete(design, enablesWatchdog ? SbdSetup.diskless(built, facts, SbdSetup.watchdogTimeout(facts, false)) : built);
    }

    /// Whether a node can get another level.
    public static boolean hasRoom(Facts facts, Node node) {
        return LevelAppender.lastIndex(facts, node) < LevelFactory.LAST;
    }

    /// Returns those of some nodes that watchdog fencing can be added to; none if the cluster cannot use it without disks.
    public static List<Node> needingWatchdog(Facts facts, List<Node> nodes) {
        if (facts.sbd().hasDisks() || !facts.fencing().isEnabled() || !SbdSetup.isSafeWithoutDisks(facts)) {
            return List.of();
        }
        return nodes.stream().filter(node -> !facts.fencing().isByWatchdog(node) && hasRoom(facts, node))
                .filter(node -> node.isClusterNode() || FenceAvailability.of(facts).canFence(node)).toList();
    }

    /// Adds the delay and the timeouts that a change of fencing makes necessary.
    public static Design complete(Design before, Design after) {
        if (after.equals(before)) {
            return before;
        }
        Facts facts = Facts.of(after.topology());
        Design delayed = FenceRace.withoutNewRace(before, after, facts);
        return SbdSetup.withSufficientTimes(before, delayed, delayed == after ? facts : Facts.of(delayed.topology()));
    }

    /// Extends a device that controls the PDU, or else creates one.
    private String providePduDevice(Pdu pdu, Map<String, List<String>> outlets) {
        Primitive device = facts.fencing().devices().stream()
                .filter(each -> each.enabled() && each.agent() == FenceAgent.OUTLET)
                .filter(each -> facts.fenceWiring().pdu(each).equals(Optional.of(pdu)))
                .flatMap(each -> extended(each, outlets).stream()).findFirst().orElseGet(() -> newPduDevice(pdu, outlets));
        draft.put(device);
        return device.name();
    }

    private Optional<Primitive> extended(FenceDevice device, Map<String, List<String>> outlets) {
        FenceTargets targets = FenceTargets.of(draft.device(device.name()).orElseThrow(), device.description());
        if (outlets.entrySet().stream().anyMatch(node -> targets.add(node.getKey(), node.getValue()).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(targets.extend(outlets));
    }

    private Primitive newPduDevice(Pdu pdu, Map<String, List<String>> outlets) {
        String name = draft.freeName(FenceDevices.nameFor(pdu.name()));
        DeviceLogin login = DeviceLogin.PDU.orAsIn(facts.topology(), FenceDevices.PDU_AGENT);
        return FenceDevices.pdu(draft.freeId(Primitive.class, name), name, pdu, login, outlets);
    }

    private List<Pdu> pdusOf(Node node) {
        return host(node).map(host -> Outlets.pdusOf(host, design.topology())).orElse(List.of());
    }

    private Optional<Host> host(Node node) {
        return design.topology().find(node.machine(), Host.class);
    }
}
