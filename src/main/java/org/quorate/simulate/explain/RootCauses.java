package org.quorate.simulate.explain;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Resource;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.CloneNumbers;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Groups the stopped resources by root cause. A resource with several stopped prerequisites belongs to the one that the scheduler
/// meets first. A resource that could not start anyway, for example a disabled one, is a root cause itself.
public final class RootCauses {

    private final Resources resources;
    private final Set<String> stopped;
    private final List<RootCause> all;
    private final Map<String, RootCause> byResource = new HashMap<>();

    /// @param reasons by resource, where a simulation knows more than the scheduler
    private RootCauses(Resources resources, List<Idle> idle, Map<String, FateReason> reasons) {
        this.resources = resources;
        stopped = idle.stream().map(Idle::resource).collect(Collectors.toSet());
        Map<Resource, Idle> roots = new LinkedHashMap<>();
        idle.stream().filter(Idle::isRootCause).forEach(each -> whole(each.resource()).ifPresent(root -> roots.putIfAbsent(root, each)));
        Map<Resource, Resource> causes = new LinkedHashMap<>();
        idle.forEach(each -> whole(each.resource()).filter(dependent -> !roots.containsKey(dependent))
                .ifPresent(dependent -> whole(each.cause()).ifPresent(root -> causes.putIfAbsent(dependent, root))));
        Map<Resource, List<Resource>> dependents = causes.keySet().stream()
                .collect(Collectors.groupingBy(each -> causes.getOrDefault(each, each)));
        all = roots.entrySet().stream()
                .map(root -> cause(root.getKey(), root.getValue(), reasons, dependents.getOrDefault(root.getKey(), List.of()))).toList();
        for (RootCause cause : all) {
            byResource.put(cause.resource().name(), cause);
            cause.dependents().forEach(dependent -> byResource.put(dependent.name(), cause));
        }
    }

    public static RootCauses of(Facts facts, Placement placement) {
        return new RootCauses(facts.resources(), placement.idle(), Map.of());
    }

    /// Returns those of a what-if step. A real cluster does not report causes.
    public static RootCauses at(Snapshot step) {
        return step.isObserved() ? new RootCauses(step.facts().resources(), List.of(), Map.of()) : after(step.facts(), step.outcome());
    }

    /// Returns those that remain when the cluster is stable after the events.
    public static RootCauses after(Facts facts, Outcome outcome) {
        Assignment planned = outcome.decision().assignment();
        Map<String, String> before = new HashMap<>();
        outcome.fates().forEach(fate -> fate.from().ifPresent(node -> before.put(fate.instance(), node)));
        Map<String, Placed> places = new LinkedHashMap<>(CloneNumbers.kept(planned.places(), before));
        Map<String, FateReason> reasons = new HashMap<>();
        outcome.fates().stream().filter(fate -> fate.to().isEmpty()).forEach(fate -> {
            places.computeIfPresent(fate.instance(), (_, placed) -> placed.runs() ? placed.undone() : placed);
            fate.reason().ifPresent(reason -> reasons.putIfAbsent(outcome.decision().problem().configured(fate.instance()), reason));
        });
        Placement placement = Placement.of(outcome.decision().problem(), new Assignment(planned.engine(), places, planned.fenced()));
        return new RootCauses(facts.resources(), placement.idle(), reasons);
    }

    private RootCause cause(Resource resource, Idle idle, Map<String, FateReason> reasons, List<Resource> dependents) {
        Optional<Resource> disabled = idle.reason() != Reason.TARGET_ROLE ? Optional.empty()
                : Optional.of(resources.find(idle.resource()).flatMap(part -> disabled(part, resource)).orElse(resource));
        return new RootCause(resource, reasons.getOrDefault(idle.resource(), new FateReason.Unplaced(idle.reason())), disabled,
                idle.obstacle(), dependents);
    }

    /// Returns the outermost resource from a part up to the whole that has `target-role=Stopped`.
    private Optional<Resource> disabled(Resource part, Resource whole) {
        return resources.parent(part.name()).filter(_ -> !part.equals(whole)).flatMap(parent -> disabled(parent, whole))
                .or(() -> Optional.of(part).filter(Enabling::isDisabled));
    }

    /// Returns them in configuration order.
    public List<RootCause> all() {
        return all;
    }

    /// Returns the root cause that a resource is, is a part of, or waits for; empty: the resource runs, at least in part.
    public Optional<RootCause> behind(String resource) {
        return whole(resource).map(whole -> byResource.get(whole.name()));
    }

    /// Returns the outermost group, clone or bundle around a resource in which nothing runs, or else the resource itself.
    public Optional<Resource> whole(String resource) {
        return resources.parent(resource).filter(parent -> !parent.name().equals(resource) && isStopped(parent))
                .flatMap(parent -> whole(parent.name())).or(() -> resources.find(resource));
    }

    private boolean isStopped(Resource resource) {
        return resources.primitives(resource).allMatch(primitive -> stopped.contains(primitive.name()));
    }
}
