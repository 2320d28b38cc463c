package org.quorate.agents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValue.Place;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;

/// Recognises the values and constraints that the agents of one configuration write at run time.
public final class RuntimeWriters {

    /// @param resource empty for values outside the resource that writes them
    private record Scope(Place place, String resource) {

        static Scope of(Place place, String owner) {
            return new Scope(place, place == Place.RESOURCE_UTILIZATION ? owner : "");
        }
    }

    private final Map<Scope, List<RuntimeValue>> values = new LinkedHashMap<>();
    private final Set<String> replicated = new HashSet<>();

    public RuntimeWriters(Topology topology) {
        Map<String, String> groups = new HashMap<>();
        Map<String, String> clones = new HashMap<>();
        topology.all(Group.class).forEach(group -> group.members().forEach(member -> groups.put(member, group.name())));
        topology.all(Clone.class).forEach(clone -> clones.put(clone.child(), clone.name()));
        topology.all(Bundle.class).forEach(bundle -> bundle.child().ifPresent(child -> clones.put(child, bundle.name())));
        replicated.addAll(clones.values());
        topology.all(Primitive.class).map(new Resolution(topology)::of).forEach(primitive -> {
            String inner = groups.getOrDefault(primitive.name(), primitive.name());
            for (RuntimeValue value : writtenBy(primitive, clones.getOrDefault(inner, inner))) {
                values.computeIfAbsent(Scope.of(value.place(), primitive.name()), _ -> new ArrayList<>()).add(value);
            }
        });
    }

    private static List<RuntimeValue> writtenBy(Primitive primitive, String outermost) {
        return RuntimeValue.of(primitive.agent().type(), primitive.name(), outermost, primitive::parameter);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    /// Names the resources that keep state in the configuration, which they cannot simply measure again.
    public List<String> withState() {
        return values.values().stream().flatMap(List::stream).filter(value -> !value.isMeasured())
                .filter(value -> value.kind() != RuntimeValue.Kind.REPLICATION || replicated.contains(value.outermost()))
                .map(RuntimeValue::resource).distinct().toList();
    }

    /// Names the replicated resources that replace one with the same agent, but look for its state under another name.
    public List<String> withoutStateOf(RuntimeWriters earlier) {
        List<String> agents = earlier.stateUnknownTo(this).map(RuntimeValue::agent).toList();
        return stateUnknownTo(earlier).filter(value -> agents.contains(value.agent())).map(RuntimeValue::resource).distinct().toList();
    }

    private Stream<RuntimeValue> stateUnknownTo(RuntimeWriters other) {
        List<String> known = other.replicatedState().map(value -> value.name().pattern()).toList();
        return replicatedState().filter(value -> !known.contains(value.name().pattern()));
    }

    private Stream<RuntimeValue> replicatedState() {
        return values.values().stream().flatMap(List::stream)
                .filter(value -> value.isNamedState() && replicated.contains(value.outermost()));
    }

    /// Recognises only the state that scripts keep when they rename or remove its resource.
    static RuntimeWriters ofNamedState(Topology topology) {
        RuntimeWriters writers = new RuntimeWriters(topology);
        writers.values.values().forEach(list -> list.removeIf(value -> !value.isNamedState()));
        writers.values.values().removeIf(List::isEmpty);
        return writers;
    }

    public boolean writesUtilization(Primitive resource, String name) {
        return find(Place.RESOURCE_UTILIZATION, resource.name(), name).isPresent();
    }

    /// Names the resources that write a capacity of the nodes where they run.
    public List<String> capacityWriters(String name) {
        return in(Place.NODE_UTILIZATION, "").filter(value -> value.matches(name)).map(RuntimeValue::resource).toList();
    }

    public boolean writesProperty(String name) {
        return find(Place.PROPERTY, "", name).isPresent();
    }

    /// @param owner the node or resource that has the value
    Optional<RuntimeValue> find(Place place, String owner, String name) {
        return in(place, owner).filter(value -> value.matches(name)).findFirst().filter(value -> value.kind() != RuntimeValue.Kind.MANUAL);
    }

    public Optional<RuntimeValue> find(LocationConstraint constraint) {
        return in(Place.LOCATION, "").filter(value -> constraint.subject().equals(new LocationConstraint.Named(value.outermost())))
                .filter(value -> ids(constraint).anyMatch(value::matches)).findFirst();
    }

    private static Stream<String> ids(LocationConstraint constraint) {
        Stream<String> ofRules = constraint.place() instanceof LocationConstraint.ByRules place
                ? place.rules().stream().flatMap(rule -> rule.id().stream()) : Stream.empty();
        return Stream.concat(Stream.of(constraint.name()), ofRules);
    }

    /// Finds the clone that inherits a constraint from another configuration. The resource or its clone may have been renamed.
    Optional<String> cloneFor(RuntimeValue other) {
        return Stream.concat(in(Place.LOCATION, "").filter(value -> value.resource().equals(other.resource())),
                in(Place.LOCATION, "").filter(value -> value.outermost().equals(other.outermost())))
                .map(RuntimeValue::outermost).findFirst();
    }

    private Stream<RuntimeValue> in(Place place, String owner) {
        return values.getOrDefault(Scope.of(place, owner), List.of()).stream();
    }
}
