package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;
import org.quorate.model.Primitive;

class BlueprintSlipsTest {

    private static final String SHOP = """
            blueprint: workload
            parameters:
              - {name: cache, default: yes}
              - {name: size, default: small, choices: {small: Small, large: Large}}
            design:
              cluster:
                resources:
                  - {%s, primitive: cache, agent: "systemd:varnish"}
            """;

    @TempDir
    Path folder;

    private Combination combination(String name) {
        Blueprints all = Blueprints.load(List.of(folder));
        return all.combine(all.named(Blueprint.Kind.WORKLOAD, name), Optional.empty());
    }

    private String write(String text) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), text).toString();
    }

    @ParameterizedTest
    @CsvSource({"if: $(cache), no, false, 0", "if: $(cache), OFF, false, 0", "unless: $(cache), 0, true, 0",
            "if: $(cache) = true, yes, true, 0", "if: $(cache) = 1, yes, false, 0", "if: $(cache), disabled, true, 1",
            "if: $(size) = lagre, yes, false, 1"})
    void conditionsReadPacemakersBooleans(String condition, String value, boolean created, int warnings) throws IOException {
        write(SHOP.formatted(condition));
        Addition result = combination("shop").create(Map.of("cache", value));

        assertThat(result.design().topology().named(Primitive.class, "cache").isPresent()).isEqualTo(created);
        assertThat(result.warnings()).hasSize(warnings);
    }

    @Test
    void theLineThatExceedsTheLimitIsNamed() throws IOException {
        write(SHOP.formatted("if: $(cache)") + "      - {primitive: a1..a1000, agent: \"systemd:a\"}\n".repeat(2)
                + "      - {primitive: c1..c1000, agent: \"systemd:c\"}\n".repeat(2));

        assertThatThrownBy(() -> combination("shop").create(Map.of())).hasMessageMatching(".*shop.yaml:11:.* limit of 3000 resources.*");
    }

    @Test
    void newAndAddPrintTheWarningWithItsLine(@TempDir Path output) throws IOException {
        String blueprint = write(SHOP.formatted("if: $(size) = lagre"));
        String design = output.resolve("design.yaml").toString();

        for (Answer answer : List.of(Answer.to("new", "--template", blueprint, "-o", design),
                Answer.to("add", design, blueprint, "--yes"))) {
            assertThat(answer.code()).isZero();
            assertThat(answer.err()).contains("shop.yaml:8:", "lagre");
        }
    }

    @Test
    void anOlderCopyOfABundledPartStillWorks() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"),
                Files.readString(Path.of("src/main/resources/blueprints/cluster.yaml")).replaceFirst("  failure-kinds:.*\n", ""));
        Addition result = combination("postgresql-paf").create(Map.of());

        assertThat(result.design().goals()).isNotEmpty();
        assertThat(result.warnings()).singleElement().asString().contains("cluster.yaml", "failure-kinds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster: {resources: [%s{primitive: r$(a)-$(b), agent: 'systemd:web'}}}]}",
            "topology: {hosts: [%s{name: h$(a)-$(b)}}}]}"})
    void tenThousandObjectsAreRefused(String design) throws IOException {
        write("blueprint: workload\nvalues: {all: %s}\ndesign:\n  %s\n".formatted(IntStream.range(0, 100).boxed().toList(),
                design.formatted("{for: a in $(all), do: {for: b in $(all), do: ")));

        assertThatThrownBy(() -> combination("shop").create(Map.of())).isInstanceOf(BlueprintException.class)
                .hasMessageContainingAll("shop.yaml", "limit");
    }
}
