package org.quorate.app.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.app.whatif.consequences.Row.Sign;
import org.quorate.app.whatif.consequences.Row.Verdict;
import org.quorate.drawing.StandingsReading;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Outcome.Fate;
import org.quorate.simulate.whatif.Outcome.Turn;
import org.quorate.simulate.whatif.Snapshot;
import org.quorate.simulate.whatif.TimelineStep;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// How it has ended for the services: what stays down, what runs again and when, and what that had to wait for.
final class Conclusion {

    private static final int NAMED = 3;
    private static final Set<TimelineStep.Kind> STARTS = Set.of(TimelineStep.Kind.MACHINES, TimelineStep.Kind.SERVICES);

    private Conclusion() {
    }

    /// Empty until the end, and where nothing was interrupted.
    static Optional<Verdict> of(Snapshot snapshot) {
        Outcome outcome = snapshot.outcome();
        List<String> lost = services(snapshot, outcome.lost());
        List<String> back = services(snapshot,
                outcome.fates().stream().filter(fate -> fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED).toList());
        if (!snapshot.isSettled() || lost.isEmpty() && back.isEmpty()) {
            return Optional.empty();
        }
        long started = outcome.timeline().stream().filter(step -> STARTS.contains(step.kind())).mapToLong(TimelineStep::typical).max()
                .orElse(outcome.settled());
        String again = "%s %s again at %s".formatted(named(back), Count.form(back.size(), "runs", "run"), clock(snapshot, started));
        List<String> lines = new ArrayList<>();
        if (!lost.isEmpty() && !back.isEmpty()) {
            lines.add(again + ".");
        }
        waiting(snapshot).ifPresent(lines::add);
        return Optional.of(lost.isEmpty() ? new Verdict(outcome.warnings().isEmpty() ? Sign.OK : Sign.WARNING, "In the end " + again, lines)
                : new Verdict(Sign.ERROR, "In the end %s %s not recovered".formatted(named(lost), Count.form(lost.size(), "is", "are")),
                        lines));
    }

    /// Fence devices and connections serve the cluster alone.
    private static List<String> services(Snapshot snapshot, List<Fate> fates) {
        return fates.stream()
                .filter(fate -> !(snapshot.facts().resources().find(fate.resource()).orElse(null) instanceof Primitive primitive
                        && (primitive.isFenceDevice() || primitive.isRemoteConnection()))).map(Fate::instance).toList();
    }

    private static String named(List<String> instances) {
        return instances.size() <= NAMED ? Names.listed(instances) : instances.size() + " resources";
    }

    /// What a node ran waits for the fencing of the others too.
    private static Optional<String> waiting(Snapshot snapshot) {
        long last = snapshot.targets().stream().mapToLong(Snapshot.Target::at).max().orElse(0);
        List<TimelineStep> starts = snapshot.outcome().timeline().stream().filter(step -> STARTS.contains(step.kind())).toList();
        boolean waited = snapshot.targets().stream().anyMatch(target -> target.at() < last) && !starts.isEmpty()
                && snapshot.targets().stream().allMatch(target -> target.fencing().possible())
                && starts.stream().allMatch(step -> step.begin() >= last);
        return waited ? Optional
                .of("Nothing started before %s: Pacemaker waits until all %d lost nodes are fenced.".formatted(clock(snapshot, last),
                        snapshot.targets().size())) : Optional.empty();
    }

    private static String clock(Snapshot snapshot, long millis) {
        return StandingsReading.clock(snapshot.since() + millis);
    }
}
