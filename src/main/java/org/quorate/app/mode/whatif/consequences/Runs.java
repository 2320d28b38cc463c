package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.app.mode.whatif.consequences.Row.Instance;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.model.Primitive;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.explain.SimilarResults;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.EarlierMoves;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Run;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;

/// Where everything runs at a moment. Fence devices, which may run anywhere, are left out.
final class Runs {

    private static final String NOWHERE = "no node";
    private static final int NAMED = 6;

    private final Facts facts;
    private final Snapshot snapshot;
    private final FateReasons reasons;
    private final EarlierMoves earlier;
    private final SimilarResults similarity;
    private final Folding folding;
    private final List<Run> changed = new ArrayList<>();
    private final List<Run> unchanged = new ArrayList<>();

    Runs(Snapshot snapshot, Folding folding) {
        this.facts = snapshot.facts();
        this.snapshot = snapshot;
        this.folding = folding;
        reasons = facts.keep(FateReasons.class, snapshot.outcome(), () -> FateReasons.of(facts, snapshot.outcome()));
        earlier = new EarlierMoves(snapshot);
        similarity = new SimilarResults(facts, snapshot.outcome());
        Set<String> devices = facts.topology().fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        for (Run run : snapshot.runs()) {
            Fate fate = run.fate();
            if (fate.isListed() && !devices.contains(fate.resource())) {
                boolean stays = fate.turn() == Turn.KEPT && earlier.origin(fate).isEmpty() && snapshot.unavailable(run).isEmpty();
                (stays ? unchanged : changed).add(run);
            }
        }
    }

    /// Returns the services and VMs that stay down, then those that move, then those that change in place.
    List<Row> services() {
        return section("Resource placement", changed.stream().filter(run -> !isConnection(run.fate())).toList());
    }

    List<Row> connections() {
        return section("Remote connections", changed.stream().filter(run -> isConnection(run.fate())).toList());
    }

    List<Row> unaffected() {
        return unchanged.isEmpty() ? List.of() : folding.behind(Count.of(unchanged.size(), "unaffected resource"), unchanged, this::row);
    }

    private List<Row> section(String title, List<Run> runs) {
        if (runs.isEmpty()) {
            return List.of();
        }
        Set<String> down = runs.stream().filter(run -> run.fate().to().isEmpty() || snapshot.unavailable(run).isPresent())
                .map(run -> run.fate().instance()).collect(Collectors.toSet());
        Predicate<Fate> staysDown = fate -> down.contains(fate.instance());
        Comparator<Fate> order = Comparator.comparing((Fate fate) -> !staysDown.test(fate) && fate.from().equals(fate.to()))
                .thenComparing(similarity.byImpact(staysDown)).thenComparing(fate -> fate.turn() == Turn.ENDED);
        List<Run> sorted = runs.stream().sorted(Comparator.comparing(Run::fate, order)).toList();
        String moment = snapshot.isSettled() ? "after" : "at " + StandingsReading.clock(snapshot.since() + snapshot.millis());
        List<Row> rows = new ArrayList<>(List.of(new Row.Heading(title, "before → " + moment)));
        for (List<Run> similar : Folds.of(sorted, run -> List.of(similarity.key(run.fate()), staysDown.test(run.fate()), run.progress()))) {
            rows.addAll(folding.similar(similar, "resource", run -> run.fate().label(), this::row));
        }
        return rows;
    }

    private Instance row(Run run) {
        Fate fate = run.fate();
        Unavailable down = snapshot.unavailable(run).orElse(null);
        if (down != null) {
            return row(fate, fate.from().orElse(NOWHERE), down.node(), Sign.DEAD, "unavailable",
                    down.origin().equals(down.resource()) ? down.kind().text(1) : "runs, but needs " + down.origin());
        }
        return earlier.origin(fate).filter(_ -> fate.turn() == Turn.KEPT)
                .map(from -> row(fate, from, fate.to().orElse(NOWHERE), Sign.MOVED, "moved earlier", "moved by an earlier event"))
                .orElseGet(() -> instance(run));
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
        return facts.resources().find(fate.resource()).orElse(null) instanceof Primitive primitive && facts.isRemoteConnection(primitive);
    }
}
