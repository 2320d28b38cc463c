package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.advice.cure.Note;
import org.quorate.cli.GoalCases;
import org.quorate.diff.Comparison;
import org.quorate.diff.ScriptedChange;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChanges;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.pcs.ManualStep;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.OutsideTask;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Advice shows the manual steps that `diff` prints after it was applied, and these name all hardware that it changes. It saves them as
/// tasks, apart from a stop of the cluster.
class AdviceStepsLawTest {

    private static final Path DRAFTS = Path.of("src/test/resources/cases/drafts");

    @Test
    void holdsForSomeDrafts() throws IOException {
        for (String name : List.of("all-on-one-switch", "one-feed", "remote-racks-need-sbd-disk", "guests-on-one-local-disk")) {
            assertLaw(name, GoalCases.parsed(Files.readString(DRAFTS.resolve(name + ".yaml"))));
        }
        String sample = Files.readString(Path.of("samples/three-nodes-by-hand.yaml"));
        assertLaw("sample", GoalCases.parsed(sample.replace("power, rack]", "power, rack, storage]")));
    }

    @Test
    @Tag("full")
    void holdsForAllDrafts() throws IOException, UnusableFileException {
        try (Stream<Path> files = Files.list(DRAFTS)) {
            for (Path file : files.sorted().toList()) {
                assertLaw(file.toString(), GoalCases.parsed(Files.readString(file)));
            }
        }
        for (int seed = 0; seed < ProofSize.CURRENT.of(20); seed++) {
            assertLaw("seed " + seed, FirstDraft.of(seed).design());
        }
    }

    private static void assertLaw(String name, Design design) {
        Plan plan = Advise.goals(design);
        Design cured = plan.advice().isEmpty() ? design : plan.advice().getLast().after().design();
        Design applied = plan.withOpenWork(cured);
        List<String> printed = compare(design, cured).script().leftOut().stream().map(step -> step.message().split(": ", 2)[1]).toList();
        List<ManualStep> steps = new ScriptedChange(design, cured, List.of(), Optional.empty(), UnaryOperator.identity()).steps().manual();
        List<String> ofStops = steps.stream().filter(ManualStep::isOfStop).map(ManualStep::text).toList();

        assertThat(compare(design, applied).manualSteps()).as(name).filteredOn(printed::contains).isEqualTo(printed);
        assertThat(applied.info().listedTasks()).as(name).map(OutsideTask::text).filteredOn(printed::contains)
                .isEqualTo(printed.stream().filter(step -> !ofStops.contains(step)).toList());
        List<String> shown = new ArrayList<>();
        for (PlanStep step : plan.steps()) {
            List<String> notes = step.advice().stream().flatMap(each -> each.price().notes().stream()).map(Note::text).toList();
            List<String> own = step.lines().stream().filter(line -> !notes.contains(line.value()))
                    .filter(line -> line.role() == Proposal.Role.WORK || printed.contains(line.value().replace(FinalEdit.UNSAFE_MARK, "")))
                    .map(line -> line.value().replace(FinalEdit.UNSAFE_MARK, "")).toList();
            assertThat(own).as(name).isEqualTo(printed.stream().filter(own::contains).toList());
            shown.addAll(own);
        }
        assertThat(shown).as(name).containsExactlyInAnyOrderElementsOf(printed);
        assertOverviewKeepsHarms(name, plan, steps);
        assertThat(unexplained(design.topology(), applied.topology())).as("%s: hardware without a step", name).isEmpty();
    }

    private static void assertOverviewKeepsHarms(String name, Plan plan, List<ManualStep> steps) {
        String overview = String.join(" ", PlanOutline.of(plan, false).ofAdvice().stream().map(Proposal.Line::text).toList());
        for (ManualStep step : steps) {
            if (step.isOfStop()) {
                assertThat(overview).as(name).contains("stops the whole cluster");
            } else {
                step.caution().ifPresent(caution -> assertThat(overview).as(name).contains(caution));
            }
            step.procedure().ifPresent(procedure -> assertThat(overview).as(name).containsOnlyOnce(procedure.title() + "."));
        }
    }

    private static Comparison compare(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), Advise.CHECKER);
    }

    /// Returns the new objects, and those with new places, cords or ports, that no change is about.
    private static List<String> unexplained(Topology before, Topology after) {
        List<Element> explained = HardwareChanges.of(new HardwareMatch(before, after)).stream().map(HardwareChange::object).toList();
        Function<Element, List<?>> outline = element -> List.of(PlaceTree.place(element), Ports.of(element).size(),
                element instanceof Equipment equipment ? equipment.supplies() : List.of());
        return after.all(PhysicalElement.class).filter(now -> !before.find(now.id()).map(outline).equals(Optional.of(outline.apply(now))))
                .filter(now -> !explained.contains(now)).map(Element::name).toList();
    }
}
