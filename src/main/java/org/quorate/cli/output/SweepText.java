package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.sweep.NodeReturn;
import org.quorate.simulate.sweep.Pinged;
import org.quorate.simulate.sweep.RecoveryTimes;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Prints the result of `sweep`: the verdict, the warnings that affect it, the harmful failures, and the cluster's reserves.
final class SweepText {

    private static final int NAMED = 6;
    private static final int NAMED_ELSEWHERE = 3;

    private final Facts facts;
    private final WhatIf whatIf;
    private final SweepResult result;
    private final GoalMatrix goals;
    private final TextOutput out;
    private final List<Failure> singles;
    /// The cluster restarts a VM that crashes, so the lasting loss of one is no single point of failure.
    private final List<Failure> destroyedVms;
    /// The services that miss a goal for a cause that is already printed, by the failure.
    private final Map<List<Part>, Set<String>> explained = new HashMap<>();

    SweepText(Facts facts, WhatIf whatIf, SweepResult result, GoalMatrix goals, List<GoalCause> printed, TextOutput out) {
        printed.stream().flatMap(cause -> cause.misses().stream()).filter(miss -> miss.trial().effect().isDown())
                .forEach(miss -> explained.computeIfAbsent(miss.trial().failure().parts(), _ -> new HashSet<>()).add(miss.service()
                        .name()));
        this.goals = goals;
        this.facts = facts;
        this.whatIf = whatIf;
        this.result = result;
        this.out = out;
        List<Failure> all = result.failures().stream().filter(failure -> failure.events().size() == 1).toList();
        singles = all.stream().filter(failure -> !Endpoints.of(facts).isManagedVm(failure.failed().getFirst())).toList();
        destroyedVms = all.stream().filter(failure -> Endpoints.of(facts).isManagedVm(failure.failed().getFirst())).toList();
    }

    /// Returns whether `--verbose` would print more.
    ///
    /// @param returns empty if they were not simulated
    boolean print(Caveats caveats, SizingReport sizing, List<Pinged> pinged, List<NodeReturn> returns, Optional<HeadroomReport> headroom,
            LastingFaultsReport lasting) {
        if (caveats.printOpening(out)) {
            return false;
        }
        CutSetTable cuts = new CutSetTable(whatIf.words(), result, out);
        FencingReport fencing = new FencingReport(facts);
        QuorumReport quorum = new QuorumReport(facts);
        List<NodeReturn> interrupting = returns.stream().filter(each -> !each.interrupted().isEmpty()).toList();
        List<Failure> failovers = singles.stream().filter(each -> each.times().flatMap(RecoveryTimes::downtime).isPresent()).toList();
        List<String> warnings = warnings(fencing);
        List<String> assumptions = assumptions();
        boolean isCertain = warnings.isEmpty() && assumptions.isEmpty() && caveats.isEmpty();
        List<String> elsewhere = harmfulElsewhere();
        boolean isHarmless = elsewhere.isEmpty() && explained.isEmpty() && singles.stream().allMatch(Failure::isHarmless);
        // The causes of missed goals and the table name all that the verdict would only count.
        boolean isRepetition = !explained.isEmpty() && elsewhere.isEmpty() && Services.of(facts).unmanaged().isEmpty();
        if (!isRepetition) {
            out.line(!isHarmless ? Style.BAD : isCertain ? Style.GOOD : Style.WARNING, verdict(elsewhere));
        }
        if (result.tried() > singles.size() + destroyedVms.size()) {
            out.line(Style.BOLD, cuts.verdict());
        }
        if (explained.isEmpty()) {
            printFailovers(failovers);
        }
        if (!returns.isEmpty()) {
            out.line(Style.BOLD, "%d of %s resources.".formatted(interrupting.size(),
                    Count.of(returns.size(), "node return") + Count.form(interrupting.size(), " interrupts", " interrupt")));
        }
        warnings.forEach(text -> Caveats.warn(out, text));
        Services.of(facts).disabledIn(whatIf.running()).ifPresent(out::line);
        assumptions.forEach(text -> Caveats.assume(out, text));
        caveats.printWarnings(out);
        out.paragraph();
        List<Failure> others = singles.stream().filter(failure -> !isExplained(failure)).toList();
        new FailureTable(facts, whatIf.words(), result.services().keySet(), out)
                .print(others.size() < singles.size() ? "OTHER FAILURE" : "FAILURE", others);
        printDestroyedVms();
        out.paragraph();
        cuts.print();
        out.paragraph();
        TextTable table = new TextTable("RETURNING NODE", "INTERRUPTED RESOURCES");
        interrupting.forEach(each -> table.row(each.node(), some(each.interrupted())));
        table.print(out);
        out.paragraph();
        if (explained.isEmpty() || lasting.affectsOtherServices()) {
            lasting.text(out);
        }
        out.paragraph();
        out.field("Quorum:   ", quorum.summary());
        field("Fencing:  ", fencing.summary(out.isVerbose()));
        field("Capacity: ", capacity());
        if (out.isVerbose()) {
            field("Sizing:   ", sizing.lines());
        }
        field("Ping:     ", pinged.stream().filter(each -> !each.lost().isEmpty())
                .map(each -> "If %s does not respond to %s, %s %s stopped.".formatted(each.address(), some(each.by()), some(each.lost()),
                        Count.form(each.lost().size(), "stays", "stay"))).toList());
        headroom.ifPresent(report -> report.text(out));
        if (out.isVerbose()) {
            quorum.printTable(out);
            fencing.printTable(out);
            caveats.printFooter(out, List.of(tried()));
        }
        return !out.isVerbose() && !singles.isEmpty();
    }

