package org.quorate.designfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Removes from the key `fencing` the methods that would generate a device which a design no longer has.
final class FewerMethods {

    private FewerMethods() {
    }

    /// Returns the changed text; empty if all methods remain, or none.
    static Optional<String> in(DesignText.Parsed old, HostFencing rule, Topology next) {
        List<HostFencing.Way> remaining = rule.by().stream().filter(way -> hasAllDevices(rule, way, next)).toList();
        if (remaining.isEmpty() || remaining.size() == rule.by().size()) {
            return Optional.empty();
        }
        String text = old.comments().text();
        if (YamlReader.read(text, new Problems()).map(YamlReader.Document::root).orElse(null) instanceof Mapping root
                && root.value("cluster").orElse(null) instanceof Mapping cluster
                && cluster.value("fencing").orElse(null) instanceof Mapping fencing
                && fencing.value("by").orElse(null) instanceof Sequence methods) {
            List<Node> kept = new ArrayList<>();
            remaining.forEach(way -> kept.add(methods.items().get(rule.by().indexOf(way))));
            Mapping fewer = root.with("cluster", cluster.with("fencing", fencing.with("by", Sequence.of(kept, methods.style()))));
            return InPlace.change(text, root, fewer, old.comments());
        }
        return Optional.empty();
    }

    private static boolean hasAllDevices(HostFencing rule, HostFencing.Way way, Topology next) {
        HostFencing alone = new HostFencing(List.of(way), rule.user(), rule.secret(), rule.community());
        return alone.elements(next).stream().noneMatch(Primitive.class::isInstance);
    }
}
