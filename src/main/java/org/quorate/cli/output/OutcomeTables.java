package org.quorate.cli.output;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.explain.SimilarResults;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Folds;
import org.quorate.text.Names;

/// Prints the tables of one outcome: resources, fencing and timeline.
record OutcomeTables(WhatIf whatIf, Outcome outcome, ServiceImpact impact, TextOutput out) {

    private static final String INEFFECTIVE = ", INEFFECTIVE";
    private static final String NONE = "-";

    void print() {
        out.paragraph();
        resources();
        out.paragraph();
        fencing();
        out.paragraph();
        timeline();
    }

    private void resources() {
        TextTable table = new TextTable("RESOURCE", "BEFORE", "AFTER", "DOWNTIME", "WORST CASE", "REASON");
        Set<String> down = impact.results().units().stream().map(impact.results()::downMembers).flatMap(List::stream)
                .collect(Collectors.toSet());
        Map<String, String> unavailable = Unavailable.reasons(outcome.unavailable());
        Predicate<Fate> isOutage = fate -> unavailable.containsKey(fate.instance())
                || (fate.to().isEmpty() && (down.contains(fate.resource()) || isStoppedAlone(fate)));
        List<Fate> changes = outcome.fates().stream().filter(fate -> fate.isListed() && (out.isVerbose() || whatIf.isTabulated(fate)))
                .filter(fate -> fate.turn() == Turn.IDLE ? down.contains(fate.resource()) : fate.turn() != Turn.KEPT || isOutage.test(fate))
                .sorted(Comparator.comparing((Fate fate) -> !whatIf.isTabulated(fate)).thenComparing(similarity().byImpact(isOutage)))
                .toList();
        FateReasons reasons = FateReasons.of(whatIf.facts(), outcome);
        for (List<Fate> similar : out.folded(changes, fate -> List.of(similarity().key(fate), isOutage.test(fate)))) {
            Fate fate = similar.getFirst();
            Optional<Downtime> time =
                    outcome.downtime(fate).filter(_ -> whatIf.isTabulated(fate) && !unavailable.containsKey(fate.instance()));
            String typical = isOutage.test(fate) ? "indefinite" : time.map(Downtime::brief).orElse("none");
            row(table, fate, whatIf.isTabulated(fate) ? typical : NONE, time.map(each -> each.worstSeconds() + " s").orElse(NONE),
                    unavailable.getOrDefault(fate.instance(), reason(fate, reasons)));
            Folds.others(similar, "resource", Fate::label).ifPresent(table::more);
        }
        table.print(out);
        List<String> unaffected = impact.unaffected().stream().filter(Services.Unit::isService).map(Services.Unit::name).toList();
        if (!changes.isEmpty() && !unaffected.isEmpty()) {
            out.field("Unaffected services: ", out.names(unaffected));
        }
    }

    /// An instance that ends with its node is no outage while its clone serves, and neither is a replaced primary.
    private static boolean isStoppedAlone(Fate fate) {
        return fate.turn() != Turn.ENDED && fate.reason().filter(FateReason.NotRejoined.class::isInstance).isEmpty();
    }

    private SimilarResults similarity() {
        return new SimilarResults(whatIf.facts(), outcome);
    }

    private void row(TextTable table, Fate fate, String downtime, String worst, String reason) {
        table.row(fate.label(), place(fate.from(), fate.role().before()),
                fate.turn() == Turn.BLOCKED ? "blocked" : place(fate.to(), fate.role().after()), downtime, worst, reason);
    }

    private static String place(Optional<String> node, boolean isPromoted) {
        return node.map(name -> isPromoted ? name + " (promoted)" : name).orElse("stopped");
    }

    private static String reason(Fate fate, FateReasons reasons) {
        return fate.turn() == Turn.MIGRATED ? "Live migration: " + reasons.text(fate)
                : reasons.phrase(fate).map(Phrase::capitalised).orElse(NONE);
    }

