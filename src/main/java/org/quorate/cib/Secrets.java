package org.quorate.cib;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.SecretParameters;
import org.quorate.model.ElementId;
import org.quorate.model.Value;
import org.quorate.text.Identifiers;

/// Replaces what should not be read by everyone by a name for it.
final class Secrets {

    private final boolean keep;
    private final Map<String, String> textByName = new LinkedHashMap<>();

    /// @param keep whether secrets stay as they are
    Secrets(boolean keep) {
        this.keep = keep;
    }

    /// @param owner the resource that has the parameter
    Value value(String owner, String parameter, String text) {
        return value(owner, parameter, text, SecretParameters.isSecret(parameter, text));
    }

    /// The same for an attribute of an alert or recipient.
    Value ofAlert(String owner, String parameter, String text) {
        return value(owner, parameter, text, SecretParameters.isSecretOfAlert(parameter, text));
    }

    /// The address of a recipient, or a placeholder if it holds a token.
    String recipient(String id, String address) {
        return ofAlert(id, "value", address) instanceof Value.Secret secret ? SecretPlaceholder.of(secret) : address;
    }

    private Value value(String owner, String parameter, String text, boolean isSecret) {
        Optional<Value.Secret> named = SecretPlaceholder.parse(text);
        if (named.isPresent()) {
            return named.get();
        }
        if (SecretPlaceholder.isMasked(text)) {
            return new Value.Secret(nameFor(owner, parameter, text));
        }
        boolean open = keep || text.isEmpty() || SecretPlaceholder.isKeptOutside(text) || !isSecret;
        return open ? Value.of(text) : new Value.Secret(nameFor(owner, parameter, text));
    }

    /// The element with every secret below it replaced by a placeholder.
    XmlElement masked(String owner, XmlElement element) {
        return masked(owner, element, false);
    }

    private XmlElement masked(String owner, XmlElement element, boolean isInAlert) {
        boolean isOfAlert = isInAlert || element.name().equals("alert") || element.name().equals("recipient");
        String nearest = element.attribute("class").isPresent() ? element.attribute("id").orElse(owner) : owner;
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        String parameter = element.name().equals("recipient") ? "value" : attributes.get("name");
        String text = attributes.get("value");
        if (parameter != null && text != null
                && (isOfAlert ? ofAlert(nearest, parameter, text) : value(nearest, parameter, text)) instanceof Value.Secret secret) {
            attributes.put("value", SecretPlaceholder.of(secret));
        }
        return new XmlElement(element.name(), attributes, element.children().stream().map(child -> masked(nearest, child, isOfAlert)).toList());
    }

    /// The names that were given, in order.
    List<String> names() {
        return List.copyOf(textByName.keySet());
    }

    private String nameFor(String owner, String parameter, String text) {
        String wanted = (owner + "-" + parameter).replaceAll("[^A-Za-z0-9._-]", "-");
        String base = ElementId.isValid(wanted) ? wanted : "secret-" + parameter;
        String name = Identifiers.unique(base, 2, each -> text.equals(textByName.getOrDefault(each, text)));
        textByName.put(name, text);
        return name;
    }
}
