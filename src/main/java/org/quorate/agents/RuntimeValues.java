package org.quorate.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.agents.RuntimeMerge.Sides;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Decides whose values apply where agents write at run time. `runtime.py` does the same in scripts.
public final class RuntimeValues {

    private static final int NAMED = 4;

    /// A value or constraint in a design that only a running cluster should have.
    ///
    /// @param owner the node or the constraint; empty: the value is a cluster property
    public record Copy(RuntimeValue value, Optional<Element> owner, String name) {
    }

    private RuntimeValues() {
    }

    /// Returns the configuration of a new cluster: it has initial values, but no state.
    public static Topology initial(Topology design) {
        return merge(design, Topology.EMPTY, RuntimeValues::initial);
    }

    /// The same for the agents of a later design. Of an agent that it removes, only values with fixed names remain.
    public static Topology initial(Topology design, Topology later) {
        Topology withoutConstraints = merge(design, Topology.EMPTY, Sides::target);
        Topology withoutNamedState =
                new RuntimeMerge(RuntimeWriters.ofNamedState(design), Topology.EMPTY, Sides::source).into(withoutConstraints);
        return new RuntimeMerge(new RuntimeWriters(later), Topology.EMPTY, RuntimeValues::initial).into(withoutNamedState);
    }

    private static Optional<Nv> initial(Sides sides) {
        return sides.target().flatMap(sides.value()::initial);
    }

    /// Returns a design as it is after its deployment on a cluster, whose values win.
    public static Design deployed(Design design, Design cluster) {
        return design.withTopology(merge(design.topology(), cluster.topology(), RuntimeValues::deployed));
    }

    private static Optional<Nv> deployed(Sides sides) {
        return sides.source().or(() -> initial(sides));
    }

    /// Gives a design the state that another configuration has. The design keeps its utilization, which is also a planning figure.
    public static Topology withStateOf(Topology design, Topology other) {
        return merge(design, other, sides -> sides.value().isMeasured() ? sides.target() : deployed(sides));
    }

    /// Undoes what an edit has done to the state of agents. The edit may add or remove initial values, and change utilization.
    public static Topology withUnchangedState(Topology edited, Topology design) {
        return merge(edited, design, sides -> sides.value().isMeasured() || lacksInitial(sides) ? sides.target() : deployed(sides));
    }

    /// Gives a design the state that is named after resources of the cluster, even if the design renames or removes them.
    public static Topology withNamedStateOf(Topology design, Topology cluster) {
        return new RuntimeMerge(RuntimeWriters.ofNamedState(cluster), cluster, Sides::source).into(design);
    }

    private static boolean lacksInitial(Sides sides) {
        return sides.value().kind() == RuntimeValue.Kind.INITIAL && sides.target().isEmpty();
    }

    /// Returns a cluster as it is imported into a design. The design gains only the initial values of new objects, and keeps its copies.
    public static Design imported(Design cluster, Design design) {
        return cluster.withTopology(merge(cluster.topology(), design.topology(), sides -> {
            if (lacksInitial(sides)) {
                return Optional.empty();
            }
            return sides.isNewWriter() ? initial(sides) : sides.source();
        }));
    }

    private static Topology merge(Topology target, Topology source, Function<Sides, Optional<Nv>> choice) {
        return new RuntimeMerge(new RuntimeWriters(target), source, choice).into(target);
    }

    /// Lists what [#initial(Topology)] removes or resets.
    public static List<Copy> copies(Topology design) {
        return missingIn(initial(design), design);
    }

    /// Lists the written values of a configuration that another one lacks, or has with another value.
    private static List<Copy> missingIn(Topology other, Topology configuration) {
        List<Copy> copies = new ArrayList<>();
        RuntimeWriters writers = new RuntimeWriters(configuration);
        new RuntimeMerge(writers, other, sides -> {
            sides.target().filter(pair -> !sides.source().map(Nv::value).equals(Optional.of(pair.value())))
                    .ifPresent(pair -> copies.add(new Copy(sides.value(), sides.owner(), pair.name())));
            return sides.target();
        }).into(configuration);
        configuration.all(LocationConstraint.class).forEach(constraint -> writers.find(constraint)
                .filter(_ -> other.named(LocationConstraint.class, constraint.name()).isEmpty())
                .ifPresent(value -> copies.add(new Copy(value, Optional.of(constraint), constraint.name()))));
        return copies;
    }

    /// A sentence that names the values of a cluster that a design does not take over; empty if there are none.
    public static Optional<String> note(Design cluster, Design design) {
        List<String> names =
                missingIn(imported(cluster, design).topology(), cluster.topology()).stream().map(Copy::name).distinct().toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Ignored values that resource agents write: " + Names.listed(names, NAMED) + ".");
    }
}
