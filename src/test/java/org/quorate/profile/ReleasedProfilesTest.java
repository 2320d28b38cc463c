package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.catalogue.RuleCatalogue;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that the profiles of each release open whole.
class ReleasedProfilesTest {

    static List<Path> profiles() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/releases"))) {
            return files.filter(file -> file.resolveSibling("").endsWith("profiles")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void aProfileHasAllItsSeveritiesRulesAndAgents(Path file) throws IOException, UnusableFileException {
        JsonNode written = new YAMLMapper().readTree(file.toFile());
        List<String> rules = written.path("rules").valueStream().map(rule -> rule.path("rule").asString()).toList();

        Profile profile = ProfileText.parse(file.toString(), Files.readString(file), RuleCatalogue.standard());

        assertThat(profile.warnings()).isEmpty();
        assertThat(profile.severities()).isEqualTo(texts(written.path("severities")));
        assertThat(profile.agents()).isEqualTo(texts(written.path("agents")));
        assertThat(profile.rules().stream().map(rule -> rule.id())).containsExactlyElementsOf(rules);
    }

    private static Map<String, String> texts(JsonNode mapping) {
        Map<String, String> texts = new HashMap<>();
        mapping.forEachEntry((key, value) -> texts.put(key, value.asString()));
        return texts;
    }
}