    private boolean isExplained(Failure failure) {
        Set<String> services = explained.get(failure.failed());
        return services != null && failure.down().stream().filter(Services.of(facts).names()::contains).allMatch(services::contains);
    }

    /// Explains why the total, which JSON has as `tried`, exceeds the number of single failures in the verdict.
    private String tried() {
        int combinations = result.tried() - singles.size() - destroyedVms.size();
        List<String> parts = new ArrayList<>(List.of(Count.of(singles.size(), "single failure")));
        if (!destroyedVms.isEmpty()) {
            parts.add(Count.of(destroyedVms.size(), "destroyed VM"));
        }
        if (combinations > 0) {
            parts.add(Count.of(combinations, "combination"));
        }
        return "Simulated %s%s.".formatted(Count.of(result.tried(), "failure"), parts.size() > 1 ? ": " + Names.listed(parts) : "");
    }

    static String some(List<String> names) {
        return Names.first(names, NAMED);
    }

    private void field(String label, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            out.field(i == 0 ? label : " ".repeat(label.length()), lines.get(i));
        }
    }

    /// Returns the failures that stop a service in the matrix, but none in the start state.
    private List<String> harmfulElsewhere() {
        Set<List<Part>> counted = singles.stream().filter(this::stopsServices).map(Failure::failed).collect(Collectors.toSet());
        return goals.failovers()
                .filter(trial -> trial.effect().isDown() && trial.effect().state() != ServiceEffect.State.TWO_WRITERS
                        && trial.effect().state() != ServiceEffect.State.OVERLOADED)
                .map(GoalTrial::failure).filter(failure -> failure.events().size() == 1 && !counted.contains(failure.parts()))
                .filter(failure -> !explained.containsKey(failure.parts()))
                .map(GoalFailure::name).distinct().toList();
    }

    private String verdict(List<String> elsewhere) {
        if (singles.isEmpty()) {
            return "The design has no component that can fail.";
        }
        long stopping = singles.stream().filter(this::stopsServices).count();
        long others = singles.stream().filter(failure -> !failure.down().isEmpty()).count() - stopping;
        long alsoQuorum = singles.stream().filter(failure -> stopsServices(failure) && !failure.quorate()).count();
        long onlyQuorum = singles.stream().filter(failure -> !stopsServices(failure) && !failure.quorate()).count();
        long unfenced = singles.stream().filter(failure -> !failure.unfenceable().isEmpty()).count();
        boolean hasMaintenance =
                goals.cells().stream().flatMap(cell -> cell.requirement().stream()).anyMatch(Requirement::duringMaintenance);
        String moved = "so if resources run on other nodes%s (%s)".formatted(hasMaintenance ? " or during maintenance" : "",
                Names.listed(elsewhere, NAMED_ELSEWHERE));
        String state = singles.stream().allMatch(failure -> failure.unavailable().isEmpty()) ? "stopped" : "stopped or unavailable";
        String pattern = Services.of(facts).unmanaged().isEmpty() ? "%d of %s %s services %s."
                : "After any failure, " + Services.UNMANAGED_IMPACT + ". %d of %s %s other services %s.";
        return pattern.formatted(stopping, Count.of(singles.size(), "single failure"),
                Count.form(stopping, "leaves", "leave"), state)
                + sentence(alsoQuorum, "also causes", "also cause", "loss of quorum")
                + sentence(elsewhere.size(), stopping == 0 ? "does" : "more does", stopping == 0 ? "do" : "more do", moved)
                + sentence(onlyQuorum, "causes", "cause", "loss of quorum without stopping a service")
                + sentence(others, "stops", "stop", "only guest VMs or supporting resources")
                + sentence(unfenced, "leaves", "leave", "a failed node that cannot be fenced");
    }

    private static String sentence(long count, String singular, String plural, String object) {
        return count == 0 ? "" : " %s %s.".formatted(Count.of(count, singular, plural), object);
    }

    /// The matrix gives the slowest failover, unless the design has only guest VMs.
    private void printFailovers(List<Failure> failovers) {
        Optional<Downtime> longest = failovers.stream().flatMap(each -> each.times().flatMap(RecoveryTimes::downtime).stream())
                .reduce(Downtime::max);
        longest.ifPresent(
                time -> out.line("%s %s.".formatted(Count.of(failovers.size(), "single failure interrupts", "single failures interrupt"),
                        Services.of(facts).names().isEmpty() ? "guest VMs for up to about %d s".formatted(time.seconds())
                                : "services during failover")));
    }

    private void printDestroyedVms() {
        List<String> names = destroyedVms.stream().map(this::name).toList();
        if (!names.isEmpty()) {
            out.line(Style.DIM, "Not counted: %s in which a VM is destroyed for good (%s)."
                    .formatted(Count.of(names.size(), "more failure"), Ranges.sorted(names)));
        }
    }

    private boolean stopsServices(Failure failure) {
        return failure.down().stream().anyMatch(Services.of(facts).names()::contains);
    }

    private List<String> warnings(FencingReport fencing) {
        List<String> warnings = new ArrayList<>();
        if (facts.fencing().isEnabled()) {
            fencing.unfenceable().ifPresent(warnings::add);
        } else {
            warnings.add("Fencing is disabled. An isolated node may keep running resources that start elsewhere, which corrupts data.");
        }
        Services.of(facts).neverRunning(whatIf.running()).ifPresent(warnings::add);
        return warnings;
    }

    private List<String> assumptions() {
        SweepAssumptions assumed = SweepAssumptions.of(facts);
        return Stream.of(assumed.quorum(), assumed.fencing(), assumed.storage(), assumed.hosts()).flatMap(List::stream).toList();
    }

    /// Returns a sentence for each kind of capacity, about the failure that leaves the least.
    private List<String> capacity() {
        Map<String, Map.Entry<Integer, Failure>> least = new LinkedHashMap<>();
        singles.forEach(failure -> failure.spare().forEach(
                (name, amount) -> least.merge(name, Map.entry(amount, failure), (one, other) -> other.getKey() < one.getKey() ? other
                        : one)));
        List<String> lines = new ArrayList<>();
        least.forEach((name, worst) -> lines.add((worst.getKey() < 0 ? "Up to %s of %s is missing (worst after %s fails)."
                : "At least %s of %s stays free (lowest after %s fails).")
                .formatted(amount(Math.abs(worst.getKey())), name, name(worst.getValue()))));
        return lines;
    }

    /// Utilization attributes have no unit.
    private String amount(int amount) {
        return Capacity.of(facts).isByUtilization() ? Integer.toString(amount) : new MemorySize(amount).toString();
    }

    private String name(Failure single) {
        return whatIf.words().of(single.events().getFirst());
    }
}
