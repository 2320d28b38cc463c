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

/// A configuration as objects with named values, without ids and order where these mean nothing. Two configurations with the same
/// values mean the same.
///
/// The guarded script has this in `objects.py`, for the cluster on which it runs; a test holds the two together.
public final class ConfigurationValues {

    /// what the cluster itself writes among its properties
    public static final Set<String> RUN_TIME =
            Set.of("cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh");

    private static final Map<String, String> SETS =
            Map.of("instance_attributes", "", "cluster_property_set", "", "meta_attributes", "meta ", "utilization",
                    "utilization ");
    private static final Map<String, String> KINDS = kinds();
    private static final Map<String, String> SECTIONS =
            Map.of("crm_config", "cluster properties", "rsc_defaults", "resource defaults", "op_defaults",
                    "operation defaults");
    private static final Map<String, Integer> UNITS =
            Map.of("", 1000, "s", 1000, "sec", 1000, "ms", 1, "msec", 1, "m", 60_000, "min", 60_000, "h", 3_600_000,
                    "hr", 3_600_000);
    /// which some tools write out
    private static final Map<String, String> DEFAULTS =
            Map.of("first-action", "start", "rsc-role", "Started", "with-rsc-role", "Started", "boolean-op", "and");
    private static final List<String> TARGET = List.of("target", "target-pattern", "target-attribute", "target-value");
    private static final Map<String, String> ROLES = Map.of("Master", "Promoted", "Slave", "Unpromoted");
    private static final Pattern TIME = Pattern.compile("(\\d{1,15})\\s*([a-z]+)?");

    private final Map<String, Map<String, String>> objects = new LinkedHashMap<>();

    private ConfigurationValues() {
    }

    private static Map<String, String> kinds() {
        Map<String,
                String> kinds = new LinkedHashMap<>(
                        Map.of("primitive", "resource", "group", "group", "clone", "clone", "master", "clone", "bundle", "bundle",
                                "template", "template", "tag", "tag", "alert", "alert", "recipient", "recipient"));
        kinds.putAll(Map.of("acl_role", "ACL role", "acl_target", "ACL user", "acl_group", "ACL group", "rsc_location", "constraint",
                "rsc_colocation", "constraint",
                "rsc_order", "constraint", "rsc_ticket", "constraint"));
        return Map.copyOf(kinds);
    }

    /// @param configuration `<configuration>`
    /// @return objects such as `resource web`, each with its values by their names, such as `monitor every 10s timeout`
    public static Map<String, Map<String, String>> of(XmlElement configuration) {
        ConfigurationValues values = new ConfigurationValues();
        configuration.children().forEach(section -> section.children().forEach(part -> values.read(part, title(section.name(), part), "")));
        return values.told();
    }

    /// The same of one object, with those within it.
    public static Map<String, Map<String, String>> of(String section, XmlElement part) {
        ConfigurationValues values = new ConfigurationValues();
        values.read(part, title(section, part), "");
        return values.told();
    }

