package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.reach.Unavailable.Kind;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the instances that run without their storage, their clients or a prerequisite, and those that need them or a failed instance.
public final class Availability {

    private final Facts facts;
    private final Reach reach;
    private final SchedulingProblem problem;
    private final Map<String, String> placement;
    /// The failed instances that the cluster leaves in place. Only their dependents are reported.
    private final Set<String> silent;
    private final Map<String, Unavailable> found = new HashMap<>();
    /// The primitives of the found instances.
    private final Set<String> affected = new HashSet<>();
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
                add(new Unavailable(instance, node, Kind.DEPENDENCY, resource,
                        "%s has failed on %s and is not recovered".formatted(resource, node)));
            }
        }
    }

    /// Returns them in the order of the placement.
    public static List<Unavailable> after(Facts facts, ClusterCondition condition) {
        return after(facts, condition, Set.of());
    }

    /// @param started the instances that have arrived on their nodes in the last transition
    public static List<Unavailable> after(Facts facts, ClusterCondition condition, Set<String> started) {
        Availability availability = new Availability(facts, condition);
        availability.addFaults(started);
        return availability.find(condition.outage(facts));
    }

    private void addFaults(Set<String> started) {
        KnownFaults faults = KnownFaults.of(facts);
        for (KnownFaults.Need need : faults.uncolocated()) {
            for (String instance : running(need.user())) {
                if (providersBeside(instance, need).isEmpty()) {
                    addFault(instance, "%s runs on %s without %s, which provides %s", need);
                }
            }
        }
        for (KnownFaults.Need need : faults.unordered()) {
            for (String instance : running(need.user())) {
                List<String> providers = providersBeside(instance, need);
                if (started.contains(instance) && !providers.isEmpty() && started.containsAll(providers)) {
                    addFault(instance, "%s starts on %s before %s provides %s", need);
                }
            }
        }
    }

    private List<String> running(String primitive) {
        return problem.instances(primitive).stream().filter(placement::containsKey).toList();
    }

    private List<String> providersBeside(String instance, KnownFaults.Need need) {
        return need.providers().stream().flatMap(provider -> running(provider).stream())
                .filter(provider -> Objects.equals(placement.get(provider), placement.get(instance))).toList();
    }

    private void addFault(String instance, String form, KnownFaults.Need need) {
        String node = Objects.requireNonNull(placement.get(instance));
        add(new Unavailable(instance, node, Kind.FAULT, need.user(),
                form.formatted(need.user(), node, need.providers().getFirst(), need.what())));
    }

    private List<Unavailable> find(Outage outage) {
        Consumer<Unavailable> add = this::add;
        placement.forEach((instance, node) -> own(instance, node, outage).ifPresent(add));
        if (found.isEmpty()) {
            return List.of();
        }
        placement.forEach((instance, node) -> located.computeIfAbsent(List.of(Assignment.resource(instance), node), _ -> new ArrayList<>())
                .add(instance));
        ResourceNeeds needs = ResourceNeeds.of(facts);
        int known = 0;
        while (found.size() > known) {
            known = found.size();
            placement.forEach((instance, node) -> {
                if (!found.containsKey(instance) && mayInherit(instance, node, needs)) {
                    inherited(instance, node, needs).ifPresent(cause -> add(cause.passedTo(instance, node)));
                }
            });
        }
        return placement.keySet().stream().filter(each -> found.containsKey(each) && !silent.contains(each)).map(found::get).toList();
    }

    private void add(Unavailable unavailable) {
        found.putIfAbsent(unavailable.instance(), unavailable);
        affected.add(Assignment.resource(unavailable.instance()));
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
                String reason = CutText.of(facts).chain(user.primitive(), route, outage);
                return Optional.of(new Unavailable(instance, node, kind, user.name(), reason));
            }
        }
        return Optional.empty();
    }

    /// Rules out most instances of a large cluster quickly.
    private boolean mayInherit(String instance, String node, ResourceNeeds needs) {
        String primitive = Assignment.resource(instance);
        return found.containsKey(problem.container(node).orElse("")) || !Collections.disjoint(affected, needs.needed(primitive))
                || !Collections.disjoint(affected, needs.addresses(primitive)) || !reach.storageCopies(primitive).isEmpty();
    }

    private Optional<Unavailable> inherited(String instance, String node, ResourceNeeds needs) {
        String primitive = Assignment.resource(instance);
        return problem.container(node).map(found::get).filter(cause -> cause.kind() != Kind.UNREACHABLE || needs.usesNodeAddress(primitive))
                .or(() -> needs.needed(primitive).stream().flatMap(needed -> ofAll(nearest(needed, node)).stream()).findFirst())
                .or(() -> ofAll(needs.addresses(primitive).stream().flatMap(address -> on(address, node).stream()).toList())
                        .filter(cause -> cause.kind() == Kind.UNREACHABLE))
                .or(() -> ofStorageServer(instance));
    }

    /// A VM or service of this cluster that has lost its own storage serves none.
    private Optional<Unavailable> ofStorageServer(String instance) {
        return reach.storageCopies(instance).stream().flatMap(servers -> ofAll(servers).stream())
                .filter(cause -> cause.kind() == Kind.STORAGE).findFirst();
    }

    /// Returns the instances of a primitive on a node, or else all that run.
    private List<String> nearest(String primitive, String node) {
        List<String> local = on(primitive, node);
        return local.isEmpty() ? running(primitive) : local;
    }

    private List<String> on(String primitive, String node) {
        return located.getOrDefault(List.of(primitive, node), List.of());
    }

    /// Returns a cause if none of some alternatives is available.
    private Optional<Unavailable> ofAll(List<String> instances) {
        return instances.stream().findFirst().filter(_ -> found.keySet().containsAll(instances)).map(found::get);
    }
}