    /// The last column has the failed levels, or else the reason if a node is not fenced.
    private void fencing() {
        boolean hasLevels = outcome.fenced().stream().allMatch(each -> each.attempts().isEmpty() ? each.possible()
                : each.attempts().stream().allMatch(attempt -> attempt.level().isPresent()))
                && outcome.fencedGuests().stream().allMatch(GuestFencing::isPossible);
        TextTable table = new TextTable("NODE", "FENCED BY", hasLevels ? "FAILED LEVELS" : "FAILURES");
        for (List<FencingOutcome> similar : out.folded(outcome.fenced(), similarity()::key)) {
            FencingOutcome each = similar.getFirst();
            String failures = each.attempts().isEmpty() ? each.possible() ? NONE : each.why()
                    : each.attempts().stream().map(OutcomeTables::attempt).collect(Collectors.joining(", "));
            boolean misses = outcome.miss(each).isPresent();
            table.row(each.possible() && !misses && !outcome.isSelfFencing(each) ? Style.PLAIN : Style.BAD, each.node(),
                    method(each) + (misses ? INEFFECTIVE : ""), failures);
            Folds.others(similar, "node", FencingOutcome::node).ifPresent(table::more);
        }
        for (List<GuestFencing> similar : out.folded(outcome.fencedGuests(), similarity()::key)) {
            GuestFencing guest = similar.getFirst();
            boolean misses = outcome.miss(guest).isPresent();
            table.row(guest.isPossible() && !misses ? Style.PLAIN : Style.BAD, guest.label(), method(guest) + (misses ? INEFFECTIVE : ""),
                    guest.isPossible() ? NONE : guest.how());
            Folds.others(similar, "node", GuestFencing::label).ifPresent(table::more);
        }
        table.print(out);
    }

    private static String method(FencingOutcome fencing) {
        if (!fencing.possible()) {
            return "NOT FENCED";
        }
        String devices = fencing.isReset() ? "own watchdog"
                : fencing.devices().isEmpty() ? "an assumed device" : String.join(" + ", fencing.devices());
        return fencing.level().map(level -> "level %d (%s)".formatted(level, devices)).orElse(devices);
    }

    private static String method(GuestFencing guest) {
        return switch (guest.method()) {
            case STOP -> "stopping " + guest.container();
            case HOST_FENCING -> "fencing its host " + guest.host();
            case ASSUMED -> "assumption";
            case STOP_BLOCKED, HOST_UNFENCEABLE -> "NOT FENCED";
        };
    }

    private static String attempt(Attempt attempt) {
        return "%s (%s)".formatted(attempt.level().map(FencingLevel::index).orElseGet(() -> String.join(" + ", attempt.devices())),
                brief(attempt.reason()));
    }

    /// The row names the node and the level, so only the component that is down remains to be named.
    private static String brief(FenceFailure failure) {
        if (failure instanceof FenceFailure.Now(FenceFailure.Kind kind, List<String> names)) {
            return switch (kind) {
                case CLOUD_API_DOWN -> names.getLast() + " API down";
                case WATCHDOG_TIMES_OUT -> "timed out; set " + String.join("=", names);
                case CONTROLLER_DEAD -> "BMC down";
                case UNIT_DEAD, PDU_DEAD, HYPERVISOR_DEAD -> names.getFirst() + " down";
                case DEVICE_POWER, DEVICE_CUT_OFF, HOST_OF_VM_DEAD -> Names.listed(names.subList(1, names.size())) + " down";
                default -> failure.text();
            };
        }
        return failure.text();
    }

    private void timeline() {
        TextTable table = new TextTable("TIME", "EVENT").firstColumnRight();
        List<TimelineStep> steps = outcome.timeline().stream().filter(step -> out.isVerbose() || step.milestone().isPresent()).toList();
        for (List<TimelineStep> similar : out.folded(steps, step -> List.of(step.kind(), step.ending(), step.isGuestFencing()))) {
            TimelineStep step = similar.getFirst();
            String time = step.brief();
            if (out.isVerbose()) {
                table.row(time, step.text() + (step.origin().isEmpty() ? "" : " [" + step.origin() + "]"));
            } else {
                step.milestone().ifPresent(text -> table.row(time, text));
            }
            if (similar.size() > 1) {
                table.row("",
                        "and %d similar events until %s".formatted(similar.size() - 1, similar.getLast().brief()));
            }
        }
        table.print(out);
    }
}
