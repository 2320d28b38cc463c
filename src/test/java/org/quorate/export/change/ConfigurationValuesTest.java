package org.quorate.export.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/// The command and the guarded script compare by the same names and values.
class ConfigurationValuesTest {

    private static final Path HELPER = Path.of("src/main/resources/export/pcs/runner");

    @TempDir
    private Path folder;

    @Test
    void areThoseOfTheGuardedScript() throws IOException, UnusableFileException {
        List<String> command = new ArrayList<>(List.of("-B", "-c", """
                import json, sys
                sys.path.insert(0, sys.argv[1])
                from objects import read_objects
                print(json.dumps([read_objects(file) for file in sys.argv[2:]]))""", HELPER.toAbsolutePath().toString()));
        List<Path> files = cibs();
        files.forEach(file -> command.add(file.toAbsolutePath().toString()));

        Outcome outcome = RealTool.require("python3").run(folder, command);

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        List<Map<String, Map<String, String>>> expected = new ObjectMapper().readValue(outcome.output(), new TypeReference<>() {});
        assertThat(expected).hasSize(files.size()).hasSizeGreaterThan(10);
        for (int i = 0; i < files.size(); i++) {
            assertThat(labelled(ConfigurationValues.of(configuration(files.get(i))))).as(files.get(i).toString())
                    .isEqualTo(expected.get(i));
        }
    }

    @Test
    void theScoreOfASetCounts() throws UnusableFileException {
        String defaults = "<meta_attributes id='site'%s><nvpair id='s' name='resource-stickiness' value='1'/></meta_attributes>";
        var unscored = ConfigurationValues.of("rsc_defaults", XmlText.parse(defaults.formatted("")));

        assertThat(ConfigurationValues.of("rsc_defaults", XmlText.parse(defaults.formatted(" score='0'")))).isEqualTo(unscored);
        assertThat(ConfigurationValues.of("rsc_defaults", XmlText.parse(defaults.formatted(" score='10'")))).isNotEqualTo(unscored);
    }

    private static List<Path> cibs() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/cib-examples"))) {
            return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
        }
    }

    private static XmlElement configuration(Path file) throws IOException, UnusableFileException {
        return XmlText.parse(Files.readString(file)).children().stream().filter(child -> child.name().equals("configuration")).findFirst()
                .orElseThrow();
    }

    private static Map<String, Map<String, String>> labelled(Map<ObjectKey, Map<ValueKey, String>> objects) {
        return objects.entrySet().stream().collect(Collectors.toMap(object -> object.getKey().title(), object -> object.getValue()
                .entrySet().stream().collect(Collectors.toMap(value -> value.getKey().label(), Map.Entry::getValue))));
    }
}
