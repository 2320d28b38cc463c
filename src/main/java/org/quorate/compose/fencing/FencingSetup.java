package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.fencing.LevelFactory;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.LevelAppender;
import org.quorate.simulate.fencing.SbdSetup;

/// The fencing that a user plans for some nodes: ordered levels, and values per node. Immutable.
///
/// A new level is appended for each node. Nodes that differ keep their differences until [Consent#ALL_NODES] is given.
public final class FencingSetup {

    /// Changes that are made only on request.
    public enum Consent {
        /// Nodes whose fencing differs from the levels get these levels.
        ALL_NODES,
        /// Nodes without any fence device get these levels.
        UNFENCED_NODES,
        /// Levels by name replace levels by pattern or attribute, and other custom levels.
        OVERRIDE,
        ENABLE_FENCING
    }

    private final ExistingFencing existing;
    private final List<Node> nodes;
    private final List<PlannedLevel> levelsAsRead;
    private final List<PlannedLevel> levels;
    private final Map<Node, NodeValues> values;
    private final Map<String, String> pduAddresses;
    private final Set<Consent> consents;

    private FencingSetup(ExistingFencing existing, List<Node> nodes, List<PlannedLevel> levelsAsRead, List<PlannedLevel> levels,
            Map<Node, NodeValues> values, Map<String, String> pduAddresses, Set<Consent> consents) {
        this.existing = existing;
        this.nodes = List.copyOf(nodes);
        this.levelsAsRead = levelsAsRead;
        this.levels = levels.stream().sorted(Comparator.comparing(level -> level.method() == FencingMethod.WATCHDOG)).toList();
        this.values = Map.copyOf(values);
        this.pduAddresses = Map.copyOf(pduAddresses);
        this.consents = Set.copyOf(consents);
    }

    /// The existing fencing of all cluster nodes and remote nodes.
    public static FencingSetup of(Design design, Facts facts) {
        ExistingFencing existing = new ExistingFencing(design, facts);
        List<PlannedLevel> levels = existing.levels(existing.nodes());
        FencingSetup read = new FencingSetup(existing, existing.nodes(), levels, levels, Map.of(), Map.of(), Set.of());
        // Without any fencing, start with the usual first level, provided that it changes nothing until a value is entered.
        return read.nextMethod().filter(_ -> levels.isEmpty()).map(read::adding).filter(first -> !first.result().changesDesign())
                .orElse(read);
    }

    /// The same with the likely answers of a new design: IPMI if there is no fencing yet, the levels for each node without fencing,
    /// and an address for each BMC that lacks one.
    public static FencingSetup proposed(Design design, Facts facts) {
        FencingSetup setup = of(design, facts);
        if (DesignOrigin.isImported(design.topology())) {
            return setup;
        }
        if (setup.levels.isEmpty() && setup.nextMethod().equals(Optional.of(FencingMethod.IPMI))) {
            setup = setup.adding(FencingMethod.IPMI);
        }
        Map<ElementId, String> addresses = Numbering.proposedForBmcs(design, facts);
        for (Node node : setup.nodes) {
            Optional<String> address = node.machine().map(addresses::get);
            if (address.isPresent() && setup.values(node).bmc().isEmpty() && !setup.isLocked(node)) {
                setup = setup.with(node, setup.values(node).withBmc(address.get()));
            }
        }
        return setup.with(Consent.UNFENCED_NODES);
    }

    /// The design as it was read.
    public Design design() {
        return existing.design();
    }

    public List<Node> allNodes() {
        return existing.nodes();
    }

    /// The nodes that are selected directly or by their machine.
    public List<Node> nodesAmong(Collection<ElementId> selected) {
        return allNodes().stream()
                .filter(node -> selected.contains(node.element()) || node.machine().filter(selected::contains).isPresent()).toList();
    }

    /// The nodes that the setup applies to.
    public List<Node> nodes() {
        return nodes;
    }

    /// The same setup for other nodes. Levels that were not edited are read again.
    public FencingSetup forNodes(List<Node> others) {
        List<PlannedLevel> read = existing.levels(others);
        return new FencingSetup(existing, others, read, levels.equals(levelsAsRead) ? read : levels, values, pduAddresses, consents);
    }

    public List<PlannedLevel> levels() {
        return levels;
    }

    /// The methods that a level can change to, including its own.
    ///
    /// @param index the number of levels, for a new level
    public List<FencingMethod> methodsFor(int index) {
        List<FencingMethod> others =
                IntStream.range(0, levels.size()).filter(each -> each != index).mapToObj(each -> levels.get(each).method()).toList();
        return Stream.of(FencingMethod.values())
                .filter(method -> index < levels.size() && levels.get(index).method() == method
                        || !others.contains(method) && !(method.isSbd() && others.stream().anyMatch(FencingMethod::isSbd))
                                && nodes.stream().anyMatch(node -> applies(method, node)))
                .toList();
    }

