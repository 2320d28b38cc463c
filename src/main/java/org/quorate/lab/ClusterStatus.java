package org.quorate.lab;

import java.time.LocalDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;

/// The output of the script `observe` on one cluster node.
///
/// @param isIdle whether the partition has a DC that runs no transition
record ClusterStatus(boolean isIdle, XmlElement xml) {

    private static final Set<String> PENDING_ROLES = Set.of("Starting", "Stopping", "Migrating", "Promoting", "Demoting");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d");

    /// @param status `success`, `failed` or `pending`
    /// @param completed empty while it is pending
    record FenceEvent(String target, String status, Optional<LocalDateTime> completed) {}

    static Optional<ClusterStatus> parse(String output) {
        int start = output.indexOf("<pacemaker-result");
        try {
            return start < 0 ? Optional.empty()
                    : Optional.of(new ClusterStatus(output.startsWith("S_IDLE"), XmlText.parse(output.substring(start))));
        } catch (UnusableFileException _) {
            // The node was powered off while it wrote.
            return Optional.empty();
        }
    }

    LabState.NodeStatus status(LabMachine machine) {
        return section("nodes", "node").filter(node -> text(node, "name").equals(machine.name())).findFirst().map(node -> {
            if (is(node, "unclean")) {
                return LabState.NodeStatus.UNCLEAN;
            }
            // crm_mon shows a remote node as online while its connection is still starting.
            if (!is(node, "online") || is(node, "pending") || section("resources", "resource")
                    .anyMatch(each -> !machine.isClusterNode() && text(each, "id").equals(machine.name()) && !runs(each))) {
                return LabState.NodeStatus.OFFLINE;
            }
            return is(node, "maintenance") ? LabState.NodeStatus.MAINTENANCE
                    : is(node, "standby") ? LabState.NodeStatus.STANDBY : LabState.NodeStatus.ONLINE;
        }).orElse(LabState.NodeStatus.OFFLINE);
    }

    Stream<LabState.Instance> instances() {
        return section("resources", "resource").filter(ClusterStatus::runs).flatMap(resource -> resource.children().stream()
                .map(node -> new LabState.Instance(text(resource, "id"), text(node, "name"), text(resource, "role").equals("Promoted"))));
    }

    Stream<FenceEvent> fencing() {
        return section("fence_history", "fence_event").filter(each -> !text(each, "action").equals("on"))
                .map(each -> new FenceEvent(text(each, "target"), text(each, "status"), time(text(each, "completed"))));
    }

    Stream<String> starting() {
        return section("resources", "resource").filter(each -> text(each, "role").equals("Starting")).map(each -> text(each, "id"));
    }

    Stream<LabState.Pending> pending() {
        return Stream.concat(
                fencing().filter(each -> each.completed().isEmpty()).map(each -> new LabState.Pending("fencing", each.target())),
                section("resources", "resource").filter(each -> PENDING_ROLES.contains(text(each, "role")))
                        .map(each -> new LabState.Pending(text(each, "role").toLowerCase(Locale.ROOT), text(each, "id"))));
    }

    private static Optional<LocalDateTime> time(String text) {
        return TIME.matcher(text).results().findFirst().map(time -> LocalDateTime.parse(time.group().replace(' ', 'T')));
    }

    private static boolean runs(XmlElement resource) {
        return is(resource, "active") && !is(resource, "failed") && !text(resource, "role").equals("Starting");
    }

    private Stream<XmlElement> section(String section, String element) {
        return xml.children().stream().filter(each -> each.name().equals(section)).flatMap(XmlElement::all)
                .filter(each -> each.name().equals(element));
    }

    private static String text(XmlElement element, String attribute) {
        return element.attribute(attribute).orElse("");
    }

    private static boolean is(XmlElement element, String attribute) {
        return text(element, attribute).equals("true");
    }
}
