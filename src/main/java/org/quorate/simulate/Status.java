package org.quorate.simulate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.effective.Observed;
import org.quorate.cib.XmlElement;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailedOperation;

/// The status of a CIB, and when it is the [StartState]. Whoever reads the input decides that.
///
/// @param cib           with its status; of its configuration, only what agents have written counts
/// @param onlyIfHealthy whether a fresh start replaces the status of a degraded cluster
/// @param isEdited      whether the user has changed the design since the status was read
public record Status(XmlElement cib, boolean onlyIfHealthy, boolean isEdited) implements Observed {

    public static Optional<Observed> of(Optional<XmlElement> cib) {
        return cib.map(each -> new Status(each, false, false));
    }

    /// For results about a design, in which a temporary failure must not hide a weakness.
    public static Optional<Observed> ifHealthy(Optional<Observed> status) {
        return status.map(each -> each instanceof Status known ? new Status(known.cib, true, known.isEdited) : each);
    }

    /// Erases the fail counts, and the history of each resource on the node where it has failed.
    public Status cleanedUp(List<FailedOperation> failures) {
        return new Status(cleanedUp(cib, "", failures), onlyIfHealthy, isEdited);
    }

    private static XmlElement cleanedUp(XmlElement element, String outerNode, List<FailedOperation> failures) {
        String node = element.attribute("uname").orElse(outerNode);
        List<XmlElement> kept = new ArrayList<>();
        for (XmlElement child : element.children()) {
            String resource = child.name().equals("lrm_resource") ? Assignment.resource(child.attribute("id").orElse("")) : "";
            boolean hasFailed = failures.stream().anyMatch(each -> each.resource().equals(resource) && each.node().equals(node));
            if (!hasFailed && !child.attribute("name").orElse("").startsWith("fail-count-")) {
                kept.add(child.name().equals("configuration") ? child : cleanedUp(child, node, failures));
            }
        }
        return new XmlElement(element.name(), element.attributes(), kept);
    }

    /// Returns the status after some cluster nodes have joined a quorate cluster. They have no history until Pacemaker probes them.
    public Status rejoined(List<String> nodes) {
        List<XmlElement> states = new ArrayList<>();
        cib.children().stream().filter(section -> section.name().equals("status")).flatMap(section -> section.children().stream())
                .filter(state -> !nodes.contains(state.attribute("uname").orElse(""))).forEach(states::add);
        for (String node : nodes) {
            String id = cib.all().filter(each -> each.name().equals("node") && each.attribute("uname").equals(Optional.of(node)))
                    .findFirst().flatMap(entry -> entry.attribute("id")).orElse(node);
            states.add(new XmlElement("node_state",
                    Map.of("id", id, "uname", node, "in_ccm", "true", "crmd", "online", "join", "member", "expected", "member"),
                    List.of()));
        }
        Map<String, String> attributes = new HashMap<>(cib.attributes());
        attributes.put("have-quorum", "1");
        List<XmlElement> sections = cib.children().stream()
                .map(section -> section.name().equals("status") ? new XmlElement("status", Map.of(), states) : section).toList();
        return new Status(new XmlElement(cib.name(), attributes, sections), onlyIfHealthy, isEdited);
    }
}
