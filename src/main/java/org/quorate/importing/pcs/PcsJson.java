package org.quorate.importing.pcs;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.Part;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;

/// What `pcs ... --output-format=json` prints: one document, or those of several commands after each other.
public final class PcsJson {

    private static final String KEYS = "(?:primitives|groups|clones|bundles|(?:location|colocation|order|ticket)(?:_set)?|nvsets"
            + "|instance_attributes|meta_attributes|tags|alerts|nodes|target_node|target_regex|target_attribute)";
    private static final Pattern KEY = Pattern.compile("\\A\\s*\\{\\s*\"" + KEYS + "\"\\s*:");
    private static final Map<String,
            String> NAMES = Map.ofEntries(Map.entry("resource_id", "rsc"), Map.entry("with_resource_id", "with-rsc"),
                    Map.entry("resource_role", "rsc-role"), Map.entry("with_resource_role", "with-rsc-role"),
                    Map.entry("resource_pattern", "rsc-pattern"),
                    Map.entry("first_resource_id", "first"), Map.entry("then_resource_id", "then"), Map.entry("constraint_id", "id"),
                    Map.entry("resource_instance", "rsc-instance"), Map.entry("with_resource_instance", "with-rsc-instance"));
    private static final List<String> SETS = List.of("meta_attributes", "instance_attributes", "utilization");

    private final CibDraft draft = new CibDraft();
    /// Defaults of resources and of operations look the same but for the ids that pcs gives them. Where these say nothing, those of
    /// resources come first.
    private boolean hasDefaults;

    private PcsJson() {
    }

    /// Whether a text is this.
    public static boolean is(String text) {
        return KEY.matcher(text).find();
    }

    public static CibDraft read(String text) {
        PcsJson json = new PcsJson();
        int next = 1;
        try (MappingIterator<JsonNode> documents = new ObjectMapper().readerFor(JsonNode.class).readValues(text)) {
            while (documents.hasNextValue()) {
                int first = documents.parser().currentTokenLocation().getLineNr();
                JsonNode document = documents.nextValue();
                next = documents.currentLocation().getLineNr() + 1;
                json.document(document, first, next - 1);
            }
        } catch (JacksonException malformed) {
            json.draft.unread(malformed.getLocation() == null ? 0 : Math.max(0, malformed.getLocation().getLineNr()),
                    malformed.getOriginalMessage());
            json.draft.lines().rejectedWithPrevious(next, Math.max(next, (int) text.lines().count()));
        }
        return json.draft;
    }

    private void document(JsonNode document, int first, int last) {
        Optional<String> unknownKey = document.properties().stream().map(Map.Entry::getKey).filter(key -> !key.matches(KEYS)).findFirst();
        if (!document.isObject() || unknownKey.isPresent()) {
            draft.lines().rejected(first, last, "This JSON document is not a configuration that Quorate reads%s. Remove the document."
                    .formatted(unknownKey.map(": it has the key '%s'"::formatted).orElse("")), LineLedger.ALL_PARTS);
            return;
        }
        draft.lines().applied(first, last);
        document.path("primitives").forEach(this::primitive);
        for (String kind : List.of("group", "clone", "bundle")) {
            document.path(kind + "s").forEach(container -> container(kind, container));
        }
        for (String kind : List.of("location", "colocation", "order", "ticket")) {
            document.path(kind).forEach(constraint -> constraint(kind, constraint));
            document.path(kind + "_set").forEach(constraint -> constraint(kind, constraint));
        }
        document.path("nvsets").forEach(set -> set(draft.section("crm_config"), "cluster_property_set", set));
        if (document.size() == 2 && document.has("instance_attributes") && document.has("meta_attributes")) {
            boolean ofOperations = hasDefaults || document.findValuesAsString("id").stream().anyMatch(id -> id.startsWith("op_defaults"));
            sets(draft.section(ofOperations ? "op_defaults" : "rsc_defaults"), document);
            hasDefaults |= !ofOperations;
        }
        for (JsonNode tag : document.path("tags")) {
            Part part = draft.section("tags").add("tag").set("id", tag.path("id").asString(""));
            tag.path("idref_list").forEach(member -> part.add("obj_ref").set("id", member.asString("")));
        }
        for (JsonNode alert : document.path("alerts")) {
            Part part = attributes(draft.section("alerts").add("alert"), alert);
            sets(part, alert);
            alert.path("recipients").forEach(recipient -> sets(attributes(part.add("recipient"), recipient), recipient));
        }
        for (String target : List.of("target_node", "target_regex", "target_attribute")) {
            for (JsonNode level : document.path(target)) {
                attributes(draft.section("fencing-topology").add("fencing-level"), level).set("devices",
                        String.join(",", texts(level.path("devices"))));
            }
        }
        document.path("nodes").forEach(this::node);
    }

