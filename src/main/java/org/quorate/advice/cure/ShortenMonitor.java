package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Names;

/// Monitors failed resources more often, so that a slow recovery begins sooner.
final class ShortenMonitor implements Cure {

    private static final List<Integer> SECONDS = List.of(30, 10);
    private static final int MOST_RESOURCES = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.last().timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.DETECTION)
                .flatMap(step -> step.elements().stream()).distinct()
                .flatMap(id -> trouble.facts().topology().find(id, Primitive.class).stream())
                .limit(MOST_RESOURCES).flatMap(failed -> SECONDS.stream().flatMap(seconds -> shortening(failed, seconds).stream()))
                .toList();
    }

    /// Each monitor of a resource needs a different interval. Monitors with a check level are slow on purpose.
    private static Optional<Candidate> shortening(Primitive resource, int seconds) {
        List<Operation> monitors = Actions.monitors(resource).toList();
        List<Operation> operations = new ArrayList<>(resource.operations());
        Set<Long> used = monitors.stream().map(ShortenMonitor::seconds).collect(Collectors.toCollection(HashSet::new));
        List<String> intervals = new ArrayList<>();
        for (Operation monitor : monitors) {
            long free = LongStream.iterate(seconds, each -> each + 1).filter(each -> !used.contains(each)).findFirst().orElseThrow();
            if (free < seconds(monitor) && (monitor.attributes().isEmpty() || monitors.size() == 1)) {
                used.add(free);
                intervals.add(free + "s");
                operations.set(operations.indexOf(monitor), monitor.withInterval(intervals.getLast()));
            }
        }
        if (intervals.isEmpty()) {
            return Optional.empty();
        }
        Edit edit = Remedy.change("Shorten the monitor interval of %s to %s".formatted(resource.name(), Names.listed(intervals)),
                resource.id(), Primitive.class, each -> each.withOperationSet(each.operationSet().withList(operations)));
        return Optional.of(new Candidate(edit, Optional.of(resource.id()), Candidate.Effort.CONFIGURATION));
    }

    private static long seconds(Operation monitor) {
        return Durations.millis(monitor.interval()).orElse(0L) / 1000;
    }
}
