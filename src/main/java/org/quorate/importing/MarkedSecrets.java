package org.quorate.importing;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.XmlElement;

/// The parameters of which CIBs themselves say that they are secrets, whatever they are called. What one resource says of a parameter
/// holds for all resources of its agent.
final class MarkedSecrets {

    /// Pacemaker lists it for every agent that declares no private parameters
    private static final String NO_SECRET = "user";

    private final Map<String, String> agentOfTemplate = new HashMap<>();
    private final Set<Parameter> marked = new HashSet<>();

    private record Parameter(String agent, String name) {
    }

    MarkedSecrets(List<XmlElement> cibs) {
        cibs.stream().flatMap(XmlElement::all).filter(element -> element.name().equals("template"))
                .forEach(template -> template.attribute("id").ifPresent(id -> agentOfTemplate.put(id, agent(template, ""))));
        cibs.forEach(cib -> read(cib, ""));
    }

    private void read(XmlElement element, String around) {
        String agent = agent(element, around);
        element.attribute("name").filter(_ -> element.attribute("value").filter(SecretPlaceholder::standsForSecret).isPresent())
                .ifPresent(name -> marked.add(new Parameter(agent, name)));
        element.attribute("op-secure-params").stream().flatMap(names -> Arrays.stream(names.split("\\s+")))
                .filter(name -> !name.isEmpty() && !name.equals(NO_SECRET)).forEach(name -> marked.add(new Parameter(agent, name)));
        element.children().forEach(child -> read(child, agent));
    }

    /// @param around the agent of what the element stands in; empty: none
    String agent(XmlElement element, String around) {
        return element.attribute("class").flatMap(_ -> element.attribute("type"))
                .or(() -> element.attribute("template").flatMap(name -> Optional.ofNullable(agentOfTemplate.get(name)))).orElse(around);
    }

    boolean has(String agent, String parameter) {
        return marked.contains(new Parameter(agent, parameter));
    }
}
