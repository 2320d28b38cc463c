package org.quorate.cib;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue;
import org.quorate.agents.StoredValue.Part;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.text.Identifiers;

/// Replaces values of an imported configuration by named secrets, in two steps. Passwords are replaced at once. The values that only may
/// be passwords are replaced before a design is stored or exported, because checks and comparisons need them until then.
public final class Secrets {

    private final Map<String, String> textByName = new LinkedHashMap<>();
    private final Set<String> namesInUse = new HashSet<>();

    /// Replaces the values that another program has masked, and the passwords unless they are to be kept.
    Topology withoutPasswords(Topology topology, boolean keepsPasswords) {
        return StoredValues.changed(topology, value -> {
            if (SecretPlaceholder.isMasked(value.text())) {
                return placeholder(value.owner() + "-" + value.name(), value.text());
            }
            return keepsPasswords ? value.text() : replaced(value, Disclosure.passwords(value));
        });
    }

    /// Replaces the chosen parts of each value.
    public Design replaced(Design design, Function<StoredValue, List<Part>> parts) {
        return design.withTopology(StoredValues.changed(design.topology(), value -> replaced(value, parts.apply(value))));
    }

    /// Replaces all that is not known to be harmless. Different texts get different names, also in several calls.
    ///
    /// @param stored a design whose values stay, because its author has chosen to store them
    /// @param agents the descriptions of agents in the user's profile
    public Design concealed(Design imported, Design stored, Map<String, String> agents) {
        Set<String> storedTexts = Set.copyOf(WithheldValues.texts(stored.topology()));
        Disclosure disclosure = new Disclosure(imported.topology().withOwnAgents(agents));
        reserveNames(imported);
        return replaced(imported, value -> disclosure.withheld(value).stream().filter(part -> !storedTexts.contains(part.text())).toList());
    }

    /// Keeps new secrets from getting the name of one in a design.
    public void reserveNames(Design design) {
        for (StoredValue value : StoredValues.of(design.topology())) {
            SecretPlaceholder.namesIn(value.text()).filter(name -> !textByName.containsKey(name)).forEach(namesInUse::add);
        }
    }

    /// Returns the text that a secret has replaced.
    public Optional<String> text(String name) {
        return Optional.ofNullable(textByName.get(name));
    }

    /// The names that were given, in order.
    List<String> names() {
        return List.copyOf(textByName.keySet());
    }

    /// Tells the user what [#concealed] has replaced.
    public Optional<FileProblem> notice() {
        String message = "These values may be passwords, and are replaced by placeholders: " + String.join(", ", names())
                + ". To keep one, enter it in the design.";
        return textByName.isEmpty() ? Optional.empty() : Optional.of(new FileProblem(Severity.INFO, 0, 0, message));
    }

    private String replaced(StoredValue value, List<Part> parts) {
        return value.replacing(parts, part -> placeholder(part.secretName(), part.text()));
    }

    private String placeholder(String wanted, String text) {
        String name = Identifiers.unique(validName(wanted), 2,
                each -> !namesInUse.contains(each) && text.equals(textByName.getOrDefault(each, text)));
        textByName.put(name, text);
        return SecretPlaceholder.of(new Value.Secret(name));
    }

    /// Returns a name for a secret that is close to the wanted one.
    public static String validName(String wanted) {
        String name = wanted.replaceAll("[^A-Za-z0-9._-]", "-");
        return ElementId.isValid(name) ? name : ElementId.isValid("secret" + name) ? "secret" + name : "secret";
    }
}
