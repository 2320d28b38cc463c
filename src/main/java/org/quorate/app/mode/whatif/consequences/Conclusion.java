package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Builds the first row of the consequences: the final impact on services, whichever moment the timeline shows.
final class Conclusion {

    private static final Set<TimelineStep.Kind> STARTS = Set.of(TimelineStep.Kind.MACHINES, TimelineStep.Kind.SERVICES);

    private Conclusion() {
    }

    static Verdict of(ImpactSummary summary, Snapshot snapshot) {
        List<String> lines = new ArrayList<>(summary.details());
        waiting(snapshot).ifPresent(lines::add);
        if (!summary.meetsGoals()) {
            lines.add("A goal is not met or unknown. See Goals below.");
        }
        return new Verdict(!summary.isRecovered() ? Sign.ERROR : summary.needsAttention() ? Sign.WARNING : Sign.OK, summary.verdict(),
                lines);
    }

    /// Returns the row for the goals, whose conditions would push the services out of view.
    static Optional<Verdict> goals(ImpactSummary summary) {
        List<String> lines = summary.goals().stream().map(StepGoals.Line::text).toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(new Verdict(summary.meetsGoals() ? Sign.OK : Sign.WARNING, "Goals", lines));
    }

    /// The resources of one node also wait for the fencing of the others.
    private static Optional<String> waiting(Snapshot snapshot) {
        long last = snapshot.targets().stream().mapToLong(Snapshot.Target::at).max().orElse(0);
        List<TimelineStep> starts = snapshot.outcome().timeline().stream().filter(step -> STARTS.contains(step.kind())).toList();
        boolean waited = snapshot.targets().stream().anyMatch(target -> target.at() < last) && !starts.isEmpty()
                && snapshot.targets().stream().allMatch(target -> target.fencing().possible())
                && starts.stream().allMatch(step -> step.begin() >= last);
        return Optional.of("No resource starts before %s: Pacemaker waits until all %d lost nodes are fenced."
                .formatted(StandingsReading.clock(snapshot.since() + last), snapshot.targets().size())).filter(_ -> waited);
    }
}
