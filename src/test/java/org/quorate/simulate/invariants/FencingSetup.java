package org.quorate.simulate.invariants;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.Node;
import org.quorate.cib.XmlElement;

/// Changes a CIB so that the test, and not Quorate, knows whose fencing fails.
enum FencingSetup {
    AS_CONFIGURED, FAILS_FOR_REMOTE_NODES, FAILS;

    private static final Set<String> TARGET_OPTIONS =
            Set.of("pcmk_host_list", "pcmk_host_map", "pcmk_host_check", "hostlist", "stonith-watchdog-timeout", "have-watchdog");

    boolean failsFor(Node node) {
        return this == FAILS || this == FAILS_FOR_REMOTE_NODES && !node.isClusterNode();
    }

    /// Gives every fence device a static list of the other nodes, and removes fencing levels and the watchdog.
    XmlElement applyTo(XmlElement cib, List<Node> nodes) {
        String targets = nodes.stream().filter(node -> !failsFor(node)).map(Node::name).collect(Collectors.joining(" ", "other ", ""));
        return this == AS_CONFIGURED ? cib : withTargets(cib, targets.strip());
    }

    private static XmlElement withTargets(XmlElement element, String targets) {
        List<XmlElement> children = new ArrayList<>();
        for (XmlElement child : element.children()) {
            if (!child.name().equals("fencing-topology") && !TARGET_OPTIONS.contains(child.attribute("name").orElse(""))) {
                children.add(withTargets(child, targets));
            }
        }
        if (element.attribute("class").equals(Optional.of("stonith"))) {
            String id = element.attribute("id").orElseThrow() + "-static-targets";
            XmlElement list = new XmlElement("nvpair", Map.of("id", id + "-list", "name", "pcmk_host_list", "value", targets), List.of());
            children.addFirst(new XmlElement("instance_attributes", Map.of("id", id), List.of(list)));
        }
        return new XmlElement(element.name(), element.attributes(), children);
    }
}
