package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.quorate.agents.SecretParameters;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.cib.XPaths;
import org.quorate.export.pcs.command.ResourceSteps;
import org.quorate.export.pcs.command.Secrets;

/// Lists the values in the XML of one object, each with an XPath condition that holds if an existing object has that value.
/// It omits ids, secrets, members and the values of members.
final class StatedValues {

    /// Elements whose children are separate values, each with its word in a label.
    private static final Map<String, String> CONTAINERS = Map.of("instance_attributes", "", "meta_attributes", "meta", "utilization",
            "utilization", "operations", "", "op", "op", "recipient", "recipient");
    private static final Set<String> MEMBERS = Set.of("primitive", "group", "obj_ref");
    /// Elements whose id is their value.
    private static final Set<String> REFERENCES = Set.of("resource_ref", "role");
    /// Elements whose position has a meaning.
    private static final Set<String> ORDERED = Set.of("resource_set", "resource_ref");
    /// Elements whose meaning changes with each further child.
    private static final Set<String> CLOSED = Set.of("rule", "resource_set", "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket");
    private static final String IS_NO_GUEST = "not(meta_attributes/nvpair[@name=\"remote-node\"])";

    /// @param condition relative to the object
    record StatedValue(String label, String condition) {
    }

    private final XmlElement object;
    private final ComparedSecrets secrets;
    private final BiPredicate<String, String> isIgnored;
    private final List<StatedValue> values = new ArrayList<>();

    private StatedValues(XmlElement object, ComparedSecrets secrets, BiPredicate<String, String> isIgnored) {
        this.object = object;
        this.secrets = secrets;
        this.isIgnored = isIgnored;
    }

    /// @param isIgnored tests the tag of a set or operation, and the name of a value in it
    static List<StatedValue> of(XmlElement object, ComparedSecrets secrets, BiPredicate<String, String> isIgnored) {
        StatedValues stated = new StatedValues(object, secrets, isIgnored);
        stated.attributes(object).forEach((name, value) -> stated.add(name + "=" + value, stated.hasAttribute(object, name, value)));
        stated.addChildren(object, "", "");
        if (CLOSED.contains(object.name()) && !object.children().isEmpty()) {
            stated.add("%s with no other rule or set".formatted(object.name()), "self::" + object.name() + hasNoOtherChild(object));
        }
        return List.copyOf(stated.values);
    }

    private void add(String label, String condition) {
        values.add(new StatedValue(label.strip(), condition));
    }

    /// @param path leads from the object to the parent, and ends with a slash unless it is empty
    private void addChildren(XmlElement parent, String label, String path) {
        for (XmlElement child : parent.children()) {
            boolean isRuleOfSet = child.name().equals("rule") && CONTAINERS.containsKey(parent.name());
            if (CONTAINERS.containsKey(child.name())) {
                addContainer(child, label, path);
            } else if (child.name().equals("nvpair")) {
                addPair(parent, child, label, path);
            } else if (!isRuleOfSet && !MEMBERS.contains(child.name())) {
                add(label + " " + description(child), path + step(parent, child));
            }
        }
    }

    private void addContainer(XmlElement container, String outerLabel, String outerPath) {
        StringBuilder label = new StringBuilder((outerLabel + " " + CONTAINERS.get(container.name())).stripTrailing() + words(container));
        StringBuilder path = new StringBuilder(outerPath + container.name() + predicates(container));
        if (!attributes(container).isEmpty() || container.name().equals("recipient")) {
            add(label.toString(), path.toString());
        }
        List<XmlElement> rules = container.children().stream().filter(child -> child.name().equals("rule")).toList();
        for (XmlElement rule : rules) {
            label.append(" (").append(description(rule)).append(')');
            path.append('[').append(step(container, rule)).append(']');
        }
        if (rules.isEmpty() && container.children().stream().anyMatch(child -> child.name().equals("nvpair"))) {
            path.append("[not(rule)]");
        }
        addChildren(container, label.toString(), path + "/");
    }

