package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.simulate.whatif.impact.Services;

/// The sets of several cluster nodes whose loss is simulated for `intentions.survive`.
///
/// @param isComplete false if there are too many, even with one set for each combination of classes
record NodeSets(List<List<Node>> sets, boolean isComplete) {

    private static final int MOST = 128;

    /// @param classOf returns equal values for equivalent nodes
    static NodeSets of(Facts facts, Function<Node, Object> classOf) {
        List<Node> nodes = facts.nodes().clusterNodes();
        int size = Math.min(facts.topology().intentions().survive().orElse(0), nodes.size());
        List<List<Node>> all = new ArrayList<>();
        for (int count = 2; count <= size; count++) {
            choose(nodes.stream().map(List::of).toList(), count, List.of(), all);
        }
        if (all.size() <= MOST) {
            return new NodeSets(all, true);
        }
        List<List<Node>> chosen = new ArrayList<>();
        Services.of(facts).units().stream().map(unit -> facts.colocations().places(unit.resource(), facts.locations()))
                .filter(own -> own.size() > 1 && own.size() <= size && nodes.containsAll(own)).distinct().forEach(chosen::add);
        choose(List.copyOf(nodes.stream().collect(Collectors.groupingBy(classOf, LinkedHashMap::new, Collectors.toList())).values()), size,
                List.of(), chosen);
        return new NodeSets(chosen.stream().distinct().toList(), chosen.size() <= MOST);
    }

    private static void choose(List<List<Node>> classes, int missing, List<Node> taken, List<List<Node>> sets) {
        if (missing == 0) {
            sets.add(taken);
        } else if (sets.size() <= MOST && classes.stream().mapToInt(List::size).sum() >= missing) {
            for (int count = Math.min(missing, classes.getFirst().size()); count >= 0; count--) {
                choose(classes.subList(1, classes.size()), missing - count,
                        Stream.concat(taken.stream(), classes.getFirst().stream().limit(count)).toList(), sets);
            }
        }
    }
}
