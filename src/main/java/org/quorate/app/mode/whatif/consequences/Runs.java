package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.app.mode.whatif.consequences.Row.Instance;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.model.Primitive;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Run;
import org.quorate.text.Names;

/// Where everything runs at a moment: first what changes, what comes to harm before the rest, then what stays. Fence devices, which may run
/// anywhere, are left out.
final class Runs {

    private static final String NOWHERE = "no node";
    private static final int NAMED = 6;

    private final Facts facts;
    private final Snapshot snapshot;
    private final FateReasons reasons;
    /// by resource, what the first of several events does to it
    private final Map<String, List<Fate>> atFirst;

    private Runs(Facts facts, Snapshot snapshot) {
        this.facts = facts;
        this.snapshot = snapshot;
        reasons = facts.keep(FateReasons.class, snapshot.outcome(), () -> FateReasons.of(facts, snapshot.outcome()));
        atFirst = snapshot.past().stream().limit(1).flatMap(outcome -> outcome.fates().stream()).collect(Collectors.groupingBy(Fate::resource));
    }

    /// @param unfolded whether what stays is shown
    static List<Row> of(Facts facts, Snapshot snapshot, boolean unfolded) {
        return new Runs(facts, snapshot).rows(unfolded);
    }

    private List<Row> rows(boolean unfolded) {
        Set<String> devices = facts.topology().fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        List<Run> listed = snapshot.runs().stream().filter(run -> run.fate().isListed() && !devices.contains(run.fate().resource())).toList();
        List<Run> runs = listed.stream().filter(run -> snapshot.unavailable(run).isEmpty()).toList();
        List<Run> changing = runs.stream().filter(run -> run.fate().turn() != Turn.KEPT).sorted(Comparator.comparing(Runs::rank)).toList();
        List<Run> staying = runs.stream().filter(run -> run.fate().turn() == Turn.KEPT && origin(run.fate()).isEmpty()).toList();
        List<Row> rows = new ArrayList<>();
        if (!listed.isEmpty()) {
            rows.add(new Row.Heading("Resource placement", snapshot.isSettled() ? "before → after" : "before → at " + StandingsReading.clock(snapshot.since() + snapshot.millis())));
        }
        listed.forEach(run -> snapshot.unavailable(run).ifPresent(down ->
                rows.add(row(run.fate(), run.fate().from().orElse(NOWHERE), down.node(), Sign.DEAD, "unavailable",
                        down.origin().equals(down.resource()) ? down.kind().text(1) : "runs, but needs " + down.origin()))));
        changing.forEach(run -> rows.add(instance(run)));
        runs.stream().map(Run::fate).filter(fate -> fate.turn() == Turn.KEPT).forEach(fate -> origin(fate)
                .ifPresent(from -> rows.add(row(fate, from, fate.to().orElse(NOWHERE), Sign.MOVED, "moved earlier", "moved by an earlier event"))));
        if (!staying.isEmpty()) {
            rows.add(new Row.Fold(staying.size(), unfolded));
        }
        if (unfolded) {
            staying.forEach(run -> rows.add(instance(run)));
        }
        return rows;
    }

    /// Where an instance ran before all events, if earlier ones have taken it from there. The instances of a clone stand for each other.
    private Optional<String> origin(Fate fate) {
        List<Fate> first = atFirst.getOrDefault(fate.resource(), List.of());
        return first.stream().anyMatch(each -> each.from().equals(fate.to())) ? Optional.empty()
                : first.stream().filter(each -> each.instance().equals(fate.instance())).findFirst().flatMap(Fate::from);
    }

    private static int rank(Run run) {
        return switch (run.fate().turn()) {
            case BLOCKED -> 0;
            case LOST -> 1;
            case PROMOTED, DEMOTED, MOVED, MIGRATED, RESTARTED, STARTED -> 2;
            case ENDED -> 3;
            case KEPT, IDLE -> 4;
        };
    }

    private Instance instance(Run run) {
        Fate fate = run.fate();
        String from = fate.from().orElse(NOWHERE);
        return switch (run.progress()) {
            case UNTOUCHED -> isConnection(fate) && !snapshot.isAlive(fate.resource()) ? row(fate, from, NOWHERE, Sign.DEAD, "down", fate.resource() + " is down")
                    : row(fate, from, from, Sign.STAYS, "unchanged", "");
            case UNNOTICED -> row(fate, from, NOWHERE, Sign.DEAD, "down", "not detected yet");
            case WAITING -> row(fate, from, NOWHERE, Sign.WAITING, "waiting",
                    run.waits().isEmpty() ? snapshot.isPlanned() ? fate.to().map("to start on "::concat).orElse("for earlier actions") : "for the scheduler" : "for fencing of " + Names.listed(run.waits(), NAMED));
            case STARTING -> row(fate, from, fate.to().orElse(NOWHERE), Sign.STARTING, fate.turn() == Turn.PROMOTED ? "promoting" : "starting", reasons.text(fate));
            case SETTLED -> settled(fate, from);
        };
    }

    private Instance settled(Fate fate, String from) {
        String to = fate.to().orElse(NOWHERE);
        return switch (fate.turn()) {
            case KEPT, IDLE -> row(fate, from, to, Sign.STAYS, "unchanged", reasons.text(fate));
            case PROMOTED -> row(fate, from, to, Sign.PROMOTED, "promoted", reasons.text(fate));
            case DEMOTED -> row(fate, from, to, Sign.DEMOTED, "demoted", reasons.text(fate));
            case MOVED -> row(fate, from, to, Sign.MOVED, "moved" + promoted(fate), reasons.text(fate));
            case MIGRATED -> row(fate, from, to, Sign.MOVED, "migrated live", reasons.text(fate));
            case RESTARTED -> row(fate, from, to, Sign.RESTARTED, "restarted" + promoted(fate), reasons.text(fate));
            case STARTED -> row(fate, from, to, Sign.STARTED, "started" + promoted(fate), reasons.text(fate));
            case BLOCKED -> row(fate, from, to, Sign.ERROR, "blocked", reasons.text(fate));
            case ENDED -> row(fate, from, to, Sign.ENDED, "stopped", reasons.text(fate));
            case LOST -> row(fate, from, to, Sign.LOST, "stopped", reasons.text(fate));
        };
    }

    private static String promoted(Fate fate) {
        return fate.role().after() ? ", promoted" : "";
    }

    private Instance row(Fate fate, String from, String to, Sign sign, String turn, String why) {
        Kind kind = facts.resources().find(fate.replica().map(BundleReplica::bundle).orElseGet(fate::resource))
                .map(resource -> Kinds.of(resource, facts)).orElse(Kind.SERVICE);
        String note = !isConnection(fate) ? why : why.isEmpty() ? "remote connection" : why + " (remote connection)";
        return new Instance(kind, fate.label(), from, to, sign != Sign.STAYS, sign, turn, note);
    }

    private boolean isConnection(Fate fate) {
        return facts.resources().find(fate.resource()).orElse(null) instanceof Primitive primitive && primitive.isRemoteConnection();
    }
}
