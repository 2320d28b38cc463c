package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.whatif.reach.MissingMonitor;
import org.quorate.simulate.whatif.reach.PathMonitors;
import org.quorate.text.Count;

/// Adds the monitor or the ping rule with which Pacemaker moves a resource away from a cut path.
final class MonitorPath implements Countermeasure {

    private static final long INTERVAL_SECONDS = 60;

    @Override
    public String kind() {
        return "a monitor for a cut path";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        List<Candidate> all = MissingMonitor.of(facts, trouble.last().after(), trouble.last().unavailable()).stream()
                .filter(missing -> missing.resource().operationSet().reference().isEmpty())
                .flatMap(missing -> missing.level().map(level -> deepMonitor(missing, level))
                        .or(() -> new PingRule(facts, missing).candidate()).stream())
                .toList();
        if (all.size() < 2) {
            return all;
        }
        Candidate together = all.stream().reduce(Candidate::then).orElseThrow();
        String label = "%s, and monitor the path of %s".formatted(all.getFirst().edit().label(), Count.of(all.size() - 1, "more resource"));
        return List.of(new Candidate(Edit.of(label, together.edit()::apply), together.element(), together.effort(),
                all.stream().flatMap(each -> each.caveat().stream()).findFirst()));
    }

    private static Candidate deepMonitor(MissingMonitor missing, String level) {
        Primitive resource = missing.resource();
        Set<Long> taken = resource.operations().stream().flatMap(each -> Durations.millis(each.interval()).stream()).collect(Collectors.toSet());
        long seconds = LongStream.iterate(INTERVAL_SECONDS, each -> each + 1).filter(each -> !taken.contains(each * 1000)).findFirst().orElseThrow();
        Operation advised = Actions.advisedMonitor(resource);
        Operation monitor = (Actions.monitors(resource).findAny().isEmpty() ? advised : advised.withInterval(seconds + "s"))
                .withAttributes(NvSet.with(List.of(), PathMonitors.CHECK_LEVEL, Optional.of(Value.of(level))));
        return Candidate.of(missing.fix(), Optional.of(resource.id()), Candidate.Effort.OPTION,
                design -> Changes.element(design, resource.id(), Primitive.class, stored -> withOperation(stored, monitor)));
    }

    static Primitive withOperation(Primitive primitive, Operation operation) {
        List<Operation> all = Stream.concat(primitive.operations().stream(), Stream.of(operation)).toList();
        return primitive.withOperationSet(primitive.operationSet().withList(all));
    }
}
