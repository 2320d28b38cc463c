package org.quorate.export.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.ObjectKey.Type;

/// A configuration as objects with named values, without ids and order where these mean nothing. Two configurations with the same
/// values mean the same.
///
/// The guarded script has this in `objects.py`, for the cluster on which it runs; a test holds the two together.
public final class ConfigurationValues {

    /// what the cluster itself writes among its properties
    public static final Set<String> RUN_TIME =
            Set.of("cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh");

    /// The option under which a reference to a shared set or pair is listed.
    static final String SHARED = "shared";

    private static final Map<String, String> SETS =
            Map.of("instance_attributes", "", "cluster_property_set", "", "meta_attributes", "meta ", "utilization",
                    "utilization ");
    private static final Map<String, Type> KINDS = Map.ofEntries(Map.entry("primitive", Type.RESOURCE), Map.entry("group", Type.GROUP),
            Map.entry("clone", Type.CLONE), Map.entry("master", Type.CLONE), Map.entry("bundle", Type.BUNDLE),
            Map.entry("template", Type.TEMPLATE), Map.entry("tag", Type.TAG), Map.entry("alert", Type.ALERT),
            Map.entry("recipient", Type.RECIPIENT), Map.entry("acl_role", Type.ACL_ROLE), Map.entry("acl_target", Type.ACL_USER),
            Map.entry("acl_group", Type.ACL_GROUP), Map.entry("rsc_location", Type.CONSTRAINT), Map.entry("rsc_order", Type.CONSTRAINT),
            Map.entry("rsc_colocation", Type.CONSTRAINT), Map.entry("rsc_ticket", Type.CONSTRAINT));
    private static final Map<String, Type> SECTIONS =
            Map.of("crm_config", Type.PROPERTIES, "rsc_defaults", Type.RESOURCE_DEFAULTS, "op_defaults", Type.OPERATION_DEFAULTS);
    private static final ValueKey AGENT = ValueKey.of("agent");
    private static final ValueKey SERVER = ValueKey.of("server");
    private static final Map<String, Integer> UNITS =
            Map.of("", 1000, "s", 1000, "sec", 1000, "ms", 1, "msec", 1, "m", 60_000, "min", 60_000, "h", 3_600_000,
                    "hr", 3_600_000);
    /// which some tools write out
    public static final Map<String, String> DEFAULTS =
            Map.of("first-action", "start", "rsc-role", "Started", "with-rsc-role", "Started", "boolean-op", "and");
    private static final List<String> TARGET = List.of("target", "target-pattern", "target-attribute", "target-value");
    public static final Map<String, String> ROLES = Map.of("Master", "Promoted", "Slave", "Unpromoted");
    private static final Pattern TIME = Pattern.compile("(\\d{1,15})\\s*([a-z]+)?");

    /// The operation and set whose values are being read.
    private record Scope(Optional<ValueKey.Recurring> recurring, String section) {

        static final Scope OBJECT = new Scope(Optional.empty(), "");

        Scope within(String inner) {
            return new Scope(recurring, section + inner);
        }

        ValueKey key(String option, String qualifier) {
            return new ValueKey(recurring, section, option, qualifier);
        }
    }

    private final Map<ObjectKey, Map<ValueKey, String>> objects = new LinkedHashMap<>();

    private ConfigurationValues() {
    }

    /// @param configuration `<configuration>`
    /// @return objects such as `resource web`, each with its values by their names, such as `monitor every 10s timeout`
    public static Map<ObjectKey, Map<ValueKey, String>> of(XmlElement configuration) {
        ConfigurationValues values = new ConfigurationValues();
        for (XmlElement section : configuration.children()) {
            section.children().forEach(part -> values.read(part, key(section.name(), part), Scope.OBJECT));
        }
        return values.told();
    }

    /// The same of one object, with those within it.
    public static Map<ObjectKey, Map<ValueKey, String>> of(String section, XmlElement part) {
        ConfigurationValues values = new ConfigurationValues();
        values.read(part, key(section, part), Scope.OBJECT);
        return values.told();
    }

