package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.lab.compare.Agreement;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.StepComparison;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Checks the verdicts of the small samples on real Pacemaker. The lab's operations take fixed times, which the goals must allow for.
@Tag("full")
class LabGoalsTest {

    @TempDir
    Path folder;

    static List<String> samples() {
        List<String> all = List.of("two-node-qdevice", "stretched-two-site", "three-node-remotes-guests", "three-nodes-by-hand");
        return ProofSize.CURRENT.sample(all);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theVerdictHoldsForTheSlowestRequiredFailure(String sample) throws IOException {
        LabUser user = new LabUser(folder);
        Programs.Result result = Programs.run(user.java(SlowestFailure.class.getName(), user.copy("samples/" + sample + ".yaml")));
        System.out.println(sample + ": " + result.output());
        assertThat(result.code()).as(result.output()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"two-node-qdevice, move:shop1@node1, move:shop1@node2", "postgresql-paf, move:pgsqld@pg1, move:pgsqld@pg2"})
    void aMoveEndsAsPredicted(String template, String first, String second) throws IOException {
        LabUser user = new LabUser(folder);
        user.output("new", "--template", template, "--set", "distribution=debian-12", "-o", "design.yaml");
        System.out.println(user.output("lab", "test", "--quiet", "design.yaml", "--do", first, "--then", second));
    }

    /// The part that runs as an ordinary user.
    public static final class SlowestFailure {

        private SlowestFailure() {
        }

        public static void main(String[] arguments) throws Exception {
            Design design = DesignFile.read(Path.of(arguments[0])).design();
            Facts facts = Facts.of(design.topology());
            GoalMatrix matrix = GoalSearch.of(facts).required(design, LocalDate.MAX);
            List<GoalCell> survived = matrix.required().stream()
                    .filter(cell -> cell.misses().isEmpty() && cell.trials().stream().noneMatch(each -> each.effect().isDown())).toList();
            GoalCell slowest = survived.stream().filter(cell -> cell.worst().isPresent() && limit(cell, design).isPresent())
                    .max(Comparator.comparing(cell -> cell.worst().orElseThrow(), GoalTrial.BY_IMPACT)).orElseThrow();
            GoalTrial trial = slowest.worst().orElseThrow();
            System.out.printf("%s, %s in the matrix%n", String.join(" ", trial.replay()), slowest.value());

            StepComparison step = run(LabPlan.of(design), trial);

            assertThat(rows(step, facts, facts.resources().find(trial.service()).orElseThrow())).as("the failure hits the service")
                    .anyMatch(row -> row.observed().downtime().isPresent());
            survived.stream().filter(cell -> cell.kind() == slowest.kind())
                    .forEach(cell -> rows(step, facts, cell.service().resource()).forEach(row -> assertServes(row, limit(cell, design))));
        }

        private static Optional<Integer> limit(GoalCell cell, Design design) {
            return cell.requirement().flatMap(Requirement::within).or(design.topology().intentions()::failOver);
        }

        private static StepComparison run(LabPlan plan, GoalTrial trial) throws Exception {
            WhatIf whatIf = WhatIf.of(plan.facts());
            try (Lab lab = Lab.start(plan, LabPlan.Size.LIMIT, _ -> {})) {
                LabComparison comparison = LabComparison.of(plan, lab);
                StepComparison step = comparison.start();
                // Among nodes of equal score, Pacemaker may have chosen another one than the trial starts from.
                List<Event> moves = step.resources().stream()
                        .filter(row -> row.agreement() != Agreement.SAME && row.predicted().nodes().size() == 1)
                        .<Event>map(row -> new Event.Move(row.resource(), row.predicted().nodes().getFirst())).toList();
                List<List<Event>> steps = new ArrayList<>(moves.isEmpty() ? List.of() : List.of(moves));
                steps.addAll(whatIf.words().instants(trial.steps()));
                for (List<Event> events : steps) {
                    lab.apply(events);
                    step = comparison.next(events, lab.awaitStable(_ -> {}));
                }
                return step;
            }
        }

        private static List<StepComparison.ResourceRow> rows(StepComparison step, Facts facts, Resource service) {
            List<String> members = facts.resources().primitives(service).map(Primitive::name).toList();
            return step.resources().stream().filter(row -> members.contains(row.resource())).toList();
        }

        private static void assertServes(StepComparison.ResourceRow row, Optional<Integer> limit) {
            long seconds = Downtime.toSeconds(row.observed().downtime().orElse(0L));
            System.out.printf("  %s was down for %d s%n", row.resource(), seconds);
            assertThat(row.observed().nodes()).as(row.resource()).hasSize(1);
            assertThat(row.observed().unavailable()).as(row.resource()).isEmpty();
            limit.ifPresent(most -> assertThat(seconds).as(row.resource()).isLessThanOrEqualTo(most));
        }
    }
}
