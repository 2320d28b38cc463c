package org.quorate.lab;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentAction;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;

/// Writes the metadata of a stand-in from the bundled catalogue, so that the real agent need not be installed.
final class StandInMetadata {

    private StandInMetadata() {
    }

    static String of(AgentName agent, AgentCatalogue catalogue) {
        Optional<AgentMetadata> known = catalogue.find(agent);
        Map<String, Boolean> unique = new LinkedHashMap<>();
        known.ifPresent(metadata -> metadata.parameters().forEach(each -> unique.put(each.name(), each.unique())));
        boolean fences = AgentKind.FENCE.includes(agent);
        if (fences) {
            unique.put(LabConfiguration.DEVICE_PARAMETER, false);
        }
        Stream<XmlElement> parameters = unique.entrySet().stream()
                .map(each -> new XmlElement("parameter", Map.of("name", each.getKey(), "unique", each.getValue() ? "1" : "0"),
                        List.of(leaf("longdesc", Map.of("lang", "en")), leaf("shortdesc", Map.of("lang", "en")),
                                leaf("content", Map.of("type", "string")))));
        Stream<XmlElement> actions = fences ? fenceActions(agent.type())
                : known.map(metadata -> metadata.actions().stream().map(StandInMetadata::action))
                        .orElseGet(() -> Stream.of("start", "stop", "monitor", "promote", "demote").map(StandInMetadata::action));
        return XmlText.of(new XmlElement("resource-agent", Map.of("name", LabConfiguration.standIn(agent).type()), List.of(
                new XmlElement("parameters", Map.of(), parameters.toList()), new XmlElement("actions", Map.of(), actions.toList()))));
    }

    private static Stream<XmlElement> fenceActions(String type) {
        Stream<XmlElement> power = FenceAgent.isUnfencedOnTarget(type)
                ? Stream.of(leaf("action", Map.of("name", "on", "on_target", "1", "automatic", "1")))
                : Stream.of(action("on"), action("reboot"));
        return Stream.concat(power, Stream.of("off", "monitor", "status", "list")
                .filter(name -> !name.equals("list") || FenceAgent.isAskedForList(type)).map(StandInMetadata::action));
    }

    private static XmlElement action(String name) {
        return leaf("action", Map.of("name", name, "timeout", "20s"));
    }

    private static XmlElement action(AgentAction action) {
        Map<String, String> attributes = new LinkedHashMap<>(Map.of("name", action.name(), "timeout", action.timeout().orElse("20s")));
        action.interval().ifPresent(interval -> attributes.put("interval", interval));
        action.role().ifPresent(role -> attributes.put("role", role));
        return leaf("action", attributes);
    }

    private static XmlElement leaf(String name, Map<String, String> attributes) {
        return new XmlElement(name, attributes, List.of());
    }
}
