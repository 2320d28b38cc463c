package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.advice.cure.Note;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.cli.output.AdviceText;
import org.quorate.cli.output.Display;
import org.quorate.cli.output.TextOutput;
import org.quorate.compose.fencing.SbdDiskFencing;
import org.quorate.model.Design;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Remedy;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// The text and the tasks of a plan describe its finished design. The steps are given, so that they do not depend on the search.
@Tag("wording")
class FinalEditTest {

    private static final String DRAFT = """
            quorate: 6
            goals: [{survive: [power]}]
            topology:
              feeds: [{name: mains}]
              pdus: [{name: strip, feed: mains}]
              switches: [{name: core, supplies: [{source: strip, outlet: 9}]}]
              hosts: [{name: n1..n5, supplies: [{source: strip, outlet: "{n}"}]}]
            cluster:
              name: shop
              nodes: [{node: n1..n5}]
              resources: [{primitive: web, agent: "systemd:nginx"}]
            """;
    private static final String SECOND_SWITCH = DRAFT.replace("switches: [", "switches: [{name: spare, supplies: [{source: strip}]}, ");

    private final CheckedDesign start = DesignCheck.of(Advise.CHECKER, GoalCases.parsed(DRAFT));
    private final Symptom symptom = new GoalSymptom(start.goals().misses().getFirst());
    private final Weakness weakness = new Weakness("mains fails.", symptom.explain(start.facts()).cause(), List.of(symptom));
    private final List<Advice> steps = new ArrayList<>();

    private Design step(Design result, Assumed... assumed) {
        return step(result, List.of(), assumed);
    }

    private Design step(Design result, List<Price> drawbacks, Assumed... assumed) {
        CheckedDesign before = steps.isEmpty() ? start : steps.getLast().after();
        steps.add(new Advice(weakness, List.of(), Edit.of("Change", _ -> result).assuming(List.of(assumed)), Optional.empty(),
                new Promise(List.of("It works."), List.of(), List.of(), List.of(), true, Optional.empty()),
                new AdvicePrice(List.of(), List.of(), List.of(new Note("Do the work of step %d.".formatted(steps.size() + 1), List.of())),
                        drawbacks,
                        Optional.empty()),
                before, before.after(result)));
        return result;
    }

    private List<List<String>> changes() {
        return new Plan(steps, true).steps().stream()
                .map(step -> step.lines().stream().filter(line -> line.role() == Proposal.Role.CHANGE).map(Proposal.Line::text).toList())
                .toList();
    }

    private List<String> tasks() {
        return new Plan(steps, true).edit().orElseThrow().apply(start.design()).info().outside();
    }

    private static Design withSecondFeed(String design) {
        return GoalCases.parsed(design.replace("feeds: [", "feeds: [{name: ups}, ").replace("pdus: [", "pdus: [{name: bar, feed: ups}, ")
                .replace("outlet: \"{n}\"}", "outlet: \"{n}\"}, {source: bar, outlet: \"{n}\"}"));
    }

    @Test
    void aNewSwitchIsPluggedInOnceAndEveryOutletIsNamed() {
        step(GoalCases.parsed(SECOND_SWITCH), new Assumed(Assumed.OUTLET, "8 of strip for spare"));
        step(withSecondFeed(SECOND_SWITCH.replace("{source: strip}", "{source: bar, outlet: 20}")));

        assertThat(changes()).containsExactly(List.of("Add the power feed ups.", "Add the PDU bar, powered by ups.",
                "Add the switch spare, powered by bar."),
                List.of("Connect a second power supply of n1 to n5 to bar. Use the outlets that the design specifies."));
        assertThat(String.join(" ", tasks())).containsOnlyOnce("Buy ").contains("Assumed outlets of bar: ", "20 for spare",
                "1 to 5 for n1 to n5").doesNotContain("strip", "cluster stop");
    }

    @Test
    void onlyAnExistingSwitchNeedsAMaintenanceWindow() {
        step(GoalCases.parsed(SECOND_SWITCH));
        step(withSecondFeed(SECOND_SWITCH.replace("{source: strip}", "{source: bar}").replace("strip, outlet: 9", "bar, outlet: 9")));

        assertThat(tasks()).filteredOn(task -> task.contains("cluster stop")).singleElement().asString()
                .startsWith("Move the power cord of core to outlet 9 of bar. Unless the cluster survives a failure of core");
    }

