package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.CorpusDesigns;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;

/// Tries every fix, suggestion and adding action on random and imported designs.
class NeverWeakerLawTest {

    private static final int WAYS = TargetNaming.ALL.size();

    @Test
    void randomDesignsUseEveryTargetParameterOfTheCatalogue() throws IOException {
        String catalogue = Files.readString(Path.of("src/main/resources/agents/catalogue.txt"));
        List<String> inCatalogue =
                Pattern.compile("[:;] targets (\\w+)").matcher(catalogue).results().map(found -> found.group(1)).toList();
        assertThat(inCatalogue).isNotEmpty();
        assertThat(TargetNaming.ALL.stream().flatMap(naming -> naming.parameters().stream()).map(parameter -> parameter.split("=")[0]))
                .containsAll(inCatalogue);
    }

    @Test
    void nothingWeakensRandomDesigns() {
        assertNeverWeaker(random(0, 2 * WAYS));
    }

    @Test
    void nothingWeakensImportedDesigns() throws IOException {
        assertNeverWeaker(imported());
    }

    @Test
    void nothingCausesAWarningOnSoundDesigns() throws IOException {
        ExemptWarnings exempt = new ExemptWarnings();

        assertNoNewWarning(Stream.concat(sound(0, WAYS), imported()), exempt);

        assertThat(exempt.unused()).as("exemptions that no design needs").isEmpty();
    }

    @Test
    @Tag("full")
    void bothHoldForMoreDesigns() {
        assertNeverWeaker(random(2 * WAYS, (2 + ProofSize.CURRENT.of(28)) * WAYS));
        assertNoNewWarning(sound(WAYS, (1 + ProofSize.CURRENT.of(9)) * WAYS), new ExemptWarnings());
    }

    @Test
    @Tag("corpus")
    void addingALevelKeepsTheLevelsInPacemakersTests() throws IOException {
        CorpusDesigns.corpus().filter(each -> each.getValue().topology().all(FencingLevel.class).findAny().isPresent()).forEach(each -> {
            Design design = each.getValue();
            List<OfferedChange> changes = OfferedChange.addedLevels(design, Facts.of(design.topology()));
            assertThat(new FencingLaws(design).weakenedBy(changes)).as(each.getKey()).isEmpty();
            List<FencingLevel> before = design.topology().all(FencingLevel.class).toList();
            for (OfferedChange change : changes) {
                List<FencingLevel> after = change.edit().apply(design).topology().all(FencingLevel.class).toList();
                if (change.source().equals("level " + FencingMethod.KDUMP)) {
                    // kdump comes first, so the indexes behind it rise, and pcs names a level after its index.
                    assertThat(after).as(each.getKey()).usingRecursiveFieldByFieldElementComparatorIgnoringFields("index", "name")
                            .containsAll(before);
                } else {
                    assertThat(after).as(each.getKey()).containsAll(before);
                }
            }
        });
    }

    private static Stream<Map.Entry<String, Design>> sound(int from, int to) {
        return IntStream.range(from, to).mapToObj(seed -> Map.entry("sound " + seed, RandomFencing.sound(seed)));
    }

    private static Stream<Map.Entry<String, Design>> random(int from, int to) {
        return Stream.concat(sound(from, to),
                IntStream.range(from, to).mapToObj(seed -> Map.entry("faulty " + seed, RandomFencing.faulty(seed))));
    }

    private static Stream<Map.Entry<String, Design>> imported() throws IOException {
        List<Map.Entry<String, Design>> designs = new ArrayList<>();
        for (String folder : List.of("src/test/resources/cib-examples", "src/test/resources/fencing", "samples/review-me")) {
            CorpusDesigns.cibs(Path.of(folder)).forEach(designs::add);
        }
        CorpusDesigns.samples().filter(each -> each.getKey().matches(".*(two-node|three-node).*")).forEach(designs::add);
        return designs.stream();
    }

    private static void assertNeverWeaker(Stream<Map.Entry<String, Design>> designs) {
        assertNone(designs, design -> new FencingLaws(design).weakenedBy(OfferedChange.all(design)));
    }

    private static void assertNoNewWarning(Stream<Map.Entry<String, Design>> designs, ExemptWarnings exempt) {
        assertNone(designs.filter(each -> isSound(each.getValue())),
                design -> new FencingLaws(design).newWarnings(OfferedChange.all(design), exempt::covers));
    }

    private static boolean isSound(Design design) {
        return FencingLaws.warnings(design)
                .noneMatch(finding -> finding.severity() == Severity.ERROR && !finding.rule().startsWith("DOM-"));
    }

    private static void assertNone(Stream<Map.Entry<String, Design>> designs, Function<Design, List<String>> faults) {
        List<Map.Entry<String, Design>> all = designs.toList();
        assertThat(all).hasSizeGreaterThan(10);
        assertThat(all.stream().flatMap(each -> faults.apply(each.getValue()).stream().map(fault -> "\n" + each.getKey() + ": " + fault))
                .collect(Collectors.joining())).isEmpty();
    }
}
