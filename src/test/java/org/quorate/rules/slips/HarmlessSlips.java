package org.quorate.rules.slips;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// The table of the slips that give another sound design. Its file explains the format.
record HarmlessSlips(Map<String, Row> rows) {

    record Row(List<String> excuses, String why, String source) {

        Row {
            Objects.requireNonNull(why, "why");
            Objects.requireNonNull(source, "source");
        }
    }

    /// One entry of a row's `excuses`.
    record Excuse(String key, String text) {

        boolean covers(Slip slip) {
            Map<String, String> actual = Map.of(slip.kind().word(), slip.value().replace("stonith:", ""), "was", slip.field().text(), "of",
                    slip.field().owner().type(), "for", slip.field().owner().name(), "in", slip.design().name());
            List<String> words = List.of(text.split(" "));
            if (!words.getFirst().equals(slip.kind().word())) {
                return false;
            }
            Map<String, List<String>> wanted = new LinkedHashMap<>();
            String aspect = words.getFirst();
            for (String word : words.subList(1, words.size())) {
                if (word.matches("was|of|for|in")) {
                    aspect = word;
                } else {
                    wanted.computeIfAbsent(aspect, _ -> new ArrayList<>()).add(word.replace("*", ".*"));
                }
            }
            return wanted.entrySet().stream()
                    .allMatch(each -> actual.getOrDefault(each.getKey(), "").matches(String.join("|", each.getValue())));
        }
    }

    static HarmlessSlips read(Path file) throws IOException {
        YAMLMapper yaml = YAMLMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
        return new HarmlessSlips(yaml.readValue(file.toFile(), new TypeReference<Map<String, Row>>() {
        }));
    }

    List<Excuse> all() {
        return rows.keySet().stream().flatMap(key -> ofKey(key).stream()).toList();
    }

    List<Excuse> excusing(Slip slip) {
        return ofKey(slip.field().key()).stream().filter(excuse -> excuse.covers(slip)).toList();
    }

    private List<Excuse> ofKey(String key) {
        Row row = rows.get(key);
        return row == null ? List.of() : row.excuses().stream().map(text -> new Excuse(key, text)).toList();
    }
}