    /// The method that usually comes next; empty if every method is in use.
    public Optional<FencingMethod> nextMethod() {
        List<FencingMethod> free = methodsFor(levels.size());
        boolean hasVms = nodes.stream().anyMatch(node -> !FencingMethod.IPMI.suits(node, design().topology()));
        FencingMethod sbd = sbdMethod().orElse(FencingMethod.WATCHDOG);
        return Stream.concat(Stream.of(FencingMethod.IPMI, FencingMethod.PDU, hasVms ? FencingMethod.HYPERVISOR : sbd, sbd), free.stream())
                .filter(free::contains).findFirst();
    }

    /// The kind of SBD that suits the cluster; empty if a level already uses SBD.
    public Optional<FencingMethod> sbdMethod() {
        boolean needsDisk = existing.facts().sbd().hasDisks() || !SbdSetup.isSafeWithoutDisks(existing.facts());
        return Optional.of(needsDisk ? FencingMethod.SBD_DISK : FencingMethod.WATCHDOG)
                .filter(methodsFor(levels.size())::contains);
    }

    /// kdump becomes the first level, because any other method would end the dump. Other methods are appended.
    public FencingSetup adding(FencingMethod method) {
        return changing(all -> all.add(method == FencingMethod.KDUMP ? 0 : all.size(), existing.level(method, nodes)));
    }

    public FencingSetup removing(int index) {
        return changing(all -> all.remove(index));
    }

    public FencingSetup moving(int from, int to) {
        return changing(all -> all.add(to, all.remove(from)));
    }

    public FencingSetup withMethod(int index, FencingMethod method) {
        return method == FencingMethod.KDUMP ? removing(index).adding(method)
                : changing(all -> all.set(index, existing.level(method, nodes)));
    }

    /// @throws IllegalArgumentException if the text is no value for the setting
    public FencingSetup with(int index, Setting setting, String text) {
        PlannedLevel old = levels.get(index);
        PlannedLevel edited = old.with(setting, text);
        // SBD with and without disks have different default timeouts.
        boolean takesDefault = edited.method() != old.method() && old.get(Setting.TIMEOUT).equals(defaultTimeout(old));
        PlannedLevel level = takesDefault ? edited.with(Setting.TIMEOUT, defaultTimeout(edited).orElseThrow()) : edited;
        return changing(all -> all.set(index, level));
    }

    private Optional<String> defaultTimeout(PlannedLevel level) {
        return existing.level(level.method(), nodes).get(Setting.TIMEOUT);
    }

    private FencingSetup changing(Consumer<List<PlannedLevel>> change) {
        List<PlannedLevel> changed = new ArrayList<>(levels);
        change.accept(changed);
        return new FencingSetup(existing, nodes, levelsAsRead, changed, values, pduAddresses, consents);
    }

    public FencingSetup with(Consent consent) {
        return new FencingSetup(existing, nodes, levelsAsRead, levels, values, pduAddresses,
                Stream.concat(consents.stream(), Stream.of(consent)).collect(Collectors.toSet()));
    }

    FencingSetup with(Node node, NodeValues entered) {
        Map<Node, NodeValues> changed = new HashMap<>(values);
        changed.put(node, entered);
        return new FencingSetup(existing, nodes, levelsAsRead, levels, changed, pduAddresses, consents);
    }

    FencingSetup withPduAddress(String pdu, String address) {
        return new FencingSetup(existing, nodes, levelsAsRead, levels, values, Changes.option(pduAddresses, pdu, Optional.of(address)),
                consents);
    }

    /// The names of the secrets that fence devices already use.
    public List<String> secrets() {
        return design().topology().fenceDevices().flatMap(device -> DeviceSettings.read(device, Setting.SECRET).stream()).distinct()
                .toList();
    }

    /// The device paths of the design's shared volumes.
    public List<String> sharedDisks() {
        return design().topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .flatMap(lun -> lun.device().stream()).distinct().toList();
    }

    /// How long Pacemaker waits for the watchdog of a level, in ms.
    public long watchdogWait(PlannedLevel level) {
        return existing.facts().sbd().waits() && level.equals(existing.level(level.method(), nodes)) ? existing.facts().sbd().waitMillis()
                : 2000L * Integer.parseInt(level.get(Setting.TIMEOUT).orElseThrow());
    }

    /// Computes the design with this setup.
    public FencingResult result() {
        return new FencingWriter(this).write();
    }

    /// The whole setup as one step, for the design that was read.
    public Edit edit() {
        Design after = result().design();
        return Edit.of("Set up fencing", _ -> after);
    }

