package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.designfile.DesignFile;
import org.quorate.export.DeploymentStages;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;
import org.quorate.model.RiskTasks;

/// What applied advice leaves to do stays visible, and blocks nothing.
class OpenTasksTest {

    private static final Path ONE_ARRAY = Path.of("src/test/resources/cases/advice/shop-one-array.yaml");

    private static String firstPage(Path design) {
        String report = Answer.to("export", design.toString(), "--format", "report").out();
        return report.substring(report.indexOf("<section class=\"first\""), report.indexOf("<figure")).replaceAll("<[^>]*>", " ");
    }

    private static String unwrapped(String text) {
        return text.replaceAll("\n#", " ").replaceAll("\\s+", " ");
    }

    @Test
    void purchasesAndManualWorkAreShownUntilTheyAreRemoved(@TempDir Path folder) throws Exception {
        Path file = Files.copy(ONE_ARRAY, folder.resolve("shop.yaml"));
        Answer.typing("1\n", "fix", file.toString(), "GOAL-01", "--ask");
        List<String> tasks = DesignFile.read(file).design().info().outside();

        assertThat(tasks.getFirst()).startsWith("Buy 1 storage array");
        assertThat(tasks.get(2)).contains("Mirror the volume vm-disks of san-1 to ");
        assertThat(tasks).anyMatch(task -> task.contains("must be synchronous"));
        Answer open = Answer.to("check", file.toString(), "--fail-on", "info");
        assertThat(unwrapped(open.out())).contains(tasks);
        assertThat(unwrapped(firstPage(file))).contains(tasks);
        assertThat(unwrapped(Answer.to("export", file.toString(), "--format", "pcs").out())).contains(tasks);

        Files.writeString(file, Files.readString(file).replaceFirst("  outside:\n(    - .*\n)+", "  title: Shop\n"));
        Answer done = Answer.to("check", file.toString(), "--fail-on", "info");
        assertThat(done.out()).doesNotContain("To do", "Buy");
        assertThat(done.code()).isEqualTo(open.code());
        assertThat(done.out().lines().findFirst()).isEqualTo(open.out().lines().findFirst());
    }

    @Test
    void theErrorsOfAClosingStepCanBeAcceptedInsteadOfBought(@TempDir Path folder) throws Exception {
        Path file = Files.copy(Path.of("src/test/resources/cases/drafts/one-remote-node.yaml"), folder.resolve("shop.yaml"));

        Answer asked = Answer.typing("1\n1\n1\na\nOne switch is enough\n", "fix", file.toString(), "GOAL-01", "--ask");

        assertThat(asked.err()).containsSubsequence("GOAL-01 If", "QUO-22 no-quorum-policy", "FEN-26 All");
        assertThat(DesignFile.read(file).design().info().outside()).noneMatch(task -> task.contains("switch"));
        assertThat(Answer.to("check", file.toString()).code()).isZero();
    }

    @Test
    void aTaskIsSavedOnceAndCreatesNoStage() throws Exception {
        Design design = DesignFile.read(ONE_ARRAY).design();
        Advice advice = Advise.first(design);
        Design once = advice.edit().apply(design);

        assertThat(once.info().tasks()).isNotEmpty().allMatch(task -> task.when() == OutsideTask.When.BEFORE);
        assertThat(DeploymentStages.instruction(once.info())).isEmpty();
        assertThat(RiskTasks.risks(once.info())).isEmpty();
        assertThat(advice.edit().apply(design.withInfo(once.info())).info()).isEqualTo(once.info());
        assertThat(Advise.goals(design).edit().orElseThrow().apply(design).info()).isEqualTo(once.info());
    }

    @Test
    void theTasksDescribeTheStepsThatWereApplied(@TempDir Path folder) throws Exception {
        Path draft = Path.of("src/test/resources/cases/advice/switch-before-feed.yaml");
        Path whole = Files.copy(draft, folder.resolve("whole.yaml"));
        Path part = Files.copy(draft, folder.resolve("part.yaml"));

        assertThat(Answer.typing("1\n1\n", "fix", whole.toString(), "GOAL-01", "--ask").err()).doesNotContain("powered by mains");
        assertThat(String.join(" ", DesignFile.read(whole).design().info().outside())).containsOnlyOnce("Buy ")
                .contains("aruba2 in schrank, powered by feed-b").doesNotContain("power cord");

        assertThat(Answer.typing("1\n", "fix", part.toString(), "GOAL-01", "--ask").err()).containsSubsequence("only a part of the plan",
                "powered by mains");
        assertThat(String.join(" ", DesignFile.read(part).design().info().outside())).contains("powered by mains").doesNotContain("feed");
    }

    @Test
    void anAppliedUnsafeStepIsARiskOnPageOne(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("racks.yaml"), GoalCases.inCloud(Path.of(
                "src/test/resources/cases/verdicts/pair-rack.yaml")));
        assertThat(Answer.typing("1\n", "fix", file.toString(), "DOM-02", "--ask").err()).contains("(unsafe)");

        assertThat(unwrapped(firstPage(file))).containsSubsequence("Next steps", "Risk: ", "This unsafe change was applied");
    }
}
