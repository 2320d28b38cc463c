package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.model.Primitive;
import org.quorate.simulate.sweep.EquivalentFailures.OutcomeKey;
import org.quorate.simulate.whatif.WhatIf;

/// Finds the remote nodes that behave alike in any sequence of standbys, because no resource can enter or leave their cells.
public final class EquivalentRemotes {

    private EquivalentRemotes() {
    }

    /// Returns, by remote node, the corresponding nodes of the later cells that are interchangeable with its own.
    public static Map<String, List<String>> of(WhatIf whatIf) {
        Facts facts = whatIf.facts();
        EquivalentFailures equivalents = SingleFailures.of(whatIf).equivalents();
        Map<Symmetry.Cell, List<Node>> cells = new LinkedHashMap<>();
        facts.nodes().of(Node.Kind.REMOTE).forEach(node -> equivalents.symmetry().cell(node.name())
                .ifPresent(cell -> cells.computeIfAbsent(cell, _ -> new ArrayList<>()).add(node)));
        Set<Symmetry.Cell> open = openCells(facts, equivalents);
        Map<List<Optional<OutcomeKey>>, List<Node>> examples = new HashMap<>();
        Map<String, List<String>> others = new HashMap<>();
        cells.forEach((cell, nodes) -> {
            List<Optional<OutcomeKey>> failures = nodes.stream()
                    .map(node -> equivalents.outcomeKey(whatIf.plan(FaultTree.of(facts).outage(List.of(Part.of(node.element()))))))
                    .toList();
            if (!open.contains(cell) && failures.stream().allMatch(Optional::isPresent)) {
                List<Node> example = examples.putIfAbsent(failures, nodes);
                for (int i = 0; example != null && i < nodes.size(); i++) {
                    others.computeIfAbsent(example.get(i).name(), _ -> new ArrayList<>()).add(nodes.get(i).name());
                }
            }
        });
        return others;
    }

    /// Returns the cells to which a resource can move from outside.
    private static Set<Symmetry.Cell> openCells(Facts facts, EquivalentFailures equivalents) {
        return facts.topology().all(Primitive.class)
                .filter(each -> !facts.runsOnClusterNodesOnly(each) && !equivalents.ties().runsEverywhere(each.name()))
                .flatMap(each -> facts.locations().allowed(each).stream().flatMap(node -> equivalents.symmetry().cell(node.name()).stream())
                        .filter(cell -> cell.position(each.name()) < 0))
                .collect(Collectors.toSet());
    }
}
