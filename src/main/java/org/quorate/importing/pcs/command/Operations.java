package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.importing.draft.AgentLookup;

/// Implements `op add`, `op remove` and the `op` sections of other commands.
final class Operations {

    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";
    private static final Pattern DURATION = Pattern.compile("(\\d{1,12})(s|sec|m|min|h|hr|)");

    private Operations() {
    }

    /// Consumes operations, each an action with its options. The action is returned as the option `name`.
    static List<Map<String, String>> parse(Arguments words) {
        List<Map<String, String>> operations = new ArrayList<>();
        do {
            Map<String, String> operation = parseOne(words);
            Refusal.unless(operation.size() > 1, "an operation needs at least one option");
            operation.replaceAll((name, value) -> switch (name) {
                case "role" -> Arguments.capitalized(value);
                case "on-fail" -> value.toLowerCase(Locale.ROOT);
                default -> value;
            });
            operations.add(operation);
        } while (words.hasMore());
        return operations;
    }

    static Map<String, String> parseOne(Arguments words) {
        Map<String, String> operation = new LinkedHashMap<>();
        operation.put("name", words.nextIf(Arguments.NAME).orElseThrow(() -> new Refusal("pcs expects the name of an operation")));
        operation.putAll(words.attributes());
        return operation;
    }

    static Element append(ClusterState state, Element primitive, Map<String, String> specified) {
        Map<String, String> options = new LinkedHashMap<>(PcsOptions.checked("operation", specified));
        String name = Arguments.extract(options, "name");
        String stated = Arguments.extract(options, "interval");
        String interval = stated.isEmpty() ? AgentLookup.defaultInterval(name) : stated;
        Refusal.unless(named(primitive, name).stream().noneMatch(other -> seconds(other.get("interval")).equals(seconds(interval))),
                "%s already has a %s operation with the same interval", primitive.id(), name);
        Element operation = primitive.child("operations").add("op").set("name", name).set("interval", interval);
        state.cib().identifyInternally(operation, Arguments.extract(options, "id"),
                "%s-%s-interval-%s".formatted(primitive.id(), name, interval));
        operation.update("instance_attributes", Map.of(CHECK_LEVEL, Arguments.extract(options, CHECK_LEVEL)));
        return operation.set(options);
    }

    static void add(ClusterState state, Arguments words) {
        Optional<Element> primitive = primitive(state, words.next("a resource"));
        Map<String, String> options = parseOne(words);
        primitive.ifPresent(owner -> {
            Element added = append(state, owner, options);
            String name = added.get("name");
            boolean repeats = named(owner, name).stream()
                    .anyMatch(other -> !other.equals(added) && (!name.equals("monitor") || monitorKind(other).equals(monitorKind(added))));
            boolean isPlainMonitor = name.equals("monitor") && monitorKind(added).equals(List.of("Started", ""));
            repeats |= isPlainMonitor && state.defaultMonitors().hasPlainMonitor(owner);
            Refusal.unless(!repeats || words.isForced(), "%s already has a %s operation, and --force is missing", owner.id(), name);
        });
    }

    /// Replaces the first operation with the same action and role, as `resource update` does.
    static void replace(ClusterState state, Element primitive, Map<String, String> options) {
        String role = Cib.currentRole(options.getOrDefault("role", ""));
        Optional<Element> old = named(primitive, options.getOrDefault("name", "")).stream()
                .filter(operation -> Cib.currentRole(operation.get("role")).equals(role)).findFirst();
        List<Element> all = primitive.child("operations").children();
        Optional<Element> successor = old.flatMap(operation -> all.stream().skip(all.indexOf(operation) + 1L).findFirst());
        old.ifPresent(Element::remove);
        Element added = append(state, primitive, options);
        successor.ifPresent(next -> added.moveNextTo(next, false));
    }

    static void remove(ClusterState state, Arguments words) {
        String id = words.next("a resource or an operation id");
        if (!words.hasMore()) {
            boolean mayBeFromAgent = !state.cib().wasDeleted(id) && state.cib().section("resources").descendants("primitive").stream()
                    .anyMatch(primitive -> state.hasAgentOperations(primitive) && isDefaultId(primitive, id));
            if (state.cib().find(id).isPresent() || !mayBeFromAgent) {
                state.cib().require(id, "an operation", "op").remove();
            }
            state.defaultMonitors().cancel(primitive -> id.startsWith(primitive.id() + "-monitor-interval-"));
            return;
        }
        Optional<Element> primitive = primitive(state, id);
        Map<String, String> options = parseOne(words);
        primitive.ifPresent(owner -> {
            List<Element> named = named(owner, options.getOrDefault("name", ""));
            List<Element> matching = named.stream().filter(operation -> options.size() == 1 || hasExactly(operation, options)).toList();
            Refusal.unless(!matching.isEmpty() || named.isEmpty() && state.hasAgentOperations(owner),
                    "%s has no operation with exactly these options", id);
            matching.forEach(Element::remove);
            state.defaultMonitors().cancel(other -> other.equals(owner) && "monitor".equals(options.get("name")));
        });
    }

    /// Whether pcs could have given the id to an operation that it copied from the agent.
    private static boolean isDefaultId(Element primitive, String id) {
        Matcher matcher = Pattern.compile(Pattern.quote(primitive.id()) + "-([\\w-]+)-interval-\\w+").matcher(id);
        return matcher.matches() && named(primitive, matcher.group(1)).isEmpty();
    }

    private static boolean hasExactly(Element operation, Map<String, String> options) {
        Map<String, String> attributes = operation.attributes();
        attributes.remove("id");
        return attributes.equals(options);
    }

    static List<Element> named(Element primitive, String name) {
        return primitive.descendants("op").stream().filter(operation -> operation.has("name", name)).toList();
    }

    private static Optional<Element> primitive(ClusterState state, String id) {
        return state.resourceToChange(id).map(_ -> state.cib().require(id, "a primitive resource", "primitive"));
    }

    private static List<String> monitorKind(Element monitor) {
        return List.of(monitor.has("role", "") ? "Started" : Cib.currentRole(monitor.get("role")),
                monitor.value("instance_attributes", CHECK_LEVEL));
    }

    /// Returns the seconds of an interval, or the text itself if pcs does not convert it.
    private static String seconds(String interval) {
        Matcher duration = DURATION.matcher(interval);
        if (!duration.matches()) {
            return interval;
        }
        String unit = duration.group(2);
        return Long.toString(Long.parseLong(duration.group(1)) * (unit.startsWith("h") ? 3600 : unit.startsWith("m") ? 60 : 1));
    }
}
