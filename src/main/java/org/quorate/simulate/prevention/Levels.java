package org.quorate.simulate.prevention;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.NaturalId;
import org.quorate.model.Numbers;
import org.quorate.model.edit.Edit;

/// One more fencing level for a node.
///
/// A node has the levels of one target only, so the new one has the target of the others.
final class Levels {

    private static final int LAST = 9;

    private Levels() {
    }

    /// Whether a node has levels, and so room is a question and devices outside of them are not used.
    static boolean has(Facts facts, Node node) {
        return !facts.fencing().levels(node.name()).isEmpty();
    }

    static boolean hasRoom(Facts facts, Node node) {
        return last(facts.fencing().levels(node.name())) < LAST;
    }

    /// After the levels that the node has.
    static Design appended(Design design, Node node, List<String> devices) {
        List<FencingLevel> levels = Facts.of(design.topology()).fencing().levels(node.name());
        FencingLevel.Target target = levels.stream().map(FencingLevel::target).findFirst().orElseGet(() -> new FencingLevel.NodeTarget(node.name()));
        return at(design, node, target, Integer.toString(last(levels) + 1), devices);
    }

    /// Appends a level for the nodes that have levels. Nodes that share a pattern or attribute share the new level.
    static Design appendedToEach(Design design, Facts facts, List<Node> nodes, List<String> devices) {
        Map<FencingLevel.Target, FencingLevel> added = new LinkedHashMap<>();
        Set<String> names = names(design);
        for (Node node : nodes) {
            List<FencingLevel> levels = facts.fencing().levels(node.name());
            if (!levels.isEmpty()) {
                added.computeIfAbsent(levels.getFirst().target(),
                        target -> level(design, names, node, target, Integer.toString(last(levels) + 1), devices));
            }
        }
        return Edit.put("", List.copyOf(added.values())).apply(design);
    }

    static Design at(Design design, Node node, FencingLevel.Target target, String index, List<String> devices) {
        return Edit.put("", level(design, names(design), node, target, index, devices)).apply(design);
    }

    private static Set<String> names(Design design) {
        return design.topology().all(FencingLevel.class).map(FencingLevel::name).collect(Collectors.toCollection(HashSet::new));
    }

    /// @param names the names in use; receives the new one
    private static FencingLevel level(Design design, Set<String> names, Node node, FencingLevel.Target target, String index,
            List<String> devices) {
        String wanted = "fl-%s-%s".formatted(node.name(), index);
        String name = wanted;
        for (int n = 2; !names.add(name); n++) {
            name = wanted + "-" + n;
        }
        return new FencingLevel(NaturalId.free(design.topology().elements(), FencingLevel.class, name), name, target, index, devices,
                Foreign.NONE);
    }

    /// Behind what fences the node now: where it has no level yet, each device that covers it becomes one, and a single device without any needs none.
    static Design behind(Design design, Node node, List<String> devices) {
        Facts facts = Facts.of(design.topology());
        List<String> present = has(facts, node) ? List.of() : facts.fencing().steps(node.name()).stream().flatMap(step -> step.devices().stream()).filter(name -> !devices.contains(name)).toList();
        Design levelled = design;
        for (String name : present) {
            levelled = appended(levelled, node, List.of(name));
        }
        return present.isEmpty() && !has(facts, node) && devices.size() == 1 ? design : appended(levelled, node, devices);
    }

    private static int last(List<FencingLevel> levels) {
        return levels.stream().mapToInt(level -> Numbers.integer(level.index()).orElse(0)).max().orElse(0);
    }
}