    ExistingFencing existing() {
        return existing;
    }

    boolean has(Consent consent) {
        return consents.contains(consent);
    }

    NodeValues values(Node node) {
        return values.getOrDefault(node, existing.values(node));
    }

    String pduAddress(String pdu) {
        String entered = pduAddresses.get(pdu);
        return entered != null ? entered : existing.pduAddress(pdu);
    }

    Optional<PlannedLevel> level(FencingMethod method) {
        return levels.stream().filter(level -> level.method() == method).findFirst();
    }

    /// Whether a node's levels end too high for the new ones to be appended.
    boolean lacksRoom(Node node) {
        long added = methods(levels).stream().filter(this::isNew).count();
        return !isRearranged() && LevelAppender.lastIndex(existing.facts(), node) + added > LevelFactory.LAST;
    }

    boolean applies(FencingMethod method, Node node) {
        return method.suits(node, design().topology()) || !existing.of(node).devices(method).isEmpty();
    }

    boolean isLocked(Node node) {
        return existing.of(node).custom() && !has(Consent.OVERRIDE);
    }

    /// Whether the user has moved, replaced or removed a level, and not only added some.
    boolean isRearranged() {
        List<FencingMethod> read = methods(levelsAsRead);
        List<FencingMethod> appended = Stream.concat(read.stream(), methods(levels).stream()).distinct()
                .sorted(Comparator.comparing((FencingMethod method) -> method != FencingMethod.KDUMP || !isNew(method))
                        .thenComparing(method -> method == FencingMethod.WATCHDOG))
                .toList();
        return !methods(levels).equals(appended);
    }

    private static List<FencingMethod> methods(List<PlannedLevel> levels) {
        return levels.stream().map(PlannedLevel::method).toList();
    }

    boolean isNew(FencingMethod method) {
        return !methods(levelsAsRead).contains(method);
    }

    /// Whether the user has asked for exactly the listed levels on a node. Entering a value for a node without fencing does that too.
    boolean isAligned(Node node) {
        NodeFencing present = existing.of(node);
        return has(Consent.ALL_NODES) || present.custom() || present.devices().isEmpty() && (isEdited(node) || has(Consent.UNFENCED_NODES));
    }

    /// Whether the devices of a level are written for a node. Otherwise the node keeps what it has, or lacks, of that method.
    boolean gives(PlannedLevel level, Node node) {
        return isAligned(node) || isNew(level.method()) && !lacksRoom(node) || isEdited(level, node);
    }

    private boolean isEdited(Node node) {
        return levels.stream().anyMatch(level -> isEdited(level, node));
    }

    /// Whether the devices and levels of a node are written.
    boolean isWritten(Node node) {
        return !isLocked(node) && (isAligned(node) || isEdited(node) || !methods(levels).equals(methods(levelsAsRead)));
    }

    /// Whether the user has changed a value on which a level of a node depends.
    boolean isEdited(PlannedLevel level, Node node) {
        return !values(node).agrees(existing.values(node), level.method())
                || level.method() == FencingMethod.PDU
                        && values(node).pdus().stream().anyMatch(pdu -> !pduAddress(pdu).equals(existing.pduAddress(pdu)));
    }

    /// Whether a level applies to a node but lacks a value. An existing device counts as complete unless the design shows a gap.
    /// kdump alone fences nothing, so it is incomplete until the node has another level.
    boolean isIncomplete(PlannedLevel level, Node node) {
        NodeValues own = values(node);
        boolean exists = !existing.of(node).devices(level.method()).isEmpty() && !isEdited(level, node);
        return applies(level.method(), node) && switch (level.method()) {
            case IPMI -> own.bmc().isEmpty() && !(exists && existing.devices(node, FencingMethod.IPMI)
                    .noneMatch(device -> FenceLogin.lacking(device).contains(FenceLogin.ADDRESS)));
            case PDU -> own.outlets().isEmpty() ? !exists
                    : own.outlets().stream()
                            .anyMatch(outlet -> outlet.pdu().isEmpty() || outlet.number().isEmpty() || pduAddress(outlet.pdu()).isEmpty());
            case HYPERVISOR -> !exists && (own.vm().isEmpty() || level.needsAddress() && own.hypervisor().isEmpty());
            case SCSI, SBD_DISK -> !exists && level.disks().isEmpty();
            case KDUMP -> !exists && levels.stream().noneMatch(other -> other.method() != FencingMethod.KDUMP && has(other, node));
            case WATCHDOG, OTHER -> false;
        };
    }

    /// Whether a node has the devices of a level afterwards.
    private boolean has(PlannedLevel level, Node node) {
        return gives(level, node) ? applies(level.method(), node) && !isIncomplete(level, node)
                : !existing.of(node).devices(level.method()).isEmpty();
    }
}