    public static ObjectKey key(String section, XmlElement part) {
        if (SECTIONS.containsKey(section)) {
            return SECTIONS.get(section).key();
        }
        if (part.name().equals("fencing-level")) {
            return new ObjectKey(Type.FENCING_LEVEL, part.attribute("index").orElse("None"),
                    TARGET.stream().flatMap(key -> part.attribute(key).stream()).filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("=")));
        }
        String name = part.attribute("uname").filter(text -> !text.isEmpty()).or(() -> part.attribute("id")).orElse("None");
        return KINDS.containsKey(part.name()) ? KINDS.get(part.name()).key(name) : new ObjectKey(Type.OTHER, part.name(), name);
    }

    /// Constraints that are the same but for their ids: the key of the old one to that of the new one.
    public static Map<ObjectKey, ObjectKey> twins(Map<ObjectKey, Map<ValueKey, String>> before,
            Map<ObjectKey, Map<ValueKey, String>> after) {
        Map<ObjectKey, ObjectKey> twins = new LinkedHashMap<>();
        before.forEach((key, values) -> {
            if (key.type() == Type.CONSTRAINT && !after.containsKey(key)) {
                after.entrySet().stream().filter(other -> other.getKey().type() == Type.CONSTRAINT && !before.containsKey(other.getKey())
                        && !twins.containsValue(other.getKey()) && other.getValue().equals(values)).findFirst()
                        .ifPresent(other -> twins.put(key, other.getKey()));
            }
        });
        return twins;
    }

    /// without an address that is the node's name anyway
    private Map<ObjectKey, Map<ValueKey, String>> told() {
        objects.forEach((object, own) -> {
            own.remove(ValueKey.of("meta remote-addr"), own.get(ValueKey.of("meta remote-node")));
            if ("ocf:pacemaker:remote".equals(own.get(AGENT))) {
                own.remove(SERVER, object.name());
            }
        });
        return objects;
    }

    private void read(XmlElement part, ObjectKey name, Scope outer) {
        Map<ValueKey, String> own = objects.computeIfAbsent(name, _ -> new LinkedHashMap<>());
        if (SETS.containsKey(part.name())) {
            set(part, own, outer.within(SETS.get(part.name())));
            return;
        }
        Map<String, String> values =
                attributes(part, part.name().equals("fencing-level") ? List.of("id", "uname", "index", "target", "target-pattern",
                        "target-attribute", "target-value") : List.of("id", "uname"));
        if (part.name().equals("primitive")) {
            own.put(AGENT, Stream.of("class", "provider", "type").flatMap(key -> Optional.ofNullable(values.remove(key)).stream())
                    .collect(Collectors.joining(":")));
        }
        Scope scope = part.name().equals("op") ? operation(values) : outer;
        values.forEach((key, value) -> put(own, scope.key(key, ""), value));
        List<String> members = new ArrayList<>();
        for (XmlElement child : part.children()) {
            if (KINDS.containsKey(child.name())) {
                read(child, key("", child), Scope.OBJECT);
            }
            if (KINDS.containsKey(child.name()) || child.name().equals("obj_ref") || child.name().equals("role")) {
                members.add(child.attribute("id").orElse(""));
            } else if (SETS.containsKey(child.name()) || child.name().equals("op") || child.name().equals("operations")) {
                read(child, name, scope);
            } else if (child.name().equals("acl_permission")) {
                String subject = new TreeMap<>(attributes(child, List.of("id", "kind"))).entrySet().stream()
                        .map(entry -> " " + entry.getKey() + "=" + entry.getValue()).collect(Collectors.joining());
                put(own, scope.key("permission", subject), child.attribute("kind").orElse(""));
            } else {
                put(own, scope.key(child.name(), ""), text(child));
            }
        }
        if (!members.isEmpty()) {
            own.put(scope.key("members", ""), String.join(" ", members));
        }
    }

    private static void set(XmlElement part, Map<ValueKey, String> own, Scope scope) {
        String rule = part.children().stream().filter(child -> child.name().equals("rule")).map(child -> " if " + text(child))
                .collect(Collectors.joining());
        String score = part.attribute("score").filter(text -> !text.equals("0")).map(text -> " (score " + text + ")").orElse("");
        part.attribute("id-ref").filter(id -> !id.isEmpty()).ifPresent(id -> put(own, scope.key(SHARED, ""), id));
        part.children().stream().filter(child -> child.name().equals("nvpair")).forEach(pair -> {
            String name = pair.attribute("name").filter(text -> !text.isEmpty()).orElse(SHARED);
            if (!part.name().equals("cluster_property_set") || !RUN_TIME.contains(name)) {
                put(own, scope.key(name, rule + score),
                        pair.attribute("value").filter(text -> !text.isEmpty()).or(() -> pair.attribute("id-ref")).orElse(""));
            }
        });
    }

    /// @param values the operation's attributes, from which those that identify it are removed
    private static Scope operation(Map<String, String> values) {
        String every = seconds(Optional.ofNullable(values.remove("interval")).orElse("0"));
        String role = Optional.ofNullable(values.remove("role")).orElse("");
        String name = Optional.ofNullable(values.remove("name")).orElse("");
        values.putIfAbsent("timeout", ValueChange.NO_TIMEOUT);
        values.replaceAll((_, value) -> seconds(value));
        String action = Stream.of(name, role).filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
        if (every.equals("0s")) {
            return Scope.OBJECT.within(action + " ");
        }
        return new Scope(Optional.of(new ValueKey.Recurring(action, every)), "");
    }

    /// Times that are the same are written the same.
    public static String seconds(String value) {
        Matcher time = TIME.matcher(value);
        String unit = time.matches() ? Optional.ofNullable(time.group(2)).orElse("") : "?";
        if (!UNITS.containsKey(unit)) {
            return value;
        }
        long millis = Long.parseLong(time.group(1)) * UNITS.get(unit);
        return (millis % 1000 == 0 ? Long.toString(millis / 1000)
                : java.math.BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString()) + "s";
    }

    /// Under a name that is taken already, a second value has a number.
    private static void put(Map<ValueKey, String> own, ValueKey key, String value) {
        ValueKey free = key;
        for (int count = 2; own.containsKey(free); count++) {
            free = new ValueKey(key.recurring(), key.section(), key.option(), key.qualifier() + " (" + count + ")");
        }
        own.put(free, value);
    }

    private static Map<String, String> attributes(XmlElement part, List<String> without) {
        Map<String, String> values = new LinkedHashMap<>();
        part.attributes().forEach((key, value) -> {
            if (!without.contains(key)) {
                values.put(key, key.endsWith("role") ? ROLES.getOrDefault(value, value) : value);
            }
        });
        if (values.getOrDefault("first-action", "start").equals(values.get("then-action"))) {
            values.remove("then-action");
        }
        values.entrySet().removeIf(entry -> entry.getValue().equals(DEFAULTS.get(entry.getKey())));
        return values;
    }

    /// A part that has no name, such as a rule, on one line.
    private static String text(XmlElement part) {
        Stream<String> attributes =
                new TreeMap<>(attributes(part, List.of("id"))).entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue());
        return Stream.concat(attributes,
                part.children().stream().map(child -> child.name().equals("resource_ref") ? child.attribute("id").orElse("")
                        : "(%s %s)".formatted(child.name(), text(child)))).collect(Collectors.joining(" "));
    }
}
