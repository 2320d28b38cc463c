package org.quorate.advice.cure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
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
final class MonitorPath implements Cure {

    private static final long INTERVAL_SECONDS = 60;

    /// A ping rule delays the first start of its service, so another service can take its node. The second candidate covers all of them.
    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        List<MissingMonitor> missing = MissingMonitor.of(facts, trouble.last().after(), trouble.last().unavailable());
        Map<String, MissingMonitor> alike = new LinkedHashMap<>();
        missing.forEach(each -> alike.put(each.resource().name(), each));
        missing.stream().filter(each -> each.flow().purpose() == Flow.Purpose.CLIENTS).limit(1)
                .forEach(first -> addresses(facts, first.network().map(Network::id)).forEach(other -> alike.putIfAbsent(other.name(),
                        new MissingMonitor(other, first.flow(), Optional.empty(), first.network()))));
        return Stream.of(missing, List.copyOf(alike.values())).distinct().flatMap(each -> together(facts, each).stream()).toList();
    }

    private static Stream<Primitive> addresses(Facts facts, Optional<ElementId> network) {
        return facts.topology().all(Primitive.class)
                .filter(each -> facts.agent(each).owned(Asset.ADDRESS).map(Endpoints.of(facts)::network).anyMatch(network::equals));
    }

    private static Optional<Candidate> together(Facts facts, List<MissingMonitor> monitors) {
        List<Candidate> all = monitors.stream()
                .flatMap(missing -> missing.level().map(level -> deepMonitor(missing, level))
                        .or(() -> new PingRule(facts, missing).candidate()).stream())
                .toList();
        if (all.size() < 2) {
            return all.stream().findFirst();
        }
        Edit together = all.stream().map(Candidate::edit).reduce(Edit::then).orElseThrow();
        String label = "%s, and monitor the path of %s".formatted(together.label(), Count.of(all.size() - 1, "more resource"));
        Edit edit = Edit.of(label, together::apply).assuming(all.stream().flatMap(each -> each.edit().assumed().stream()).toList());
        return Optional.of(new Candidate(edit, all.getFirst().element(), Candidate.Effort.PATH_MONITOR,
                all.stream().flatMap(each -> each.notes().stream()).distinct().toList(), false));
    }

    private static Candidate deepMonitor(MissingMonitor missing, String level) {
        Primitive resource = missing.resource();
        Set<Long> taken =
                resource.operations().stream().flatMap(each -> Durations.millis(each.interval()).stream()).collect(Collectors.toSet());
        long seconds = LongStream.iterate(INTERVAL_SECONDS, each -> each + 1).filter(each -> !taken.contains(each * 1000)).findFirst()
                .orElseThrow();
        Operation advised = Actions.advisedMonitor(resource);
        Operation monitor = (Actions.monitors(resource).findAny().isEmpty() ? advised : advised.withInterval(seconds + "s"))
                .withAttributes(NvSet.with(List.of(), PathMonitors.CHECK_LEVEL, Optional.of(Value.of(level))));
        return Candidate.of(missing.fix(), Optional.of(resource.id()), Candidate.Effort.PATH_MONITOR,
                design -> Changes.element(design, resource.id(), Primitive.class, stored -> withOperation(stored, monitor)));
    }

    static Primitive withOperation(Primitive primitive, Operation operation) {
        List<Operation> all = Stream.concat(primitive.operations().stream(), Stream.of(operation)).toList();
        return primitive.withOperationSet(primitive.operationSet().withList(all));
    }
}
