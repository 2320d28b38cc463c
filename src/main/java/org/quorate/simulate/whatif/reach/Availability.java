package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Flow.Purpose;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Route;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.reach.Unavailable.Kind;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the instances that run without their storage or their clients, and those that need them or a failed instance.
public final class Availability {

    private final Facts facts;
    private final Reach reach;
    private final SchedulingProblem problem;
    private final Map<String, String> placement;
    /// The failed instances that the cluster leaves in place. Only their dependents are reported.
    private final Set<String> silent;
    private final Map<String, Unavailable> found = new HashMap<>();
    /// The running instances by primitive and node. It is filled only if something is unavailable.
    private final Map<List<String>, List<String>> located = new HashMap<>();

    private Availability(Facts facts, ClusterCondition condition) {
        this.facts = facts;
        reach = Reach.of(facts);
        problem = condition.running().problem();
        placement = condition.placement();
        silent = condition.silent();
        for (String instance : silent) {
            String node = placement.get(instance);
            String resource = Assignment.resource(instance);
            if (node != null) {
                found.put(instance, new Unavailable(instance, node, Kind.DEPENDENCY, resource,
                        "%s has failed on %s and is not recovered".formatted(resource, node)));
            }
        }
    }

    /// Returns them in the order of the placement.
    public static List<Unavailable> after(Facts facts, ClusterCondition condition) {
        return new Availability(facts, condition).find(condition.outage(facts));
    }

    private List<Unavailable> find(Outage outage) {
        Consumer<Unavailable> add = each -> found.putIfAbsent(each.instance(), each);
        placement.forEach((instance, node) -> own(instance, node, outage).ifPresent(add));
        if (found.isEmpty()) {
            return List.of();
        }
        placement.forEach((instance, node) -> located.computeIfAbsent(List.of(Assignment.resource(instance), node), _ -> new ArrayList<>())
                .add(instance));
        int known = 0;
        while (found.size() > known) {
            known = found.size();
            placement.forEach((instance, node) -> {
                if (!found.containsKey(instance)) {
                    inherited(instance, node).ifPresent(cause -> found.put(instance, cause.passedTo(instance, node)));
                }
            });
        }
        return placement.keySet().stream().filter(each -> found.containsKey(each) && !silent.contains(each)).map(found::get).toList();
    }

    private Optional<Unavailable> own(String instance, String node, Outage outage) {
        Reach.User user = reach.user(instance).orElse(null);
        if (user == null || !(user.has(Purpose.STORAGE) || user.has(Purpose.CLIENTS))) {
            return Optional.empty();
        }
        Node present = facts.nodes().find(node).orElse(null);
        if (present == null || !outage.works(present)) {
            return Optional.empty();
        }
        for (Route route : reach.routes(user, present, Optional.of(placement))) {
            if (!route.isOpen(outage)) {
                Kind kind = route.flow().purpose() == Purpose.STORAGE ? Kind.STORAGE : Kind.UNREACHABLE;
                return Optional.of(new Unavailable(instance, node, kind, user.name(), CutText.of(facts).chain(user.primitive(), route, outage)));
            }
        }
        return Optional.empty();
    }

    private Optional<Unavailable> inherited(String instance, String node) {
        String primitive = Assignment.resource(instance);
        ResourceNeeds needs = ResourceNeeds.of(facts);
        return problem.container(node).map(found::get)
                .or(() -> needs.needed(primitive).stream().flatMap(needed -> ofAll(nearest(needed, node)).stream()).findFirst())
                .or(() -> ofAll(needs.addresses(primitive).stream().flatMap(address -> on(address, node).stream()).toList())
                        .filter(cause -> cause.kind() == Kind.UNREACHABLE))
                .or(() -> ofStorageServer(instance));
    }

    /// A VM or service of this cluster that has lost its own storage serves none.
    private Optional<Unavailable> ofStorageServer(String instance) {
        return reach.user(instance).stream().flatMap(user -> user.example().stream()).filter(flow -> flow.purpose() == Purpose.STORAGE)
                .map(flow -> flow.destinations().stream().map(copy -> copy.resource().map(Primitive::name).orElse("")).toList())
                .flatMap(servers -> ofAll(servers).stream()).filter(cause -> cause.kind() == Kind.STORAGE).findFirst();
    }

    /// Returns the instances of a primitive on a node, or else all that run.
    private List<String> nearest(String primitive, String node) {
        List<String> local = on(primitive, node);
        return local.isEmpty() ? problem.instances(primitive).stream().filter(placement::containsKey).toList() : local;
    }

    private List<String> on(String primitive, String node) {
        return located.getOrDefault(List.of(primitive, node), List.of());
    }

    /// Returns a cause if none of some alternatives is available.
    private Optional<Unavailable> ofAll(List<String> instances) {
        return instances.stream().findFirst().filter(_ -> found.keySet().containsAll(instances)).map(found::get);
    }
}