    /// What an object of a section is called.
    public static String title(String section, XmlElement part) {
        if (SECTIONS.containsKey(section)) {
            return SECTIONS.get(section);
        }
        if (part.name().equals("fencing-level")) {
            return "fencing level %s of %s".formatted(part.attribute("index").orElse("None"),
                    TARGET.stream().flatMap(key -> part.attribute(key).stream()).filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("=")));
        }
        return titled(part);
    }

    private static String titled(XmlElement part) {
        return KINDS.getOrDefault(part.name(), part.name()) + " "
                + part.attribute("uname").filter(name -> !name.isEmpty()).or(() -> part.attribute("id")).orElse("None");
    }

    /// Whether a title is that of a section as a whole.
    static boolean isOfWhole(String title) {
        return SECTIONS.containsValue(title);
    }

    /// Constraints that are the same but for their ids: the title of the old one to that of the new one.
    public static Map<String, String> twins(Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        Map<String, String> twins = new LinkedHashMap<>();
        before.forEach((title, values) -> {
            if (title.startsWith("constraint ") && !after.containsKey(title)) {
                after.entrySet().stream().filter(other -> other.getKey().startsWith("constraint ") && !before.containsKey(other.getKey())
                        && !twins.containsValue(other.getKey()) && other.getValue().equals(values)).findFirst()
                        .ifPresent(other -> twins.put(title, other.getKey()));
            }
        });
        return twins;
    }

    /// without an address that is the node's name anyway
    private Map<String, Map<String, String>> told() {
        objects.forEach((name, own) -> {
            if (own.containsKey("meta remote-addr") && own.get("meta remote-addr").equals(own.get("meta remote-node"))) {
                own.remove("meta remote-addr");
            }
            if ("ocf:pacemaker:remote".equals(own.get("agent")) && name.equals("resource " + own.get("server"))) {
                own.remove("server");
            }
        });
        return objects;
    }

    private void read(XmlElement part, String name, String label) {
        Map<String, String> own = objects.computeIfAbsent(name, _ -> new LinkedHashMap<>());
        if (SETS.containsKey(part.name())) {
            set(part, own, label + SETS.get(part.name()));
            return;
        }
        Map<String, String> values =
                attributes(part, part.name().equals("fencing-level") ? List.of("id", "uname", "index", "target", "target-pattern",
                        "target-attribute", "target-value") : List.of("id", "uname"));
        String within = label;
        if (part.name().equals("primitive")) {
            own.put("agent", Stream.of("class", "provider", "type").flatMap(key -> Optional.ofNullable(values.remove(key)).stream())
                    .collect(Collectors.joining(":")));
        } else if (part.name().equals("op")) {
            within = operation(values);
        }
        String prefix = within;
        values.forEach((key, value) -> put(own, prefix + key, value));
        List<String> members = new ArrayList<>();
        for (XmlElement child : part.children()) {
            if (KINDS.containsKey(child.name())) {
                read(child, KINDS.get(child.name()) + " " + child.attribute("id").orElse("None"), "");
            }
            if (KINDS.containsKey(child.name()) || child.name().equals("obj_ref") || child.name().equals("role")) {
                members.add(child.attribute("id").orElse(""));
            } else if (SETS.containsKey(child.name()) || child.name().equals("op") || child.name().equals("operations")) {
                read(child, name, prefix);
            } else {
                put(own, prefix + child.name(), text(child));
            }
        }
        if (!members.isEmpty()) {
            own.put(prefix + "members", String.join(" ", members));
        }
    }

    private static void set(XmlElement part, Map<String, String> own, String label) {
        String rule = part.children().stream().filter(child -> child.name().equals("rule")).map(child -> " if " + text(child))
                .collect(Collectors.joining());
        String score = part.attribute("score").filter(text -> !text.equals("0")).map(text -> " (score " + text + ")").orElse("");
        part.attribute("id-ref").filter(id -> !id.isEmpty()).ifPresent(id -> put(own, label + "shared", id));
        part.children().stream().filter(child -> child.name().equals("nvpair")).forEach(pair -> {
            String name = pair.attribute("name").filter(text -> !text.isEmpty()).orElse("shared");
            if (!part.name().equals("cluster_property_set") || !RUN_TIME.contains(name)) {
                put(own, label + name + rule + score,
                        pair.attribute("value").filter(text -> !text.isEmpty()).or(() -> pair.attribute("id-ref")).orElse(""));
            }
        });
    }

    /// @param values those that the label says are taken out
    /// @return `monitor Promoted every 10s `
    private static String operation(Map<String, String> values) {
        String every = seconds(Optional.ofNullable(values.remove("interval")).orElse("0"));
        String role = Optional.ofNullable(values.remove("role")).orElse("");
        String name = Optional.ofNullable(values.remove("name")).orElse("");
        values.putIfAbsent("timeout", "not set");
        values.replaceAll((_, value) -> seconds(value));
        return Stream.of(name, role, every.equals("0s") ? "" : "every " + every).filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" ")) + " ";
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
    private static void put(Map<String, String> own, String label, String value) {
        String free = label;
        for (int count = 2; own.containsKey(free); count++) {
            free = label + " (" + count + ")";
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
