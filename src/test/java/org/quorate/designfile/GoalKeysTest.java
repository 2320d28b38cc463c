package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.GoalCases;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Names;
import org.quorate.model.ServiceGoal;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Reinstatement;

/// Checks that goals and accepted risks are saved, migrated and kept by edits.
class GoalKeysTest {

    private static final String TEXT = GoalCases.text("san-one-switch", "{services: [shop], survive: [network], within: 120}") + """
            settings:
              waivers:
                - {rule: GOAL-01, object: shop, failure: sw-san, reason: r}
                - {rule: GOAL-01, object: shop, failure: "host:n1/port3", reason: r}
                - {rule: GOAL-01, object: shop, failure: "crash:app", reason: r}
                - {rule: GOAL-01, object: shop, failure: "host:n2,host:n1", reason: r}
            """;
    private final Design design = GoalCases.parsed(TEXT);

    private ElementId id(String name) {
        return Names.of(design.topology().elements()).find(name).getFirst().id();
    }

    private Design without(String... names) {
        return Edit.remove("", Stream.of(names).map(this::id).toList()).apply(design);
    }

    private static List<String> failures(Design edited) {
        return edited.settings().waivers().stream().flatMap(waiver -> waiver.failure().stream()).toList();
    }

    @Test
    void aFileOfFormat3TakesAGoalOrAnAcceptedFailure(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.copy(Path.of("src/test/resources/releases/85b3ee16/format-3-keys.yaml"), folder.resolve("web.yaml"));
        Design old = DesignFile.read(file).design();
        for (Design changed : List.of(old.withGoals(design.goals()), old.withSettings(design.settings()))) {
            DesignFile.write(file, changed, DesignFile.read(file).comments());
            assertThat(DesignFile.read(file)).matches(saved -> saved.version() == 9 && saved.design().equals(changed));
        }
    }

    @Test
    void aFileOfFormat4TakesTheGoalsForRestarts(@TempDir Path folder) throws IOException, UnusableFileException {
        Path released = Path.of("src/test/resources/releases/ee6a7b90/format-4-keys.yaml");
        Path file = Files.copy(released, folder.resolve("web.yaml"));
        Design old = DesignFile.read(file).design();
        assertThat(old.goals()).isNotEmpty().allMatch(ServiceGoal::loseData);
        Design changed =
                old.withGoals(List.of(new ServiceGoal(List.of(), FailureKind.RESTARTS, Optional.empty(), Optional.empty(), false, false)));

        DesignFile.write(file, changed, DesignFile.read(file).comments());

        assertThat(DesignFile.read(file)).matches(saved -> saved.version() == 9 && saved.design().equals(changed));
        assertThat(folder.resolve("web.yaml.v4.bak")).hasSameTextualContentAs(released);
    }

    @Test
    void renamingUpdatesGoalsAndFailures() {
        Design renamed = Edit.rename(id("shop"), "store").then(Edit.rename(id("app"), "web")).then(Edit.rename(id("host:n1"), "h1"))
                .then(Edit.rename(id("sw-san"), "fabric")).apply(design);
        assertThat(renamed.goals().getFirst().services()).containsExactly("store");
        assertThat(failures(renamed)).containsExactly("fabric", "h1/port3", "crash:web", "host:n2,h1");
        assertThat(failures(Edit.rename(id("node:n1"), "alpha").apply(design))).contains("n1/port3");
    }

    @Test
    void aRiskStaysAcceptedAfterTheRenameCommand(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("shop.yaml"), TEXT).toString();
        List<String> accepted = CheckAnswer.to(file).rules("accepted");
        assertThat(Answer.to("rename", file, "shop", "store").code()).isZero();
        assertThat(CheckAnswer.to(file).rules("accepted")).isNotEmpty().isEqualTo(accepted);
    }

    @Test
    void aGoalIsDeletedWithItsLastService() {
        assertThat(without("app", "data").goals()).isEmpty();
        assertThat(failures(without("app", "data"))).isEmpty();
        assertThat(failures(without("host:n1"))).containsExactly("sw-san", "crash:app");
    }

    @Test
    void theMembersOfADeletedGroupKeepItsGoal() {
        assertThat(without("shop").goals().getFirst().services()).containsExactly("data", "app");
    }

    @Test
    void pastingAfterACutRestoresBoth() {
        ServiceGoal later = new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.empty());
        Design cut = without("app", "data");
        assertThat(Reinstatement.of(design, cut, cut.withGoals(List.of(later))))
                .contains(design.withGoals(List.of(design.goals().getFirst(), later)));
        assertThat(Reinstatement.of(design, without("shop"), without("shop"))).contains(design);
    }

    @Test
    void anImportKeepsBoth(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("shop.yaml"), TEXT);
        Path cib = Files.writeString(folder.resolve("cib.xml"), Answer.to("export", file.toString(), "--format", "cib").out());
        assertThat(Answer.to("import", cib.toString(), "-o", file.toString()).code()).isZero();
        assertThat(DesignFile.read(file).design()).matches(each -> each.goals().equals(design.goals()))
                .matches(each -> each.settings().equals(design.settings()));
    }
}
