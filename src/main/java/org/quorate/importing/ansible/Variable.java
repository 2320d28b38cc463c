package org.quorate.importing.ansible;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.importing.pcs.command.PcsOptions;
import org.quorate.importing.pcs.command.Refusal;
import org.quorate.model.ElementId;
import org.quorate.model.Value;

/// A variable of the role, or a value inside one. Reading it evaluates its template and marks its lines as used.
final class Variable {

    private final String name;
    private final Optional<YamlNode> written;
    private final Templates templates;
    private final Usage usage;

    /// @param name the key under which the value is written, for messages
    Variable(String name, Optional<YamlNode> written, Templates templates, Usage usage) {
        this.name = name;
        this.written = written;
        this.templates = templates;
        this.usage = usage;
    }

    /// Whether it has a value other than null.
    boolean exists() {
        written.ifPresent(YamlNode::use);
        return written.filter(node -> !node.isNull()).isPresent();
    }

    int line() {
        return written.map(YamlNode::line).orElse(0);
    }

    int lastLine() {
        return written.map(YamlNode::lastLine).orElse(0);
    }

    Variable get(String key) {
        Optional<YamlNode.Entry> entry = collection(YamlNode.Kind.MAPPING, "a mapping").map(mapping -> mapping.entries().get(key));
        entry.ifPresent(found -> found.key().use());
        return new Variable(key, entry.map(YamlNode.Entry::value), templates, usage);
    }

    /// Like [#get(String)], for a key without which the role fails.
    Variable required(String key) {
        Variable value = get(key);
        if (!value.exists()) {
            throw error("An entry of %s has no %s. Add the key.".formatted(name, key));
        }
        return value;
    }

    List<Variable> items() {
        return collection(YamlNode.Kind.SEQUENCE, "a list").stream().flatMap(list -> list.items().stream())
                .map(item -> new Variable(name, Optional.of(item), templates, usage)).toList();
    }

    /// Returns the empty string if the value does not exist.
    String text() {
        Optional<YamlNode> value = evaluated();
        if (value.filter(YamlNode::isCollection).isPresent()) {
            throw error("%s must be a single value, not a list or mapping.".formatted(name));
        }
        value.ifPresent(usage::readScalar);
        return value.map(YamlNode::text).orElse("");
    }

    List<String> texts() {
        return items().stream().map(Variable::text).toList();
    }

    /// Whether the value is written as a string, which makes Jinja repeat it instead of multiplying it.
    boolean isString() {
        return evaluated().filter(node -> node.kind() == YamlNode.Kind.STRING).isPresent();
    }

    /// Evaluates the value as a Jinja condition, in which every non-empty string is true.
    boolean isTrue(boolean otherwise) {
        return evaluated().map(node -> switch (node.kind()) {
            case BOOLEAN -> node.text().equals("True");
            case NUMBER -> !node.text().equals("0");
            default -> !node.text().isEmpty();
        }).orElse(otherwise);
    }

    /// Reads a list of mappings with `name` and `value`.
    Map<String, String> options() {
        Map<String, String> options = new LinkedHashMap<>();
        items().forEach(option -> options.put(option.required("name").text(), option.get("value").text()));
        return options;
    }

    /// Like [#options()], for a section of [PcsOptions] that the role passes on to pcs.
    Map<String, String> pcsOptions(String section, String... ofRole) {
        Map<String, String> options = options();
        options.keySet().removeAll(List.of(ofRole));
        try {
            return PcsOptions.checked(section, options);
        } catch (Refusal refusal) {
            throw refused(refusal);
        }
    }

    UnreadableException refused(Refusal refusal) {
        return error("pcs refuses the command that the role creates from this entry: %s.".formatted(refusal.reason()));
    }

    /// Reads `attrs` as `NAME=VALUE` words. A password, or a value that only Ansible knows, becomes a named secret.
    ///
    /// @param owner names an encrypted value
    List<String> attributes(String owner) {
        return get("attrs").items().stream().map(pair -> {
            String pairName = pair.required("name").text();
            return pairName + "=" + pair.get("value").textOrSecret(owner + "-" + pairName);
        }).toList();
    }

    /// Like [#attributes(String)] for a list of sets, of which the role uses the first.
    List<String> firstSet(String owner) {
        return items().stream().findFirst().map(set -> set.attributes(owner)).orElse(List.of());
    }

    String textOrSecret(String fallbackName) {
        if (written.isEmpty() || templates.isPublic(written.get())) {
            return text();
        }
        String secret = Templates.firstName(written.get()).orElse(fallbackName);
        return SecretPlaceholder.of(new Value.Secret(ElementId.isValid(secret) ? secret : "secret"));
    }

    UnreadableException error(String message) {
        return new UnreadableException(line(), message);
    }

    private Optional<YamlNode> collection(YamlNode.Kind kind, String description) {
        Optional<YamlNode> value = evaluated().filter(node -> !node.isNull());
        if (value.filter(node -> node.kind() != kind).isPresent()) {
            throw error("The role expects %s in %s.".formatted(description, name));
        }
        value.ifPresent(node -> usage.readCollection(node, name));
        return value;
    }

    private Optional<YamlNode> evaluated() {
        return written.map(node -> templates.evaluate(node).orElseThrow(() -> error(
                "%s is an Ansible template whose value is unknown. Replace it with the value, or import the output of ha_cluster_info."
                        .formatted(name))));
    }
}