    @Test
    void disklessSbdThatDisksReplaceIsNotMentioned() {
        Design diskless = step(new FencingBuilder(start.design()).addWatchdog(start.facts().nodes().all()).build(),
                new Assumed(Assumed.SBD_DISK, "/dev/replaced"));
        assertThat(changes().getFirst()).anyMatch(text -> text.contains("diskless SBD"));
        step(SbdDiskFencing.added(diskless, List.of("/dev/sdb"), List.of("n1", "n2", "n3", "n4", "n5")));

        assertThat(changes()).singleElement().asString().contains("through the SBD disk").doesNotContain("watchdog");
        assertThat(String.join(" ", tasks())).containsOnlyOnce("Install sbd on n1 to n5.").doesNotContain("/dev/replaced");
        assertThat(tasks().getFirst()).as("most servers have a watchdog").isEqualTo("Buy 1 SBD LUN.");
    }

    @Test
    void aNewNodeIsNamedAmongThoseThatTheSbdDiskFences() {
        Design larger = step(GoalCases.parsed(DRAFT.replace("name: n1..n5", "name: n1..n6").replace("resources: [",
                "resources: [{primitive: n6, agent: \"ocf:pacemaker:remote\"}, ")));
        step(SbdDiskFencing.added(larger, List.of("/dev/sdb"), List.of("n1", "n2", "n3", "n4", "n5", "n6")));

        assertThat(changes().getLast()).anyMatch(text -> text.startsWith("Fence all nodes through the SBD disk"));
    }

    @Test
    void anUnsafeStepLosesItsWarningOnlyIfALaterOneReplacesIt() {
        Design larger = step(GoalCases.parsed(DRAFT.replace("name: n1..n5", "name: n1..n6").replace("resources: [",
                "resources: [{primitive: n6, agent: \"ocf:pacemaker:remote\"}, ")));
        Design diskless = new FencingBuilder(larger).addWatchdog(Facts.of(larger.topology()).nodes().all()).build();
        step(diskless, List.of(new Price(Price.Kind.REMOTE_WATCHDOG, "n6 can keep running.", Optional.empty(), Optional.empty())));
        Design tidied = step(diskless.withTopology(diskless.topology().withCluster(diskless.topology().cluster().withName("store"))));
        assertThat(new Plan(steps, true).isUnsafe()).isTrue();
        assertThat(tasks()).anyMatch(task -> task.startsWith("Risk: n6 can keep running."));

        step(SbdDiskFencing.added(tidied, List.of("/dev/sdb"), List.of("n1", "n2", "n3", "n4", "n5", "n6")));

        assertThat(new Plan(steps, true).isUnsafe()).isFalse();
        assertThat(tasks()).noneMatch(task -> task.startsWith("Risk:"));
        assertThat(changes().toString()).doesNotContain("unsafe");
    }

    @Test
    void stoppingBeforeTheStepThatRemovesADangerGivesAWarning() {
        Design withSwitch = GoalCases.parsed(SECOND_SWITCH);
        Design unfenced = Remedy.setProperty("stonith-enabled", "false").apply(withSwitch);
        step(unfenced, List.of(new Price(Price.Kind.WORSE_FAILURE, "web can run twice.", Optional.empty(), Optional.empty())));
        assertThat(tasks()).anyMatch(task -> task.startsWith("Risk:"));

        step(Remedy.setProperty("cluster-delay", "61s").apply(withSwitch));

        assertThat(tasks()).noneMatch(task -> task.startsWith("Risk:"));
        assertThat(new Plan(steps, true).remarks())
                .anyMatch(line -> line.startsWith("Unsafe without the later steps: ") && line.endsWith("resources can run twice."));
        assertThat(afterStoppingBeforeTheLastStep()).containsSubsequence("only a part of the plan", "Unsafe: web can run twice.");
    }

    private String afterStoppingBeforeTheLastStep() {
        List<PlanStep> shown = new Plan(steps, true).steps();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        new AdviceText(new TextOutput(new PrintStream(printed, true, StandardCharsets.UTF_8), Display.PLAIN))
                .printDifference(new Plan(steps.subList(0, steps.size() - 1), true), shown.subList(0, shown.size() - 1));
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aStepThatIsUndoneLeavesNoWork() {
        step(GoalCases.parsed(SECOND_SWITCH));
        step(withSecondFeed(DRAFT));

        assertThat(changes()).singleElement().asString().doesNotContain("spare");
        assertThat(tasks()).contains("Do the work of step 2.").doesNotContain("Do the work of step 1.");
    }
}
