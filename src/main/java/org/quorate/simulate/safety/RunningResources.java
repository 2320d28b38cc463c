package org.quorate.simulate.safety;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;

/// Records where the resources run in a stable state, by their ids, which a rename keeps. Fence devices work without being started, and
/// are omitted.
///
/// @param nodes the names of the nodes of each primitive or bundle that runs
record RunningResources(Map<ElementId, Set<String>> nodes, Set<ElementId> promoted, Set<ElementId> unmanaged) {

    static RunningResources of(Facts facts, Startup stable) {
        SchedulingProblem problem = stable.state().problem();
        Placement placement = Placement.of(problem, stable.assignment());
        Function<String, Optional<ElementId>> resource = instance -> facts.resources().find(problem.configured(instance))
                .filter(each -> !(each instanceof Primitive primitive && facts.isFenceDevice(primitive))).map(Resource::id);
        RunningResources running = new RunningResources(new LinkedHashMap<>(), new LinkedHashSet<>(), new HashSet<>());
        for (String instance : placement.nodes().keySet()) {
            Optional<ElementId> id = resource.apply(instance);
            Optional<String> node = placement.node(instance);
            if (id.isPresent() && node.isPresent()) {
                running.nodes.computeIfAbsent(id.get(), _ -> new LinkedHashSet<>()).add(node.get());
                if (placement.promoted().contains(instance)) {
                    running.promoted.add(id.get());
                }
            }
        }
        placement.unmanaged().forEach(instance -> resource.apply(instance).ifPresent(running.unmanaged::add));
        return running;
    }

    static List<String> names(Facts facts, List<ElementId> resources) {
        return resources.stream().flatMap(id -> facts.topology().find(id, Resource.class).stream()).map(Resource::name).toList();
    }

    /// Returns the resources that run here and not in another state. Pacemaker does not stop an unmanaged resource.
    List<ElementId> stoppedIn(RunningResources other) {
        return nodes.keySet().stream().filter(id -> !other.nodes.containsKey(id) && !other.unmanaged.contains(id)).toList();
    }

    /// The same for the promoted role.
    List<ElementId> demotedIn(RunningResources other) {
        return promoted.stream().filter(id -> !other.promoted.contains(id) && !other.unmanaged.contains(id)).toList();
    }
}
