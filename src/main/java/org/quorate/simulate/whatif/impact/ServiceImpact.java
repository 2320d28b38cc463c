package org.quorate.simulate.whatif.impact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.PredictionCaveats;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.impact.Services.Unit;
import org.quorate.simulate.whatif.placement.RequestedMoves;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Baseline;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Summarises an outcome by its services: which stay stopped, and which are down for how long.
///
/// Guest VMs and supporting resources are no services. They are named if they alone stay stopped, or if the design has no service.
public final class ServiceImpact {

    private static final int NAMED = 3;
    private static final String OPEN_RACE = "a fence race may stop all services";

    private final Baseline baseline;
    private final Facts facts;
    private final Outcome outcome;
    private final ImpactStage results;
    private final List<Unit> down;
    private final Optional<Downtime> longest;

    private ServiceImpact(Baseline baseline, Outcome outcome) {
        this.baseline = baseline;
        this.outcome = outcome;
        facts = baseline.facts();
        results = ImpactStage.after(baseline, outcome);
        List<Unit> allDown = results.units(ServiceEffect::isDown);
        boolean stopsServices = allDown.stream().anyMatch(Unit::isService);
        down = allDown.stream().filter(unit -> unit.isService() == stopsServices).toList();
        longest = interrupted().stream().map(this::downtime).reduce(Downtime::max);
    }

    public static ServiceImpact of(Baseline baseline, Outcome outcome) {
        return new ServiceImpact(baseline, outcome);
    }

    /// Returns the services that are down in the end, or else the other resources that are.
    public List<Unit> down() {
        return down;
    }

    public ImpactStage results() {
        return results;
    }

    public List<Unit> interrupted() {
        return services(unit -> results.effect(unit).isInterrupted());
    }

    public List<Unit> unaffected() {
        return services(results::isUnaffected);
    }

    private List<Unit> services(Predicate<Unit> wanted) {
        Services.Kind kind = Services.of(facts).names().isEmpty() ? Services.Kind.GUEST_VM : Services.Kind.SERVICE;
        return results.units().stream().filter(unit -> unit.kind() == kind && wanted.test(unit)).toList();
    }

    private Downtime downtime(Unit interrupted) {
        return results.effect(interrupted).downtime().orElseThrow();
    }

    /// Returns the longest typical downtime and the longest worst case; empty if no service is interrupted.
    public Optional<Downtime> longest() {
        return longest;
    }

    /// Returns the resources that count as running, but wait for cluster storage or a replica.
    public List<String> hanging() {
        return ImpactStage.hanging(facts, outcome);
    }

    /// Whether the cluster has quorum in the end, and every service that ran is available again.
    public boolean isRecovered() {
        return outcome.isQuorate() && down().isEmpty();
    }

    /// Whether no service is down at any time. An unknown impact is not harmless.
    public boolean isHarmless() {
        return isRecovered() && longest().isEmpty() && !isUnknown() && possibleReset().isEmpty();
    }

    /// Whether a cluster that recovers still gives cause for concern: a warning, a node that is not fenced, or missing data.
    public boolean needsAttention() {
        return outcome.warnings().stream().anyMatch(each -> each.danger() != Warning.Danger.UNPROTECTED)
                || isUnknown() || outcome.fenced().stream().anyMatch(each -> !each.possible());
    }

    /// See [Services#disabledIn].
    public Optional<String> disabled() {
        return Services.of(facts).disabledIn(baseline.running(), outcome.after());
    }

    /// See [Services#neverRunning].
    public Optional<String> neverRunning() {
        return Services.of(facts).neverRunning(baseline.running(), outcome.after());
    }

    private Optional<String> possibleReset() {
        return outcome.warnings().stream().filter(Warning.RemoteMayReset.class::isInstance).map(Warning.RemoteMayReset.class::cast)
                .findFirst().map(warning -> "SBD may reset " + Names.listed(warning.remotes(), NAMED));
    }

    private boolean isUnknown() {
        return PredictionCaveats.ofStorage(facts, outcome::isDown).isPresent();
    }

    /// Returns a sentence for each kind of redundancy that the cluster had before any event, and no longer has.
    public List<String> lostRedundancy() {
        return new LostRedundancy(facts, baseline.running(), outcome).sentences();
    }

    /// Returns the answer in one sentence: `If rack-a fails, backup-1 stays stopped and web-2 is down for about 171 s.`
    ///
    /// @param past the outcomes of the earlier steps; their events are named as a condition, and their downtime is not included
    public String verdict(List<Outcome> past) {
        List<String> events = phrases(outcome).toList();
        List<String> earlier = past.stream().flatMap(this::phrases).toList();
        String condition = earlier.isEmpty() ? ""
                : " after " + (earlier.size() > NAMED ? Count.of(earlier.size(), "earlier event") : Names.listed(earlier));
        return "If %s%s, %s.".formatted(events.isEmpty() ? "nothing fails" : Names.listed(events, Prose.MOST), condition, result());
    }

