package org.quorate.simulate.whatif.reach;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// Finds the monitor that fails when a resource loses a path. Most storage agents only check that a volume is still mounted.
public final class PathMonitors {

    public static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

    private PathMonitors() {
    }

    static Optional<Operation> of(Facts facts, Primitive resource, Purpose purpose) {
        List<Operation> configured = Actions.monitors(resource).toList();
        List<Operation> monitors = configured.isEmpty() ? List.of(Actions.advisedMonitor(resource)) : configured;
        List<String> levels = storageLevels(facts, resource);
        return monitors.stream().filter(monitor -> purpose != Purpose.STORAGE || levels.contains(level(resource, monitor))).findFirst();
    }

    /// Returns the check levels at which an agent accesses its storage, the preferred one first.
    public static List<String> storageLevels(Facts facts, Primitive resource) {
        return facts.agent(resource).values(Verb.DETECTS, "storage").toList();
    }

    private static String level(Primitive resource, Operation monitor) {
        return NvSet.text(monitor.attributes(), CHECK_LEVEL).or(() -> Optional.ofNullable(monitor.options().get(CHECK_LEVEL)))
                .or(() -> resource.parameter(CHECK_LEVEL)).orElse("0");
    }
}
