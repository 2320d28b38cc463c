package org.quorate.rules.slips;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.designfile.DesignSchema;
import org.quorate.rules.slips.DesignField.Owner;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Lists the fields of a design's hardware and cluster, by following the schema and the option lists.
final class DesignFields {

    private static final JsonNode SCHEMA = readSchema();
    /// The keys that give an object its name or id.
    private static final Set<String> NAMING = Set.of("name", "id");

    private final JsonNode tree;
    private final List<DesignField> fields = new ArrayList<>();

    private DesignFields(JsonNode tree) {
        this.tree = tree;
    }

    static List<DesignField> of(JsonNode tree) {
        DesignFields walk = new DesignFields(tree);
        for (String part : List.of("topology", "cluster")) {
            JsonNode schema = resolved(resolved(SCHEMA, tree).path("properties").path(part), tree.path(part));
            walk.addChildren(new Owner(part, part), "", JsonPointer.compile("/" + part), schema);
        }
        return walk.fields;
    }

    private void addChildren(Owner owner, String key, JsonPointer pointer, JsonNode schema) {
        JsonNode content = tree.at(pointer);
        Map<String, List<String>> options = AllowedValues.ofOptions(key, tree.at(pointer.head()));
        Map<String, JsonNode> children = new LinkedHashMap<>();
        schema.path("properties").properties().forEach(property -> children.put(property.getKey(), property.getValue()));
        options.keySet().forEach(name -> children.putIfAbsent(name, schema.path("additionalProperties")));
        content.propertyNames().forEach(name -> children.putIfAbsent(name, schema.path("additionalProperties")));
        children.keySet().removeAll(NAMING);
        if (isObject(pointer)) {
            children.remove(content.propertyNames().iterator().next());
        }
        String prefix = key.isEmpty() || key.equals("resources") ? "" : key + ".";
        children.forEach((name, child) -> add(owner, prefix + name, pointer.appendProperty(name), child, options.getOrDefault(name, List
                .of())));
    }

    private void add(Owner owner, String key, JsonPointer pointer, JsonNode declared, List<String> options) {
        JsonNode content = tree.at(pointer);
        JsonNode schema = resolved(declared, content);
        if (content.isArray()) {
            for (int index = 0; index < content.size(); index++) {
                JsonPointer item = pointer.appendIndex(index);
                String itemKey = key.equals("operations") ? key + "." + tree.at(item).path("name").asString("") : key;
                add(isObject(item) ? ownerOf(key, tree.at(item)) : owner, itemKey, item, schema.path("items"), List.of());
            }
            return;
        }
        boolean isReference = declared.path("$ref").asString("").endsWith("/id");
        List<String> allowed = options.isEmpty() ? AllowedValues.ofSchema(key, schema, content) : options;
        fields.add(new DesignField(owner, key, pointer, content, allowed, isReference));
        boolean hasOptions = !AllowedValues.ofOptions(key, tree.at(pointer.head())).isEmpty();
        if (content.isObject() ? !content.has("secret") : hasOptions && tree.at(pointer.head()).isObject()) {
            addChildren(owner, key, pointer, schema);
        }
    }

    /// Whether this is an item of a list directly below `topology` or `cluster`, whose first key names it.
    private static boolean isObject(JsonPointer pointer) {
        return pointer.toString().matches("/\\w+/\\w+/\\d+");
    }

    private static Owner ownerOf(String list, JsonNode object) {
        String type = object.has("agent") ? object.path("agent").asString("").replaceFirst(".*:", "") : list;
        return new Owner(object.iterator().next().asString(""), object.has("bundle") ? "bundle" : type);
    }

    /// Follows references and alternatives to the part of the schema that describes this content.
    private static JsonNode resolved(JsonNode schema, JsonNode content) {
        if (schema.has("$ref")) {
            return resolved(SCHEMA.at(schema.path("$ref").asString("").substring(1)), content);
        }
        if (schema.has("else")) {
            return resolved(schema.path("else"), content);
        }
        for (JsonNode kind : schema.path("allOf")) {
            if (kind.at("/if/required/0").asString("").equals(content.propertyNames().iterator().next())) {
                return resolved(kind.path("then"), content);
            }
        }
        return schema.has("oneOf") ? resolved(schema.at("/oneOf/0"), content) : schema;
    }

    private static JsonNode readSchema() {
        return new ObjectMapper().readTree(DesignSchema.text());
    }
}
