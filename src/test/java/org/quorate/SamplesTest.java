package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.blueprint.Distributions;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignSchema;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.TypicalTimes;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// The samples are kept by hand. Those that have the name of a template describe its defaults for Debian 12.
class SamplesTest {

    private static final String FOR_EDITORS = "# yaml-language-server: $schema=../src/main/resources" + DesignSchema.RESOURCE;
    private static final List<String> WITHOUT_TEMPLATE = List.of("three-nodes-by-hand.yaml", "three-roles-of-a-vm.yaml");

    static List<Template> templates() {
        return Templates.all();
    }

    private static Path file(Template template) {
        return Path.of("samples", template.name() + ".yaml");
    }

    /// A template cannot know how long a user's database needs to start. The two-node sample states a time, as its owner would.
    private static Design withDatabaseTime(Design design) {
        TypicalTimes times = new TypicalTimes(Optional.of(15), Optional.empty(), Optional.empty());
        List<Primitive> timed = design.topology().all(Primitive.class).filter(resource -> resource.name().equals("db1"))
                .map(database -> database.withTimes(times)).toList();
        return design.withTopology(design.topology().withElements(design.topology().elements().with(timed)));
    }

    @ParameterizedTest
    @MethodSource("templates")
    void aSampleMeansWhatItsTemplateMakes(Template template) throws IOException, UnusableFileException {
        Design made = withDatabaseTime(template.create(Map.of(), Distributions.defaults("debian-12")));

        assertThat(expanded(DesignFile.read(file(template)).design())).isEqualTo(expanded(made));
    }

    /// Writes out every object, in the order of the CIB.
    private static String expanded(Design design) {
        return DesignText.print(design, Comments.NONE);
    }

    @ParameterizedTest
    @MethodSource("org.quorate.template.ShippedGoalsTest#samples")
    void aSampleIsShortAndNamesItsSchema(Path sample) throws IOException {
        assertThat(Files.readAllLines(sample)).hasSizeLessThan(275).startsWith(FOR_EDITORS);
    }

    @ParameterizedTest
    @MethodSource("templates")
    void aSampleIsFreeOfErrorsAndWarnings(Template template) throws IOException, UnusableFileException {
        DesignText.Parsed sample = DesignFile.read(file(template));

        assertThat(sample.warnings()).isEmpty();
        assertThat(new Checker(RuleCatalogue.standard()).check(sample.design()).findings())
                .filteredOn(finding -> finding.severity() != Severity.INFO).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("WITHOUT_TEMPLATE")
    void theShortOneIsFreeOfFindingsAndInTheProgramsOwnForm(String name) throws IOException, UnusableFileException {
        DesignText.Parsed sample = DesignFile.read(Path.of("samples", name));
        assertThat(new Checker(RuleCatalogue.standard()).check(sample.design()).findings()).isEmpty();
        assertThat(DesignText.format(sample)).isEqualTo(sample.comments().text());
    }

    @ParameterizedTest
    @MethodSource("org.quorate.template.ShippedGoalsTest#samples")
    void aSampleStatesWhenTheWatchdogOfARemoteNodeFails(Path sample) throws IOException, UnusableFileException {
        boolean reliesOnWatchdog = !RemoteWatchdogs.of(Facts.of(DesignFile.read(sample).design().topology())).isEmpty();

        assertThat(Files.readString(sample).replaceAll("\\s+", " ").contains("is only unreachable")).isEqualTo(reliesOnWatchdog);
    }

    @ParameterizedTest
    @MethodSource("org.quorate.template.ShippedGoalsTest#samples")
    void aSampleStatesItsDistributionAndSkipsNoRule(Path sample) throws IOException, UnusableFileException {
        Design design = DesignFile.read(sample).design();

        assertThat(design.topology().all(ClusterNode.class)).allMatch(node -> node.platform().isPresent());
        Checker checker = new Checker(RuleCatalogue.standard());
        Facts facts = Facts.of(design.topology());
        assertThat(DesignCheck.of(checker, design, facts).assess(GoalScope.REQUIRED).result().unjudged()).isEmpty();
    }

    @Test
    void theTenPlantedMistakesAreFound() throws IOException, UnusableFileException {
        Path folder = Path.of("samples", "review-me");
        Design design = Importer.read(List.of(text(folder.resolve("cib.xml")), text(folder.resolve("corosync.conf"))), false).design();

        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).extracting(Finding::rule).contains(
                "QUO-19", "QUO-22", "NET-04", "NET-08", "FEN-09", "FEN-11", "FEN-21", "REM-01", "REM-06", "REM-19");
    }

    private static NamedText text(Path file) throws IOException {
        return new NamedText(file.toString(), Files.readString(file));
    }

    @Test
    void nothingElseLiesAmongThem() throws IOException {
        try (var files = Files.list(Path.of("samples"))) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> !List.of("review-me", "hosts.csv").contains(name) && !WITHOUT_TEMPLATE.contains(name)))
                    .containsExactlyInAnyOrderElementsOf(Templates.all().stream().map(template -> template.name() + ".yaml").toList());
        }
    }
}
