package org.quorate.compose.fencing;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.FencingSetup.Consent;
import org.quorate.compose.fencing.FencingTable.LevelColumn;
import org.quorate.model.FencingLevel;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports something in a fencing setup that needs the user's attention.
///
/// @param nodes the names of the affected nodes
public record SetupNotice(Kind kind, List<String> nodes, String text) {

    private static final int MOST_NAMES = 3;

    public enum Kind {
        /// Two nodes have a value that must be unique.
        CONFLICT,
        MISSING_VALUES,
        /// A level has no shared disk.
        MISSING_DISK,
        /// Nodes are read-only until [Consent#OVERRIDE] is given.
        LOCKED,
        /// Nodes keep other fencing until [Consent#ALL_NODES] is given.
        DIFFERENT,
        /// Remote nodes newly rely on their watchdogs.
        REMOTE_WATCHDOG,
        DISABLED
    }

    public static List<SetupNotice> of(FencingTable table) {
        FencingSetup setup = table.setup();
        return Stream
                .of(conflict(table), missing(table), disk(setup), locked(setup), different(setup), remoteWatchdog(setup), disabled(setup))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<SetupNotice> of(Kind kind, Stream<Node> affected, Function<List<String>, String> text) {
        List<String> names = affected.map(Node::name).distinct().toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(new SetupNotice(kind, names, text.apply(names)));
    }

    private static String listed(List<String> names) {
        return Names.listed(names, MOST_NAMES);
    }

    private static Optional<SetupNotice> conflict(FencingTable table) {
        return table.valueColumns().stream().map(LevelColumn::column).flatMap(column -> table.setup().nodes().stream()
                .map(node -> table.sharing(column, node)).filter(nodes -> nodes.size() > 1)
                .flatMap(nodes -> of(Kind.CONFLICT, nodes.stream(), names -> "%s have the same %s. Fencing can power off the wrong node."
                        .formatted(listed(names), column.kind().noun())).stream())).findFirst();
    }

    private static Optional<SetupNotice> missing(FencingTable table) {
        FencingSetup setup = table.setup();
        Map<ValueColumn.Kind, Set<Object>> gaps = new EnumMap<>(ValueColumn.Kind.class);
        Set<Node> nodes = new LinkedHashSet<>();
        Set<String> levels = new LinkedHashSet<>();
        for (Node node : setup.nodes()) {
            for (LevelColumn each : table.valueColumns()) {
                ValueColumn column = each.column();
                if (table.isMissing(each, node)) {
                    gaps.computeIfAbsent(column.kind(), _ -> new HashSet<>()).add(column.kind() == ValueColumn.Kind.PDU_ADDRESS
                            ? setup.values(node).outlet(column.supply()).pdu() : List.of(node, column));
                    nodes.add(node);
                    levels.add(Integer.toString(setup.levels().indexOf(each.level()) + 1));
                }
            }
        }
        int count = gaps.values().stream().mapToInt(Set::size).sum();
        return of(Kind.MISSING_VALUES, nodes.stream(), names -> "%s %s missing. Until %s entered, %s %s no %slevel %s.".formatted(
                Names.listed(gaps.entrySet().stream().map(gap -> gap.getKey().counted(gap.getValue().size())).toList()),
                Count.form(count, "is", "are"), Count.form(count, "it is", "they are"),
                names.size() > MOST_NAMES ? Count.of(names.size(), "node") : listed(names), Count.form(names.size(), "has", "have"),
                nodes.stream().allMatch(setup::isWritten) ? "" : "complete ",
                levels.stream().sorted().collect(Collectors.joining(" or "))));
    }

    private static Optional<SetupNotice> disk(FencingSetup setup) {
        return setup.levels().stream().filter(level -> level.used().contains(PlannedLevel.Setting.DISKS))
                .flatMap(level -> of(Kind.MISSING_DISK, setup.nodes().stream().filter(node -> setup.isIncomplete(level, node)),
                        _ -> "Level %d has no shared disk. Enter a device path.".formatted(setup.levels().indexOf(level) + 1)).stream())
                .findFirst();
    }

    private static Optional<SetupNotice> locked(FencingSetup setup) {
        boolean byName = setup.nodes().stream().filter(setup::isLocked).flatMap(node -> setup.existing().of(node).levels().stream())
                .allMatch(level -> level.target() instanceof FencingLevel.NodeTarget);
        return of(Kind.LOCKED, setup.nodes().stream().filter(setup::isLocked), names -> "%s %s read-only: %s.".formatted(
                listed(names), Count.form(names.size(), "is", "are"),
                byName ? "one fencing method is used more than once" : "the fencing levels are targeted by pattern or attribute"));
    }

    private static Optional<SetupNotice> different(FencingSetup setup) {
        List<Node> kept = setup.nodes().stream().filter(node -> !setup.isAligned(node)).toList();
        if (kept.isEmpty()) {
            return Optional.empty();
        }
        Topology asPlanned = setup.result().design().topology();
        Topology forAll = setup.with(Consent.ALL_NODES).result().design().topology();
        if (asPlanned.equals(forAll)) {
            return Optional.empty();
        }
        Fencing planned = Facts.of(asPlanned).fencing();
        Fencing aligned = Facts.of(forAll).fencing();
        return of(Kind.DIFFERENT, kept.stream().filter(node -> !steps(planned, node).equals(steps(aligned, node))),
                names -> "%s %s not use these levels yet.".formatted(listed(names), Count.form(names.size(), "does", "do")));
    }

    private static List<Map.Entry<Boolean, Set<String>>> steps(Fencing fencing, Node node) {
        return fencing.steps(node.name()).stream().map(step -> Map.entry(step.level().isPresent(), Set.copyOf(step.devices()))).toList();
    }

    private static Optional<SetupNotice> remoteWatchdog(FencingSetup setup) {
        Stream<Node> added = setup.level(FencingMethod.WATCHDOG).stream().flatMap(level -> setup.nodes().stream()
                .filter(node -> !node.isClusterNode() && setup.isWritten(node) && setup.gives(level, node))
                .filter(node -> setup.existing().of(node).devices(FencingMethod.WATCHDOG).isEmpty()));
        return of(Kind.REMOTE_WATCHDOG, added,
                names -> "Set up a watchdog and sbd on %s. Otherwise, resources can run twice. %s".formatted(listed(names),
                        RemoteWatchdogs.LIMIT));
    }

    private static Optional<SetupNotice> disabled(FencingSetup setup) {
        boolean disabled = !setup.existing().facts().fencing().isEnabled() && !setup.has(Consent.ENABLE_FENCING);
        return of(Kind.DISABLED, setup.nodes().stream().filter(_ -> disabled), _ -> "Fencing is disabled for the whole cluster.");
    }
}
