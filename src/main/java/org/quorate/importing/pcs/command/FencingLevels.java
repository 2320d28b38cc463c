package org.quorate.importing.pcs.command;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Implements `stonith level add`, `remove` and `clear`.
final class FencingLevels {

    private FencingLevels() {
    }

    static void add(ClusterState state, Arguments words) {
        String index = words.next("a level");
        Refusal.unless(index.matches("0*[1-9]\\d*"), "the level must be a positive integer");
        Map<String, String> target = target(words.next("a target"));
        List<String> devices = devices(words);
        Refusal.unless(!devices.isEmpty(), "pcs expects a fence device after the target");
        for (String id : devices) {
            // With --force, pcs accepts a device that does not exist.
            Optional<Element> device = words.isForced() ? Optional.empty() : state.reference(id);
            Refusal.unless(device.map(known -> known.has("class", "stonith")).orElse(true), "%s is not a fence device", id);
        }
        String id = Arguments.extract(words.pairsOf("id"), "id");
        Map<String, String> attributes = new LinkedHashMap<>(Map.of("index", index.replaceFirst("^0+", "")));
        attributes.putAll(target);
        attributes.put("devices", String.join(",", devices));
        List<Element> same = matching(state, attributes);
        // `stonith config` and `stonith level config` print the same levels.
        if (same.stream().noneMatch(level -> level.has("id", id))) {
            Refusal.unless(same.isEmpty(), "an earlier command has added the same level");
            state.cib().identify(state.configure("fencing-topology").add("fencing-level"), id,
                    "fl-%s-%s".formatted(target.values().iterator().next(), index)).set(attributes);
        }
    }

    static void remove(ClusterState state, Arguments words) {
        Map<String, String> level = Map.of("index", words.next("a level"));
        List<Element> found;
        if (!words.hasMore() || startsWithKeyword(words)) {
            found = matching(state, with(level, keywordFilter(words)));
        } else {
            // In the older syntax, the first word is a target or, if no level has that target, a device.
            String first = words.next("a target");
            List<String> devices = devices(words);
            found = matching(state, with(with(level, target(first)), deviceFilter(devices)));
            if (found.isEmpty()) {
                found = matching(state, with(level, deviceFilter(Stream.concat(Stream.of(first), devices.stream()).toList())));
            }
        }
        removeFound(found);
    }

    static void clear(ClusterState state, Arguments words) {
        if (!words.hasMore()) {
            state.configure("fencing-topology").children().forEach(Element::remove);
        } else if (startsWithKeyword(words)) {
            removeFound(matching(state, keywordFilter(words)));
        } else {
            String word = words.next("a target");
            matching(state, target(word)).forEach(Element::remove);
            matching(state, Map.of("devices", word)).forEach(Element::remove);
        }
    }

    static void removeDevice(ClusterState state, String id) {
        for (Element level : state.cib().section("fencing-topology").children()) {
            level.set("devices",
                    Stream.of(level.get("devices").split(",", -1)).filter(device -> !device.equals(id)).collect(Collectors.joining(",")));
            if (level.has("devices", "")) {
                level.remove();
            }
        }
    }

    private static void removeFound(List<Element> levels) {
        Refusal.unless(!levels.isEmpty(), "no earlier command adds such a level");
        levels.forEach(Element::remove);
    }

    private static boolean startsWithKeyword(Arguments words) {
        return words.peek(1).stream().anyMatch(word -> word.matches("target|stonith"));
    }

    private static Map<String, String> keywordFilter(Arguments words) {
        Map<String, String> filter = new HashMap<>();
        while (startsWithKeyword(words)) {
            filter.putAll(words.next("a keyword").equals("target") ? target(words.next("a target"))
                    : Map.of("devices", String.join(",", words.until("target").names("a fence device"))));
        }
        return filter;
    }

    private static Map<String, String> deviceFilter(List<String> devices) {
        return devices.isEmpty() ? Map.of() : Map.of("devices", String.join(",", devices));
    }

    private static Map<String, String> with(Map<String, String> first, Map<String, String> second) {
        Map<String, String> both = new HashMap<>(first);
        both.putAll(second);
        return both;
    }

    private static List<Element> matching(ClusterState state, Map<String, String> attributes) {
        return state.cib().section("fencing-topology").children().stream()
                .filter(level -> attributes.entrySet().stream().allMatch(wanted -> level.has(wanted.getKey(), wanted.getValue()))).toList();
    }

    private static List<String> devices(Arguments words) {
        return words.all(Arguments.NAME).stream().flatMap(word -> Stream.of(word.split(",", -1))).toList();
    }

    /// Returns the attributes for `NODE`, `regexp%PATTERN` or `attrib%NAME=VALUE`, the naming one first.
    private static Map<String, String> target(String word) {
        String value = word.substring(word.indexOf('%') + 1);
        return switch (word.substring(0, Math.max(0, word.indexOf('%')))) {
            case "", "node" -> Map.of("target", value);
            case "regexp" -> Map.of("target-pattern", value);
            case "attrib" -> {
                String[] pair = value.split("=", 2);
                Refusal.unless(pair.length == 2, "pcs expects attrib%%NAME=VALUE");
                yield new TreeMap<>(Map.of("target-attribute", pair[0], "target-value", pair[1]));
            }
            default -> throw new Refusal("the type of a target must be node, regexp or attrib");
        };
    }
}