    private static List<String> texts(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).map(item -> item.asString("")).toList();
    }

    /// The plain members of an object are the attributes of its element.
    private static Part attributes(Part part, JsonNode object) {
        object.properties().stream().filter(member -> member.getValue().isValueNode() && !member.getValue().isNull())
                .forEach(member -> part.set(NAMES.getOrDefault(member.getKey(), member.getKey().replace('_', '-')),
                        member.getValue().asString("")));
        return part;
    }

    private void primitive(JsonNode primitive) {
        Part part = draft.resource(draft.section("resources"), "primitive", primitive.path("id").asString(""));
        JsonNode agent = primitive.path("agent_name");
        part.set("class", agent.path("standard").asString(""));
        if (agent.path("provider").isString()) {
            part.set("provider", agent.path("provider").asString(""));
        }
        part.set("type", agent.path("type").asString(""));
        attributes(part, primitive);
        sets(part, primitive);
        for (JsonNode operation : primitive.path("operations")) {
            sets(attributes(part.the("operations").add("op"), operation), operation);
        }
    }

    private void container(String kind, JsonNode container) {
        Part part = draft.resource(draft.section("resources"), kind, container.path("id").asString(""));
        if (container.path("description").isString()) {
            part.set("description", container.path("description").asString(""));
        }
        if (container.path("container_type").isString()) {
            String type = container.path("container_type").asString().toLowerCase(Locale.ROOT);
            attributes(part.add(type), container.path("container_options"));
        }
        if (container.path("network").isObject()) {
            attributes(part.the("network"), container.path("network"));
        }
        container.path("port_mappings").forEach(port -> attributes(part.the("network").add("port-mapping"), port));
        container.path("storage_mappings").forEach(storage -> attributes(part.the("storage").add("storage-mapping"), storage));
        int first = kind.equals("bundle") ? part.children().size() : 0;
        List<String> members = container.path("member_id").isString() ? List.of(container.path("member_id").asString(""))
                : texts(container.path("member_ids"));
        for (int i = 0; i < members.size(); i++) {
            draft.move(members.get(i), part, first + i, 0);
        }
        sets(part, container);
    }

    private void constraint(String kind, JsonNode constraint) {
        Part part = attributes(draft.section("constraints").add("rsc_" + kind), constraint);
        attributes(part, constraint.path("attributes"));
        if (kind.equals("ticket")) {
            part.get("role").ifPresent(role -> part.set("rsc-role", role));
            part.unset("role");
        }
        constraint.path("attributes").path("rules").forEach(rule -> rule(part, rule));
        constraint.path("attributes").path("lifetime").forEach(rule -> rule(part.the("lifetime"), rule));
        for (JsonNode set : constraint.path("resource_sets")) {
            Part resources = attributes(part.add("resource_set"), set);
            resources.get("set-id").ifPresent(id -> resources.set("id", id));
            resources.unset("set-id");
            set.path("resources_ids").forEach(resource -> resources.add("resource_ref").set("id", resource.asString("")));
        }
    }

    private static void sets(Part part, JsonNode object) {
        SETS.forEach(name -> object.path(name).forEach(set -> set(part, name, set)));
    }

    private static void set(Part parent, String element, JsonNode set) {
        Part part = attributes(parent.add(element).set("id", set.path("id").asString("")), set.path("options"));
        if (set.path("rule").isObject()) {
            rule(part, set.path("rule"));
        }
        set.path("nvpairs").forEach(pair -> attributes(part.add("nvpair"), pair));
    }

    private static void rule(Part parent, JsonNode rule) {
        Part part = attributes(parent.add(rule.path("type").asString("").toLowerCase(Locale.ROOT)).set("id", rule.path("id").asString("")),
                rule.path("options"));
        for (String time : List.of("date_spec", "duration")) {
            if (rule.path(time).isObject()) {
                attributes(part.add(time).set("id", rule.path(time).path("id").asString("")), rule.path(time).path("options"));
            }
        }
        rule.path("expressions").forEach(inner -> rule(part, inner));
    }

    /// Two commands print the same nodes, with all that is said of them.
    private void node(JsonNode node) {
        boolean known = draft.section("nodes").children().stream()
                .anyMatch(each -> each.get("uname").equals(Optional.of(node.path("uname").asString(""))));
        if (!known) {
            sets(attributes(draft.section("nodes").add("node"), node), node);
        }
    }
}
