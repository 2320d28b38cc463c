package org.quorate.app;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.designfile.DesignSchema;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Lists every key of the design schema, as `Definition.key`, and records which of them appear, change and disappear in written designs.
final class KeyCoverage {

    enum Change {
        CREATED, CHANGED, REMOVED
    }

    /// A part of the schema, and the name of the definition that contains it.
    private record Part(String definition, JsonNode schema) {

        Part within(JsonNode inner) {
            return new Part(definition, inner);
        }

        String key(String name) {
            return definition + "." + name;
        }

        boolean requires(String name) {
            return schema.path("required").valueStream().anyMatch(each -> each.asString().equals(name));
        }
    }

    private static final ObjectMapper YAML = new YAMLMapper();

    private final JsonNode root;
    private final Map<String, Set<Change>> unseen = new TreeMap<>();

    KeyCoverage() {
        this(DesignSchema.text());
    }

    KeyCoverage(String schema) {
        root = read(new ObjectMapper(), schema);
        root.get("$defs").properties().forEach(definition -> list(new Part(definition.getKey(), definition.getValue())));
    }

    /// The keys with the changes that were never seen.
    Map<String, Set<Change>> missing() {
        Map<String, Set<Change>> missing = new TreeMap<>(unseen);
        missing.values().removeIf(Set::isEmpty);
        return missing;
    }

    /// @param emptied whether the user emptied a field; the object of a key can then disappear with its last key
    void compare(Design before, Design after, boolean emptied) {
        Elements old = before.topology().elements();
        Elements now = after.topology().elements();
        // Unchanged objects would only make writing slow.
        List<ElementId> same = !old.ids().equals(now.ids()) || old.equals(now) ? List.of()
                : old.stream().filter(each -> after.topology().find(each.id()).equals(Optional.of(each))).map(Element::id).toList();
        compare(new Part("", root), written(before, same), written(after, same), emptied);
    }

    private void list(Part part) {
        JsonNode schema = part.schema();
        // A choice between kinds repeats one key of each kind.
        if (!(schema.has("oneOf") && schema.has("allOf"))) {
            schema.path("properties").properties().forEach(property -> {
                JsonNode value = property.getValue();
                boolean twoStates = value.path("type").asString("").equals("boolean") || value.has("const");
                unseen.put(part.key(property.getKey()),
                        twoStates ? EnumSet.of(Change.CREATED, Change.REMOVED) : EnumSet.allOf(Change.class));
                list(part.within(value));
            });
        }
        for (String keyword : List.of("items", "additionalProperties", "then", "else")) {
            if (schema.has(keyword)) {
                list(part.within(schema.get(keyword)));
            }
        }
        schema.path("oneOf").forEach(choice -> list(part.within(choice)));
    }

    private void compare(Part declared, JsonNode old, JsonNode now, boolean emptied) {
        if (old.equals(now)) {
            return;
        }
        Part part = resolve(declared, now);
        if (!part.equals(resolve(declared, old)) || old.getNodeType() != now.getNodeType()) {
            // An object that loses its last optional key can be written as its remaining value.
            boolean isShortened = old.isObject() && old.size() == 2 && old.valueStream().anyMatch(now::equals);
            removed(declared, old, emptied || isShortened);
            created(declared, now);
        } else if (now.isArray()) {
            compareItems(part.within(part.schema().path("items")), old, now, emptied);
        } else {
            compareKeys(part, old, now, emptied);
        }
    }

    private void compareItems(Part item, JsonNode old, JsonNode now, boolean emptied) {
        if (old.size() == now.size()) {
            for (int i = 0; i < old.size(); i++) {
                compare(item, old.get(i), now.get(i), emptied);
            }
        } else {
            old.valueStream().filter(each -> now.valueStream().noneMatch(each::equals)).forEach(each -> removed(item, each, false));
            now.valueStream().filter(each -> old.valueStream().noneMatch(each::equals)).forEach(each -> created(item, each));
        }
    }

    private void compareKeys(Part part, JsonNode old, JsonNode now, boolean emptied) {
        old.propertyStream().filter(key -> !now.has(key.getKey())).forEach(key -> {
            see(part, key.getKey(), Change.REMOVED);
            removed(value(part, key.getKey()), key.getValue(), emptied);
        });
        now.properties().forEach(key -> {
            String name = key.getKey();
            if (!old.has(name)) {
                see(part, name, Change.CREATED);
                created(value(part, name), key.getValue());
            } else if (!old.get(name).equals(key.getValue())) {
                see(part, name, Change.CHANGED);
                compare(value(part, name), old.get(name), key.getValue(), emptied);
            }
        });
    }

    private void created(Part declared, JsonNode value) {
        Part part = resolve(declared, value);
        if (value.isArray()) {
            value.forEach(item -> created(part.within(part.schema().path("items")), item));
        }
        value.properties().forEach(key -> {
            see(part, key.getKey(), Change.CREATED);
            created(value(part, key.getKey()), key.getValue());
        });
    }

    /// Deleting an object does not prove that its optional keys can be removed one by one.
    private void removed(Part declared, JsonNode value, boolean emptied) {
        Part part = resolve(declared, value);
        if (value.isArray()) {
            value.forEach(item -> removed(part.within(part.schema().path("items")), item, emptied));
        }
        value.propertyStream().filter(key -> emptied || value.size() == 1 || part.requires(key.getKey())).forEach(key -> {
            see(part, key.getKey(), Change.REMOVED);
            removed(value(part, key.getKey()), key.getValue(), emptied);
        });
    }

    private void see(Part part, String key, Change change) {
        if (part.schema().path("properties").has(key)) {
            unseen.getOrDefault(part.key(key), EnumSet.noneOf(Change.class)).remove(change);
        }
    }

    private static Part value(Part object, String key) {
        JsonNode named = object.schema().path("properties").path(key);
        return object.within(named.isMissingNode() ? object.schema().path("additionalProperties") : named);
    }

    /// Follows references and choices to the part that describes a value.
    private Part resolve(Part part, JsonNode value) {
        JsonNode schema = part.schema();
        if (schema.has("$ref")) {
            String name = schema.get("$ref").asString().replace("#/$defs/", "");
            return resolve(new Part(name, root.get("$defs").get(name)), value);
        }
        if (schema.has("if")) {
            return resolve(part.within(schema.path(fits(schema.get("if"), value) ? "then" : "else")), value);
        }
        return schema.path("allOf").valueStream().filter(kind -> kind.has("if") && fits(kind.get("if"), value)).findFirst()
                .or(() -> schema.path("oneOf").valueStream().filter(choice -> fits(resolve(part.within(choice), value).schema(), value))
                        .findFirst())
                .map(choice -> resolve(part.within(choice), value)).orElse(part);
    }

    private static boolean fits(JsonNode schema, JsonNode value) {
        String type = schema.path("type").asString("");
        return type.equals("object") == value.isObject() && type.equals("array") == value.isArray()
                && schema.path("required").valueStream().allMatch(key -> value.has(key.asString()));
    }

    private static JsonNode written(Design design, List<ElementId> omitted) {
        Design rest = design.withTopology(design.topology().withElements(design.topology().elements().without(omitted)));
        return read(YAML, DesignText.print(rest, Comments.NONE));
    }

    private static JsonNode read(ObjectMapper mapper, String text) {
        return mapper.readTree(text);
    }
}
