package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.state.Situation;

/// The cells in which a situation has lost a node or resource.
final class Footprint {

    /// Equal for two situations if an exchange of cells turns one into the other.
    ///
    /// @param shapes    those of the cells, in the order in which the labels number them
    /// @param situation with labels instead of names
    record Key(List<Integer> shapes, Situation situation) {
    }

    private final Symmetry symmetry;
    private final Situation situation;
    private final Set<String> others;
    private final List<Symmetry.Cell> cells = new ArrayList<>();
    /// By the name of the cell.
    private final Map<String, Integer> positions = new HashMap<>();

    /// @param others further nodes and instances that are affected
    Footprint(Symmetry symmetry, Situation situation, Set<String> others) {
        this.others = others;
        this.symmetry = symmetry;
        this.situation = situation;
        names().flatMap(name -> symmetry.cell(name).stream())
                .sorted(Comparator.comparingInt(Symmetry.Cell::shape).thenComparing(Symmetry.Cell::name)).forEachOrdered(cell -> {
                    if (positions.putIfAbsent(cell.name(), cells.size()) == null) {
                        cells.add(cell);
                    }
                });
    }

    /// Returns the nodes and resources whose state has changed. The instance of a large clone is represented by its node.
    Stream<String> names() {
        return Stream.of(situation.returned(), situation.gone(), situation.left(), situation.stuck(), situation.banned(),
                situation.failing(), situation.silent(), others).flatMap(Set::stream)
                .map(instance -> symmetry.nodeOf(instance).orElseGet(() -> Assignment.resource(instance)));
    }

    List<Symmetry.Cell> cells() {
        return cells;
    }

    /// Whether nothing outside the cells has changed.
    boolean isLocal() {
        return situation.quorum() && names().allMatch(name -> symmetry.cell(name).isPresent());
    }

    Key key() {
        return new Key(cells.stream().map(Symmetry.Cell::shape).toList(),
                new Situation(labels(situation.returned()), labels(situation.gone()), labels(situation.left()), labels(situation.stuck()),
                        labels(situation.standby()), labels(situation.maintenance()), situation.tickets(), labels(situation.banned()),
                        labels(situation.failing()), labels(situation.silent()), situation.quorum()));
    }

    Set<String> labels(Set<String> instances) {
        return instances.stream().map(this::label).collect(Collectors.toSet());
    }

    /// Returns the same text for the nodes or instances that correspond in footprints with one key.
    String label(String instance) {
        String name = Assignment.resource(instance);
        Optional<String> node = symmetry.nodeOf(instance);
        if (node.isPresent()) {
            return name + " on " + label(node.get());
        }
        return symmetry.cell(name).filter(cell -> positions.containsKey(cell.name()))
                .map(cell -> positions.get(cell.name()) + " " + cell.position(name) + instance.substring(name.length())).orElse(instance);
    }

    /// Returns the resource that corresponds to one of this situation in another with the same key.
    String counterpart(String resource, Footprint other) {
        return symmetry.cell(resource).map(cell -> counterpart(cell, other).members().get(cell.position(resource))).orElse(resource);
    }

    private Symmetry.Cell counterpart(Symmetry.Cell cell, Footprint other) {
        Integer own = positions.get(cell.name());
        if (own != null) {
            return other.cells.get(own);
        }
        // A cell that fails only there corresponds to one that fails only here.
        Symmetry.Cell intact = cell;
        for (Integer at = other.positions.get(cell.name()); at != null; at = other.positions.get(intact.name())) {
            intact = cells.get(at);
        }
        return intact;
    }
}
