package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.state.Situation;

/// The cells in which a situation has lost a node or resource.
final class Footprint {

    private final Symmetry symmetry;
    private final Situation situation;
    private final List<Symmetry.Cell> cells = new ArrayList<>();
    /// By the name of the cell.
    private final Map<String, Integer> positions = new HashMap<>();

    Footprint(Symmetry symmetry, Situation situation) {
        this.symmetry = symmetry;
        this.situation = situation;
        names().flatMap(name -> symmetry.cell(name).stream())
                .sorted(Comparator.comparingInt(Symmetry.Cell::shape).thenComparing(Symmetry.Cell::name)).forEachOrdered(cell -> {
                    if (positions.putIfAbsent(cell.name(), cells.size()) == null) {
                        cells.add(cell);
                    }
                });
    }

    private Stream<Set<String>> changes() {
        return Stream.of(situation.returned(), situation.gone(), situation.left(), situation.stuck(), situation.banned(),
                situation.failing(), situation.silent());
    }

    /// Returns the nodes and resources whose state has changed.
    Stream<String> names() {
        return changes().flatMap(Set::stream).map(Assignment::resource);
    }

    List<Symmetry.Cell> cells() {
        return cells;
    }

    /// Whether nothing outside the cells has changed.
    boolean isLocal() {
        return situation.quorum() && names().allMatch(name -> symmetry.cell(name).isPresent());
    }

    /// Returns a value that is equal for two situations if an exchange of cells turns one into the other.
    Object key() {
        return List.of(cells.stream().map(Symmetry.Cell::shape).toList(),
                changes().map(names -> names.stream().map(this::label).collect(Collectors.toSet())).toList());
    }

    /// Returns the same text for the nodes or instances that correspond in footprints with one key.
    String label(String instance) {
        String name = Assignment.resource(instance);
        return symmetry.cell(name).map(cell -> positions.get(cell.name()) + " " + cell.position(name) + instance.substring(name.length()))
                .orElse(instance);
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
