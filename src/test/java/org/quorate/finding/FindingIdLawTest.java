package org.quorate.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RandomShop;
import org.quorate.designfile.DesignText;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks that different findings of one check have different ids.
class FindingIdLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static List<List<String>> collisions(Design design) {
        return CHECKER.check(design).findings().stream().collect(Collectors.groupingBy(Finding::id,
                Collectors.mapping(finding -> finding.rule() + " " + finding.message(), Collectors.toSet())))
                .values().stream().filter(same -> same.size() > 1).map(List::copyOf).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples", "src/test/resources/cases", "src/test/resources/cib-examples"})
    void inFiles(Path folder) throws IOException {
        List<Design> designs = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(xml|yaml|conf)")).sorted().toList()) {
                String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                try {
                    designs.add(DesignText.looksLikeDesign(text) ? DesignText.parse(file.toString(), text).design()
                            : Importer.read(List.of(new NamedText(file.toString(), text)), false).design());
                } catch (UnusableFileException _) {
                    // some cases test a refusal
                }
            }
        }
        assertThat(designs).isNotEmpty().flatMap(FindingIdLawTest::collisions).isEmpty();
    }

    @Property(tries = 30, seed = "30", shrinking = ShrinkingMode.OFF)
    void inRandomDesigns(@ForAll long seed) {
        assertThat(collisions(RandomShop.of(seed))).isEmpty();
    }
}
