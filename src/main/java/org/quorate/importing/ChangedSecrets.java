package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue;
import org.quorate.agents.StoredValue.Part;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.Secrets;
import org.quorate.cib.StoredValues;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Value;

/// The secrets of two CIBs that are compared. An import of each alone would give different passwords the same name, and would leave open
/// what only a mark in one of them makes a secret.
public final class ChangedSecrets {

    /// also stands for the agent of the values within an alert
    private static final String ALERT = "alert";
    private static final Set<String> OTHER_OWNERS = Set.of(ALERT, "recipient", "group", "clone", "master", "bundle", "node");

    private final MarkedSecrets marked;
    /// the values of each secret parameter, by what has it and its name
    private final Map<String, List<String>> old = new HashMap<>();
    private final Map<String, List<String>> fresh = new HashMap<>();

    /// The files of both, with a name in the place of each marked secret, and a new name for each secret that is another one than before.
    public record Named(List<NamedText> before, List<NamedText> after) {
    }

    private ChangedSecrets(MarkedSecrets marked) {
        this.marked = marked;
    }

    public static Named named(List<NamedText> before, List<NamedText> after) throws UnusableFileException {
        Map<NamedText, XmlElement> cibs = new HashMap<>();
        for (NamedText text : Stream.concat(before.stream(), after.stream()).toList()) {
            if (Form.of(text.text()) == Form.CIB) {
                cibs.put(text, XmlText.parseWithStatus(text.name(), text.text()));
            }
        }
        ChangedSecrets secrets = new ChangedSecrets(new MarkedSecrets(List.copyOf(cibs.values())));
        return new Named(secrets.in(before, cibs, secrets.old), secrets.in(after, cibs, secrets.fresh));
    }

    /// @param met gets the values that the earlier files do not have
    private List<NamedText> in(List<NamedText> files, Map<NamedText, XmlElement> cibs, Map<String, List<String>> met) {
        return files.stream().map(file -> Optional.ofNullable(cibs.get(file))
                .flatMap(cib -> Optional.of(renamed(cib, "", "", met)).filter(changed -> !changed.equals(cib)))
                .map(changed -> new NamedText(file.name(), XmlText.of(changed))).orElse(file)).toList();
    }

    private static String owner(XmlElement element, String around) {
        boolean isOwner = element.attribute("class").isPresent() || element.attribute("template").isPresent()
                || OTHER_OWNERS.contains(element.name());
        return isOwner ? element.attribute("id").orElse(around) : around;
    }

    private static boolean isOfAlert(XmlElement element) {
        return element.name().equals(ALERT) || element.name().equals("recipient");
    }

    private XmlElement renamed(XmlElement element, String outerOwner, String outerAgent, Map<String, List<String>> met) {
        String owner = owner(element, outerOwner);
        String agent = isOfAlert(element) ? ALERT : marked.agent(element, outerAgent);
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        String parameter = isOfAlert(element) ? "value" : element.attribute("name").orElse("");
        String text = element.attribute("value").orElse("");
        StoredValue value = new StoredValue(owner, Optional.empty(), agent.equals(ALERT), parameter, text);
        List<Part> passwords = Disclosure.passwords(value);
        if (!passwords.isEmpty()) {
            attributes.put("value", value.replacing(passwords, part -> named(part, met)));
        } else if (!text.isEmpty() && marked.has(agent, parameter) && !SecretPlaceholder.isKeptOutside(text)) {
            String placeholder = named(value.whole(false), met);
            attributes.put("value", SecretPlaceholder.parse(text).isPresent() ? text : placeholder);
        }
        for (String name : StoredValues.COMMAND_LINES) {
            StoredValue line = new StoredValue(owner, Optional.empty(), false, name, element.attribute(name).orElse(""));
            attributes.computeIfPresent(name, (_, _) -> line.replacing(Disclosure.passwords(line), part -> named(part, met)));
        }
        return new XmlElement(element.name(), attributes,
                element.children().stream().map(child -> renamed(child, owner, agent, met)).toList());
    }

    /// The import names the passwords that it recognises and that are as before.
    private String named(Part part, Map<String, List<String>> met) {
        String key = part.secretName();
        boolean known = old.getOrDefault(key, List.of()).contains(part.text());
        boolean changed = !known && old.containsKey(key) && met != old;
        List<String> values = (known ? old : met).computeIfAbsent(key, _ -> new ArrayList<>());
        if (!values.contains(part.text())) {
            values.add(part.text());
        }
        int number = values.indexOf(part.text()) + 1;
        String name = Secrets.validName(key + (changed ? "-new" : "") + (number > 1 ? "-" + number : ""));
        return part.isPassword() && !changed ? part.text() : SecretPlaceholder.of(new Value.Secret(name));
    }
}
