package org.quorate.fencing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;

/// Lists the ways in which offered changes weaken the fencing of a design, or cause warnings.
final class FencingLaws {

    private static final List<String> WATCHDOG = List.of("watchdog");

    private final Design design;
    private final Facts before;

    FencingLaws(Design design) {
        this.design = design;
        before = Facts.of(design.topology());
    }

    List<String> weakenedBy(List<OfferedChange> changes) {
        List<String> faults = new ArrayList<>();
        for (OfferedChange change : changes) {
            Facts after = Facts.of(change.edit().apply(design).topology());
            Stream.of(lostMethods(after), changedLevels(change, after), inventedValues(after)).flatMap(List::stream).limit(1)
                    .forEach(fault -> faults.add("%s (%s): %s".formatted(change.source(), change.label(), fault)));
        }
        return faults;
    }

    /// @param isExempt tells the warnings that do not follow from a value that Quorate chose
    List<String> newWarnings(List<OfferedChange> changes, BiPredicate<OfferedChange, Finding> isExempt) {
        Set<String> known = warnings(design).map(Finding::rule).collect(Collectors.toCollection(HashSet::new));
        // Nodes that cannot be fenced after a failure are reported only once the cluster keeps its quorum in it.
        if (known.contains("DOM-01")) {
            known.add("DOM-02");
        }
        return changes.stream().flatMap(change -> warnings(change.edit().apply(design))
                .filter(finding -> !known.contains(finding.rule()) && !isExempt.test(change, finding))
                .map(finding -> "%s (%s): %s %s".formatted(change.source(), change.label(), finding.rule(), finding.message()))).toList();
    }

    static Stream<Finding> warnings(Design design) {
        return OfferedChange.CHECKER.check(design, Facts.withoutFixes(design.topology(), Optional.empty())).findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO);
    }

    private List<String> lostMethods(Facts after) {
        List<String> faults = new ArrayList<>();
        FencingMatrix.of(before).byDevice().forEach(row -> FencingMatrix.of(after).byDevice()
                .filter(now -> now.node().element().equals(row.node().element())).forEach(now -> {
                    List<List<String>> kept = methods(now);
                    methods(row).stream().filter(method -> kept.stream().noneMatch(each -> each.containsAll(method)))
                            .forEach(method -> faults.add(row.node().name() + " loses " + method));
                    if (reportsFalseSuccess(now) && !reportsFalseSuccess(row)) {
                        faults.add(row.node().name() + " keeps running after fencing");
                    }
                }));
        return faults;
    }

    private static boolean reportsFalseSuccess(FencingMatrix.ByDevice row) {
        return row.ways().stream().anyMatch(way -> way.verdict().has(Verdict.Cause.PART_OF_POWER));
    }

    private static List<List<String>> methods(FencingMatrix.ByDevice row) {
        return row.possible().stream().filter(way -> !way.verdict().has(Verdict.Cause.PRETENCE))
                .map(way -> way.cells().stream().map(FencingMatrix.Cell::device).toList()).toList();
    }

    /// A fix may change a level that its finding names. A fix or suggestion may repair a level that cannot work. A watchdog level may
    /// get a higher index, and so may the levels behind a new kdump level.
    private List<String> changedLevels(OfferedChange change, Facts after) {
        Set<FencingLevel> failing = FencingMatrix.of(before).byDevice().flatMap(row -> row.ways().stream())
                .filter(way -> !way.verdict().isPossible()).flatMap(way -> way.level().stream()).collect(Collectors.toSet());
        return before.topology().all(FencingLevel.class)
                .filter(level -> !change.subjects().contains(level.id()) && (change.subjects().isEmpty() || !failing.contains(level)))
                .filter(level -> after.topology().find(level.id(), FencingLevel.class).filter(now -> isKept(level, now, after)).isEmpty())
                .map(level -> "changes " + level.name()).toList();
    }

    private boolean isKept(FencingLevel level, FencingLevel now, Facts after) {
        boolean followsKdump = after.topology().all(FencingLevel.class)
                .filter(added -> added.target().equals(level.target()) && before.topology().find(added.id()).isEmpty())
                .flatMap(added -> added.devices().stream()).flatMap(name -> after.fencing().device(name).stream())
                .anyMatch(device -> device.agent() == FenceAgent.KDUMP);
        boolean makesRoom = (followsKdump || level.devices().equals(WATCHDOG)) && now.index().compareTo(level.index()) > 0;
        return level.equals(
                makesRoom ? new FencingLevel(now.id(), level.name(), now.target(), level.index(), now.devices(), now.foreign()) : now);
    }

    private List<String> inventedValues(Facts after) {
        Set<String> values = addressesAndOutlets(after);
        values.removeAll(addressesAndOutlets(before));
        before.topology().all(Host.class).flatMap(host -> host.ports().stream()).forEach(port -> port.address().ifPresent(values::remove));
        return values.stream().filter(value -> !value.contains(OfferedChange.ENTERED)).map(value -> "invents " + value).toList();
    }

    /// An outlet counts if its PDU has an address, so that a device could switch it.
    private static Set<String> addressesAndOutlets(Facts facts) {
        Set<String> values = new TreeSet<>();
        facts.topology().all(Pdu.class).forEach(pdu -> pdu.address().ifPresent(address -> {
            values.add(address);
            facts.topology().all(Host.class).forEach(host -> Outlets.on(pdu, host).forEach(outlet -> values.add(address + "#" + outlet)));
        }));
        facts.topology().all(Host.class).forEach(host -> host.controller().flatMap(ManagementController::address).ifPresent(values::add));
        facts.fencing().devices().forEach(device -> device.address().ifPresent(address -> {
            values.add(address);
            if (device.agent() != FenceAgent.HYPERVISOR) {
                device.ports().values().forEach(ports -> ports.forEach(port -> values.add(address + "#" + port)));
            }
        }));
        return values;
    }
}
