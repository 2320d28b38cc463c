package org.quorate.simulate.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.advice.Advise;
import org.quorate.advice.Advisor;
import org.quorate.analysis.Facts;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.JsonAnswers;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Comparison;
import org.quorate.diff.KnownFacts;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.whatif.Predictions;

/// Compares the work of `check`, a plan, `diff` and Compare with the committed counts.
/// `-Dgolden.update=true` writes them anew.
class WorkCountsTest {

    private static final Path COUNTS = Path.of("src/test/resources/golden/work-counts.txt");
    private static final List<String> COLUMNS = List.of("predictions", "scheduler runs", "fencing plans");
    private static final String ROW = "%-48s %12s %15s %14s";
    private static final String UPDATE = "mvn -B test -Dtest=WorkCountsTest -Dgolden.update=true";

    /// A design is a file, or a command that prints one.
    private static final List<String> DESIGNS = List.of("samples/three-node-remotes-guests.yaml", "samples/scale-out-16-64-64.yaml",
            ".ci/large-design clone 100", ".ci/large-design clone 400", ".ci/unlike-remotes 20");

    /// Each is compared with a version that has another stickiness.
    private static final List<String> COMPARED = List.of("samples/three-node-remotes-guests.yaml", ".ci/large-design clone 100");

    private static final Map<String, CountedWork> MEASURED = new HashMap<>();

    @TempDir
    private Path folder;

    @Test
    void checkDoesTheRecordedWork() throws IOException, UnusableFileException {
        List<String> rows = new ArrayList<>(List.of(ROW.formatted("quorate check", COLUMNS.get(0), COLUMNS.get(1), COLUMNS.get(2))));
        for (String design : DESIGNS) {
            rows.add(row(design, workOf(design)));
        }
        rows.add(row("the plan for paths/san-one-switch.yaml", workOfPlan()));
        for (String design : COMPARED) {
            rows.add(row("diff " + design, workOfDiff(design)));
        }
        rows.add(row("Compare " + COMPARED.getFirst(), workOfCompare(COMPARED.getFirst())));
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(COUNTS, String.join("\n", rows) + "\n");
        }

        List<String> recorded = Files.readAllLines(COUNTS);
        assertThat(recorded).as("Update %s with: %s", COUNTS, UPDATE).hasSameSizeAs(rows);
        List<String> deviations = new ArrayList<>();
        for (int row = 1; row < rows.size(); row++) {
            deviations.addAll(deviations(recorded.get(row), rows.get(row)));
        }
        assertThat(deviations).as("If the change is intended, update %s with: %s", COUNTS, UPDATE).isEmpty();
    }

    @Test
    void alikeRacksShareTheirPredictions() {
        CountedWork few = workOf(".ci/large-design clone 100");
        CountedWork fourTimes = workOf(".ci/large-design clone 400");

        assertThat(fourTimes.predictions()).isLessThanOrEqualTo(few.predictions() * 12 / 10);
        assertThat(fourTimes.allocatedBytes()).isLessThanOrEqualTo(few.allocatedBytes() * 5);
    }

    @Test
    void aCountMayChangeByATenth() {
        assertThat(deviations("small  100  100  0", "small  110  90  0")).isEmpty();
        assertThat(deviations("small  100  100  0", "small  111  89  1")).containsExactly("small: the predictions rose from 100 to 111",
                "small: the scheduler runs fell from 100 to 89", "small: the fencing plans rose from 0 to 1");
    }

    /// A count that fell must be recorded too, or it could rise again unnoticed.
    private static List<String> deviations(String recordedRow, String measuredRow) {
        String[] recorded = recordedRow.split(" {2,}");
        String[] measured = measuredRow.split(" {2,}");
        List<String> deviations = new ArrayList<>();
        for (int column = 1; column <= COLUMNS.size(); column++) {
            long before = Long.parseLong(recorded[column]);
            long now = Long.parseLong(measured[column]);
            if (Math.abs(now - before) * 10 > before) {
                deviations.add("%s: the %s %s from %d to %d".formatted(measured[0], COLUMNS.get(column - 1), now > before ? "rose" : "fell",
                        before, now));
            }
        }
        return deviations;
    }

    /// Counts what the Goals view adds to the verdicts when it shows a plan.
    private static CountedWork workOfPlan() {
        Design design = WeakDesigns.requiring(WeakDesigns.read("san-one-switch"), FailureKind.NETWORK, FailureKind.STORAGE);
        Facts facts = Facts.of(design.topology());
        DesignCheck.of(Advise.CHECKER, design, facts).assess(GoalScope.REQUIRED);
        return CountedWork.of(() -> new Advisor(Advise.CHECKER, design, facts).forGoals().worded());
    }

    private static String row(String name, CountedWork work) {
        return ROW.formatted(name, work.predictions(), work.schedulerRuns(), work.fencingPlans());
    }

    private CountedWork workOfDiff(String design) throws IOException {
        String text = textOf(design);
        Path before = Files.writeString(folder.resolve("before.yaml"), text);
        Path after = Files.writeString(folder.resolve("after.yaml"), withOtherStickiness(text));
        return CountedWork.of(() -> assertThat(JsonAnswers.to("diff", before.toString(), after.toString()).path("changes")).hasSize(1));
    }

    /// Counts what Compare adds to the window's findings and verdicts, if the saved version is no longer among the recent ones.
    private CountedWork workOfCompare(String design) throws UnusableFileException {
        String text = textOf(design);
        Design saved = DesignText.parse("", text).design();
        Design edited = DesignText.parse("", withOtherStickiness(text)).design();
        Facts onScreen = Facts.of(edited.topology());
        Predictions.keepFor(onScreen, List.of());
        DesignCheck.of(Advise.CHECKER, edited, onScreen).assess(GoalScope.REQUIRED);
        return CountedWork.of(() -> {
            Comparison comparison = Comparison.of(saved, edited, Optional.empty(), Advise.CHECKER, new KnownFacts(List.of(onScreen)));
            comparison.reasons(() -> false);
            assertThat(comparison.summary()).isPresent();
        });
    }

    private static String withOtherStickiness(String text) {
        return text.replaceFirst("resource-stickiness: \\d+", "resource-stickiness: 300");
    }

    private CountedWork workOf(String design) {
        return MEASURED.computeIfAbsent(design, this::measure);
    }

    private CountedWork measure(String design) {
        String text = textOf(design);
        return CountedWork.of(() -> CheckAnswer.typing(text));
    }

    private String textOf(String design) {
        return design.endsWith(".yaml") ? read(Path.of(design)) : printedBy(design);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String printedBy(String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.set(0, Path.of(words.getFirst()).toAbsolutePath().toString());
        RealTool.Outcome outcome = RealTool.require("python3").run(folder, words);
        assertThat(outcome.exit()).as(outcome.error()).isZero();
        return outcome.output();
    }
}