    private Stream<String> phrases(Outcome step) {
        RequestedMoves moves = new RequestedMoves(step.decision(), step.fates());
        return step.events().stream().map(event -> moves.phrase(event, baseline.words()));
    }

    /// Returns the second half of the verdict, without a full stop.
    public String result() {
        List<String> clauses = new ArrayList<>(lasting());
        interruption().ifPresent(clauses::add);
        clause(services(results::starts), "starts", "start").ifPresent(clauses::add);
        if (isUnknown()) {
            clauses.add("the impact on resources without a linked volume is unknown");
        }
        possibleReset().ifPresent(clauses::add);
        if (!outcome.events().isEmpty() && !Services.of(facts).unmanaged().isEmpty()) {
            clauses.add(Services.UNMANAGED_IMPACT);
        }
        if (hasOpenRace() && isRecovered()) {
            clauses.add(OPEN_RACE);
        }
        if (clauses.isEmpty()) {
            outcome.warnings().stream().flatMap(warning -> risk(warning).stream()).distinct().forEach(clauses::add);
        }
        if (clauses.isEmpty()) {
            clause(results.units().stream().filter(results::migrates).toList(), "migrates live", "migrate live")
                    .ifPresent(clauses::add);
            clauses.add("no service is interrupted");
        }
        clauses.addAll(0, new RequestedMoves(outcome.decision(), outcome.fates()).refusals(outcome.events()));
        return Names.listed(clauses);
    }

    private boolean hasOpenRace() {
        return outcome.warnings().stream().anyMatch(Warning.FencingRace.class::isInstance);
    }

    /// Returns the clause for a warning that contradicts "no service is interrupted".
    private static Optional<String> risk(Warning warning) {
        return switch (warning) {
            case Warning.RandomRace _ -> Optional.of("the impact depends on a fence race");
            case Warning.NobodyCanFence split ->
                    Optional.of(split.twice().isEmpty() ? "recovery is blocked until the split ends" : "resources may run twice");
            case Warning.StopBlocked blocked -> Optional.of(Names.listed(blocked.instances(), NAMED)
                    + Count.form(blocked.instances().size(), " is", " are") + " blocked until a cleanup");
            default -> Optional.empty();
        };
    }

    /// Returns the state in the end, without a full stop. It leaves out interruptions that are over by then.
    public String endState() {
        if (!isRecovered()) {
            return Names.listed(lasting());
        } else if (hasOpenRace()) {
            return OPEN_RACE;
        } else if (isUnknown()) {
            return "the state of resources without a linked volume is unknown";
        } else if (!Services.of(facts).unmanaged().isEmpty()) {
            return Services.UNMANAGED_IMPACT;
        }
        return neverRunning().isEmpty() ? "no service stays stopped" : "only services that were already stopped stay stopped";
    }

    private List<String> lasting() {
        return Stream.of(Optional.of("the cluster has no quorum").filter(_ -> !outcome.isQuorate()),
                clause(downIn(State.STOPS), "stays stopped", "stay stopped"), lasting(State.BLOCKED), lasting(State.UNPROMOTED),
                lasting(State.HANGS),
                unavailable(Unavailable.Kind.STORAGE), unavailable(Unavailable.Kind.UNREACHABLE), unavailable(Unavailable.Kind.DEPENDENCY),
                unavailable(Unavailable.Kind.FAULT))
                .flatMap(Optional::stream).toList();
    }

    private Optional<String> lasting(State state) {
        return clause(downIn(state), state.text(1), state.text(2));
    }

    /// Leaves out the units with a known cause, which have a clause of their own.
    private List<Unit> downIn(State state) {
        return down.stream().filter(unit -> results.effect(unit).state() == state && results.cause(unit).isEmpty()).toList();
    }

    private Optional<String> unavailable(Unavailable.Kind kind) {
        return clause(down().stream().filter(each -> results.cause(each).filter(cause -> cause.kind() == kind).isPresent()).toList(),
                kind.text(1), kind.text(2));
    }

    private Optional<String> interruption() {
        List<Unit> interrupted = interrupted().stream().sorted(Comparator.comparingLong(unit -> -downtime(unit).typical())).toList();
        LongSummaryStatistics seconds = interrupted.stream().map(this::downtime).mapToLong(Downtime::seconds).summaryStatistics();
        String time = seconds.getMin() == seconds.getMax() ? "" + seconds.getMax() : seconds.getMin() + " to " + seconds.getMax();
        String down = "down for about " + time + " s" + longest().map(Downtime::addition).orElse("");
        return clause(interrupted, "is " + down, "are " + down);
    }

    private static Optional<String> clause(List<Unit> units, String singular, String plural) {
        if (units.isEmpty()) {
            return Optional.empty();
        }
        String noun = units.stream().allMatch(Unit::isService) ? "service" : "resource";
        List<String> names = units.stream().map(Unit::name).toList();
        String subject = names.size() > NAMED ? Count.of(names.size(), noun) : Names.listed(names);
        return Optional.of(subject + " " + Count.form(names.size(), singular, plural));
    }
}
