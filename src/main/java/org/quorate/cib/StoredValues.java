package org.quorate.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.agents.StoredValue;
import org.quorate.model.AgentName;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.model.Value;

/// Visits each value of a configuration that could hold a password, also in preserved XML. Utilization holds only numbers.
/// A secret has its placeholder as its text.
public final class StoredValues {

    /// The attributes of a bundle's container that Pacemaker passes on unread.
    public static final List<String> COMMAND_LINES = List.of("options", "run-command");

    private final String owner;
    private final Optional<AgentName> agent;
    private final boolean isOfAlert;
    private final Function<StoredValue, String> change;

    private StoredValues(String owner, Optional<AgentName> agent, boolean isOfAlert, Function<StoredValue, String> change) {
        this.owner = owner;
        this.agent = agent;
        this.isOfAlert = isOfAlert;
        this.change = change;
    }

    public static List<StoredValue> of(Topology topology) {
        List<StoredValue> values = new ArrayList<>();
        changed(topology, value -> {
            values.add(value);
            return value.text();
        });
        return values;
    }

    /// Gives each value a new text. Returns the same instance if no text changes.
    public static Topology changed(Topology topology, Function<StoredValue, String> change) {
        Cluster cluster = (Cluster) new StoredValues("cluster", Optional.empty(), false, change).visit(topology.cluster());
        List<Element> elements = topology.elements().stream().map(element -> changed(topology, element, change)).toList();
        boolean isSame = cluster.equals(topology.cluster()) && elements.equals(topology.elements().stream().toList());
        return isSame ? topology : topology.withCluster(cluster).withElements(Elements.of(elements));
    }

    private static Element changed(Topology topology, Element element, Function<StoredValue, String> change) {
        Optional<AgentName> agent = switch (element) {
            case Primitive primitive -> Optional.of(topology.withInheritedAgent(primitive).agent());
            case Template template -> Optional.of(template.agent());
            default -> Optional.empty();
        };
        return element instanceof ClusterElement
                ? (Element) new StoredValues(element.name(), agent, element instanceof Alert, change).visit(element) : element;
    }

    private String text(String name, String text) {
        return change.apply(new StoredValue(owner, agent, isOfAlert, name, text));
    }

    private Object visit(Object part) {
        return switch (part) {
            case Nv pair -> pair(pair);
            case Alert alert -> alert(alert);
            case Bundle.Container(String engine, Map<String, String> options) -> new Bundle.Container(engine, commandLines(options));
            case Foreign.Fragment(int index, String xml) -> new Foreign.Fragment(index, xml(xml));
            case CibRule.ForeignExpression(String xml) -> new CibRule.ForeignExpression(xml(xml));
            case Unmodelled other -> other.withXml(xml(other.xml()));
            case Optional<?> optional -> optional.map(this::visit);
            case List<?> list -> list.isEmpty() ? list : list.stream().map(this::visit).toList();
            case Record record -> Components.map(record, (name, component) -> name.equals("utilization") ? component : visit(component));
            default -> part;
        };
    }

    private Nv pair(Nv pair) {
        Optional<String> old = pair.value() instanceof Value.Secret secret ? Optional.of(SecretPlaceholder.of(secret)) : pair.text();
        return old.map(text -> text(pair.name(), text)).filter(text -> !old.equals(Optional.of(text)))
                .map(text -> new Nv(pair.name(), SecretPlaceholder.value(text), pair.id())).orElse(pair);
    }

    private Alert alert(Alert alert) {
        Alert own = Components.map(alert.withRecipients(List.of()), (_, component) -> visit(component));
        List<Alert.Recipient> recipients = new ArrayList<>();
        for (Alert.Recipient recipient : alert.recipients()) {
            String id = recipient.id().orElse(CibIds.recipient(alert.name(), recipients.size()));
            StoredValues inner = new StoredValues(id, agent, true, change);
            Alert.Recipient addressed = Components.with(recipient, "value", inner.text("value", recipient.value()));
            recipients.add((Alert.Recipient) inner.visit(addressed));
        }
        return own.withRecipients(recipients);
    }

    private Map<String, String> commandLines(Map<String, String> attributes) {
        Map<String, String> changed = new LinkedHashMap<>(attributes);
        changed.replaceAll((name, text) -> COMMAND_LINES.contains(name) ? text(name, text) : text);
        return changed;
    }

    private String xml(String xml) {
        return XmlText.tryParse(xml).flatMap(old -> Optional.of(element(old)).filter(changed -> !changed.equals(old)))
                .map(changed -> XmlText.of(changed).strip()).orElse(xml);
    }

    private XmlElement element(XmlElement element) {
        Optional<AgentName> ownAgent = element.attribute("class")
                .map(standard -> new AgentName(standard, element.attribute("provider"), element.attribute("type").orElse("")));
        boolean isRecipient = element.name().equals("recipient");
        StoredValues inner = new StoredValues(ownAgent.flatMap(_ -> element.attribute("id")).orElse(owner), ownAgent.or(() -> agent),
                isOfAlert || isRecipient || element.name().equals("alert"), change);
        Map<String, String> attributes = inner.commandLines(element.attributes());
        Optional<String> name = isRecipient ? Optional.of("value") : element.attribute("name");
        name.ifPresent(parameter -> attributes.computeIfPresent("value", (_, text) -> inner.text(parameter, text)));
        return new XmlElement(element.name(), attributes, element.children().stream().map(inner::element).toList());
    }
}
