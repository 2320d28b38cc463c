package org.quorate.analysis.unknown;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentAction;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Creates variants of a cluster whose input omits the operations that pcs copies from the installed agents. The first has those of the
/// bundled agents. The second has longer timeouts, as another release of an agent may have.
///
/// Source: pcs 0.11.5 lib/cib/resource/agent.py (`get_default_operations`), operations.py (`prepare`)
public final class PossibleOperations {

    private static final String MONITOR = "monitor";
    private static final String TIMEOUT = "timeout";
    private static final Set<String> NEVER_COPIED = Set.of("meta-data", "status", "validate-all");
    /// The longer timeout where no advice is known, in ms.
    private static final long LONG_TIMEOUT = 3_600_000;

    private PossibleOperations() {
    }

    /// Returns no variant if the operations are known.
    public static List<Facts> variants(Facts facts) {
        Topology written = facts.asWritten();
        List<ClusterPart> unknown = written.cluster().unknown();
        if (!unknown.contains(ClusterPart.OPERATIONS)) {
            return List.of();
        }
        List<ClusterPart> stillUnknown = unknown.stream().filter(part -> part != ClusterPart.OPERATIONS).toList();
        Topology known = written.withCluster(written.cluster().withUnknown(stillUnknown));
        List<Facts> variants = new ArrayList<>();
        for (boolean isLonger : List.of(false, true)) {
            List<Element> completed = written.all(Primitive.class)
                    .filter(each -> each.template().isEmpty() && each.operationSet().reference().isEmpty())
                    .<Element>map(each -> completed(facts, each, isLonger)).toList();
            variants.add(Facts.withoutFixes(known.withElements(known.elements().with(completed)), facts.observed()));
        }
        return variants;
    }

    /// pcs copies the actions for which the command has no operation of the same name.
    private static Primitive completed(Facts facts, Primitive primitive, boolean isLonger) {
        List<Operation> operations = new ArrayList<>(primitive.operations());
        if (!facts.isFenceDevice(primitive) && hasDefaultMonitor(primitive)) {
            operations.removeIf(operation -> operation.name().equals(MONITOR));
        }
        Set<String> stated = operations.stream().map(Operation::name).collect(Collectors.toSet());
        for (Operation copied : ofAgent(facts, primitive)) {
            if (!stated.contains(copied.name())) {
                boolean isLengthened = isLonger && !facts.isFenceDevice(primitive);
                operations.add(withFreeInterval(isLengthened ? lengthened(copied) : copied, operations));
            }
        }
        return primitive.withOperationSet(primitive.operationSet().withList(operations));
    }

    /// An import gives a resource this one monitor in place of the agent's monitors.
    private static boolean hasDefaultMonitor(Primitive primitive) {
        Operation usual = AdvisedOperations.monitor(primitive.agent());
        List<Operation> monitors = primitive.operations().stream().filter(operation -> operation.name().equals(MONITOR)).toList();
        return monitors.size() == 1 && monitors.getFirst().interval().equals(usual.interval())
                && monitors.getFirst().options().equals(usual.options());
    }

    private static List<Operation> ofAgent(Facts facts, Primitive primitive) {
        Operation monitor = AdvisedOperations.monitor(primitive.agent());
        if (facts.isFenceDevice(primitive)) {
            return List.of(monitor);
        }
        List<Operation> operations = new ArrayList<>();
        for (AgentAction action : AdvisedOperations.actions(primitive.agent())) {
            if (!NEVER_COPIED.contains(action.name())) {
                Map<String, String> options = new LinkedHashMap<>();
                action.timeout().ifPresent(timeout -> options.put(TIMEOUT, timeout));
                action.role().ifPresent(role -> options.put("role", role));
                operations
                        .add(Operation.of(action.name(), action.interval().orElse(action.name().equals(MONITOR) ? "60s" : "0s"), options));
            }
        }
        if (operations.isEmpty()) {
            operations.add(Operation.of("start", "0s", Map.of()));
            operations.add(Operation.of("stop", "0s", Map.of()));
            boolean hasRoles = SlowOperations.isPromotable(facts, primitive);
            operations.addAll(hasRoles ? AdvisedOperations.monitorsOfRoles(primitive.agent()) : List.of(monitor));
        }
        return operations;
    }

    private static Operation lengthened(Operation operation) {
        long timeout = Durations.millis(operation.options().getOrDefault(TIMEOUT, "")).map(advised -> 2 * advised).orElse(LONG_TIMEOUT);
        return operation.withOption(TIMEOUT, Durations.seconds(timeout));
    }

    /// pcs raises an interval until no other operation of that name has it.
    private static Operation withFreeInterval(Operation operation, List<Operation> others) {
        long advised = Durations.millis(operation.interval()).orElse(0L);
        Set<Long> taken = others.stream().filter(other -> other.name().equals(operation.name()))
                .flatMap(other -> Durations.millis(other.interval()).stream()).collect(Collectors.toSet());
        long free = advised;
        while (free > 0 && taken.contains(free)) {
            free += 1000;
        }
        return free == advised ? operation : operation.withInterval(Durations.seconds(free));
    }
}