    /// An existing VM may still have to become a guest node.
    private void addPair(XmlElement set, XmlElement pair, String label, String path) {
        String name = pair.attribute("name").orElse("");
        String value = pair.attribute("value").orElse("");
        if (isIgnored.test(set.name(), name) || !isComparable(name, value)) {
            return;
        }
        String condition = path + step(set, pair);
        boolean isOfGuest = set.name().equals("meta_attributes") && ResourceSteps.GUEST.contains(name);
        add(label + " " + (pair.attribute("value").isPresent() ? name + "=" + value : description(pair)),
                isOfGuest ? IS_NO_GUEST + " or " + condition : condition);
    }

    /// Returns the location step that finds an element with all that is in it.
    private String step(XmlElement parent, XmlElement element) {
        StringBuilder step = new StringBuilder(element.name());
        if (ORDERED.contains(element.name())) {
            long earlier = parent.children().stream().takeWhile(each -> !each.equals(element)).count();
            step.append('[').append(earlier + 1).append(']');
        }
        step.append(predicates(element));
        element.children().forEach(child -> step.append('[').append(step(element, child)).append(']'));
        return CLOSED.contains(element.name()) ? step + hasNoOtherChild(element) : step.toString();
    }

    private static String hasNoOtherChild(XmlElement element) {
        return "[count(*)=" + element.children().size() + "]";
    }

    private String predicates(XmlElement element) {
        return attributes(element).entrySet().stream().map(each -> "[" + hasAttribute(element, each.getKey(), each.getValue()) + "]")
                .collect(Collectors.joining());
    }

    private String description(XmlElement element) {
        return element.name() + words(element)
                + element.children().stream().map(child -> " (" + description(child) + ")").collect(Collectors.joining());
    }

    private String words(XmlElement element) {
        return attributes(element).entrySet().stream().map(each -> " " + each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining());
    }

    private Map<String, String> attributes(XmlElement element) {
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        if (!REFERENCES.contains(element.name())) {
            attributes.remove("id");
        }
        attributes.entrySet().removeIf(each -> isIgnored.test(element.name(), each.getKey()) || !isComparable(each.getKey(), each
                .getValue()));
        return attributes;
    }

    /// Pacemaker's tools do not keep control characters.
    private boolean isComparable(String name, String exported) {
        String value = secrets.filled(exported);
        boolean isSecret = object.name().equals("alert") ? SecretParameters.isSecretOfAlert(name, value) : SecretParameters.isSecret(name,
                value);
        return !isSecret && !Secrets.hasPlaceholder(value) && !SecretPlaceholder.standsForSecret(value)
                && value.chars().noneMatch(Character::isISOControl);
    }

    /// Accepts the spellings that mean the same, and the absence of a default.
    private String hasAttribute(XmlElement element, String name, String value) {
        if (Secrets.hasPlaceholder(value)) {
            return "@" + name + "=" + secrets.expression(value);
        }
        String fallback = name.equals("then-action") ? element.attribute("first-action").orElse("start") : ConfigurationValues.DEFAULTS.get(
                name);
        if (value.equals(fallback)) {
            return "not(@%s!=%s)".formatted(name, XPaths.literal(value));
        }
        Set<String> spellings = new LinkedHashSet<>(List.of(value));
        if (element.name().equals("op")) {
            spellings.addAll(durations(value));
        }
        ConfigurationValues.ROLES.forEach((legacy, role) -> {
            if (name.endsWith("role") && (value.equals(legacy) || value.equals(role))) {
                spellings.addAll(List.of(role, legacy));
            }
        });
        return XPaths.isOneOf(name, spellings);
    }

    /// Returns the usual spellings of a duration; none if the value is no whole number of seconds.
    private static List<String> durations(String value) {
        String normal = ConfigurationValues.seconds(value);
        if (!normal.matches("\\d{1,15}s")) {
            return List.of();
        }
        long seconds = Long.parseLong(normal.substring(0, normal.length() - 1));
        List<String> spellings = new ArrayList<>(List.of(normal, Long.toString(seconds)));
        if (seconds > 0 && seconds % 60 == 0) {
            spellings.addAll(List.of(seconds / 60 + "m", seconds / 60 + "min"));
        }
        if (seconds > 0 && seconds % 3600 == 0) {
            spellings.add(seconds / 3600 + "h");
        }
        return spellings;
    }
}
