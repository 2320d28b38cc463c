package org.quorate.simulate.sweep;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailureHistory;
import org.quorate.simulate.schedule.NodeNameOrder;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Divides a running cluster into cells, and finds the cells that can exchange their names without changing any [Statement].
///
/// A cell is a set of nodes and resources that statements connect: a guest node with its VM and group, a failover pair, or a fence
/// device. Cluster nodes and widely used resources belong to no cell, so they do not connect cells.
final class Symmetry {

    /// These limits affect only the speed.
    private static final int MOST_INSTANCES = 3;
    private static final int MOST_STATEMENTS = 16;

    /// @param shape   equal for interchangeable cells
    /// @param members sorted by name, so that ties within interchangeable cells are broken alike
    record Cell(int shape, List<String> members) {

        String name() {
            return members.getFirst();
        }

        int position(String member) {
            return Collections.binarySearch(members, member);
        }
    }

    /// The statements about a cell, in which each member is replaced by its position.
    ///
    /// @param nodeOrder the positions in the other order in which Pacemaker sorts names
    private record Shape(List<Statement> statements, List<String> nodeOrder) {
    }

    private final Map<String, Cell> cells = new HashMap<>();
    private final Map<String, String> nodesOfInstances = new HashMap<>();

    Symmetry(Facts facts, ClusterCondition start) {
        List<Statement> statements = start.paths().limits().equals(PathLimits.NONE) ? new Statements(facts, start).all() : List.of();
        Map<String, List<Integer>> uses = new LinkedHashMap<>();
        for (int i = 0; i < statements.size(); i++) {
            for (String name : statements.get(i).names()) {
                uses.computeIfAbsent(name, _ -> new ArrayList<>()).add(i);
            }
        }
        uses.keySet().removeAll(shared(facts, start));
        uses.entrySet().removeIf(each -> facts.nodes().find(each.getKey()).isEmpty()
                && (each.getValue().size() > MOST_STATEMENTS || facts.resources().find(each.getKey()).isEmpty()));
        Map<Shape, Integer> shapes = new HashMap<>();
        for (String name : uses.keySet()) {
            if (!cells.containsKey(name)) {
                List<String> members = connected(name, statements, uses);
                List<Statement> own = members.stream().flatMap(member -> uses.getOrDefault(member, List.of()).stream()).distinct().sorted()
                        .map(statements::get).toList();
                Cell cell = new Cell(shapes.computeIfAbsent(shape(members, own), _ -> shapes.size()), members);
                members.forEach(member -> cells.put(member, cell));
            }
        }
        addInstances(facts, start);
    }

    /// A node identifies an instance only if the clone has one instance on each node, and no history of failures.
    private void addInstances(Facts facts, ClusterCondition start) {
        Set<String> withHistory = FailureHistory.names(start.running());
        start.placement().forEach((instance, node) -> {
            String name = Assignment.resource(instance);
            boolean isSpread = facts.resources().find(name).map(facts.resources()::outermost).orElse(null) instanceof Clone clone
                    && clone.meta("clone-node-max").isEmpty() && clone.meta("globally-unique").filter(CibBoolean::isTrue).isEmpty();
            if (isSpread && !cells.containsKey(name) && !withHistory.contains(name) && cells.containsKey(node)) {
                nodesOfInstances.put(instance, node);
            }
        });
    }

    /// Returns the node of an instance whose clone belongs to no cell. An exchange of the node's cell exchanges the instance too.
    Optional<String> nodeOf(String instance) {
        return Optional.ofNullable(nodesOfInstances.get(instance));
    }

    /// Returns the cell of a node or resource.
    Optional<Cell> cell(String name) {
        return Optional.ofNullable(cells.get(name));
    }

    private static Set<String> shared(Facts facts, ClusterCondition start) {
        Set<String> names = new HashSet<>(FailureHistory.names(start.running()));
        facts.nodes().clusterNodes().forEach(node -> names.add(node.name()));
        start.replication().states().forEach(state -> names.addAll(state.members()));
        Map<String, Long> instances =
                start.placement().keySet().stream().collect(Collectors.groupingBy(Assignment::resource, Collectors.counting()));
        facts.resources().all().forEach(resource -> {
            if (facts.resources().outermost(resource) instanceof Bundle
                    || facts.resources().primitives(resource).anyMatch(each -> instances.getOrDefault(each.name(), 0L) > MOST_INSTANCES)) {
                names.add(resource.name());
            }
        });
        return names;
    }

    private static List<String> connected(String first, List<Statement> statements, Map<String, List<Integer>> uses) {
        Set<String> members = new TreeSet<>();
        Set<Integer> followed = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            String name = open.remove();
            List<Integer> own = uses.get(name);
            if (own != null && members.add(name)) {
                own.stream().filter(followed::add).forEach(number -> open.addAll(statements.get(number).names()));
            }
        }
        return List.copyOf(members);
    }

    private static Shape shape(List<String> members, List<Statement> statements) {
        Map<String, String> positions = new HashMap<>();
        members.forEach(member -> positions.put(member, "member " + positions.size()));
        List<Statement> anonymous = new ArrayList<>();
        for (Statement statement : statements) {
            List<String> names = statement.names().stream().map(name -> positions.getOrDefault(name, name)).toList();
            anonymous.add(new Statement(statement.form(), names));
        }
        return new Shape(anonymous, members.stream().sorted(NodeNameOrder::compare).map(positions::get).toList());
    }
}
