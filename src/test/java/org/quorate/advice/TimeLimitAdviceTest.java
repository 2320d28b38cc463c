package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.cli.GoalCases;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.safety.CheckedDesign;

/// Two rooms get their standard design, although one room takes four nodes with it, and each waits for SBD.
class TimeLimitAdviceTest {

    private static Plan planWithin(int seconds) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts/hospital.yaml"));
        Plan plan = Advise.goals(GoalCases.parsed(text.replace("within: 300", "within: " + seconds)));
        Topology after = plan.advice().getLast().after().design().topology();
        assertThat(after.all(Host.class)).hasSize(8).filteredOn(host -> host.place().orElseThrow().value().equals("lodge"))
                .extracting(Host::name).containsExactly("qnetd1");
        assertThat(after.all(Switch.class)).hasSize(7);
        assertThat(after.all(SharedStorage.class).map(SharedStorage::name)).containsExactlyInAnyOrder("san1", "san2", "sbd-target");
        return plan;
    }

    @Test
    void parallelFencingMeetsTheLimit() throws IOException {
        Advice step = planWithin(300).advice().getLast();
        CheckedDesign finished = step.after();

        assertThat(finished.goals().cells()).filteredOn(cell -> cell.requirement().isPresent()).allMatch(GoalCell::isPromised);
        assertThat(finished.facts().fencing().limit("fence-sbd")).isEqualTo(-1);
        assertRejectedIfVerdictStaysUnknown(step);
    }

    private static void assertRejectedIfVerdictStaysUnknown(Advice step) {
        Primitive early = step.before().design().topology().named(Primitive.class, "app1").orElseThrow();
        CheckedDesign doubted = step.after().after(Edit.put("Restore reconnect_interval", early).apply(step.after().design()));
        Promise promise = new GoalAim().promise(step.weakness(), step.before(), doubted);
        Advice doubtful =
                new Advice(step.weakness(), step.changes(), step.cure(), step.element(), promise, step.price(), step.before(), doubted);

        assertThat(Advisor.withoutDoubtfulPurchases(new Plan(List.of(doubtful), true)).proposals()).singleElement()
                .isInstanceOf(NoAdvice.class).extracting(Proposal::text).asString().contains("The verdict is then unknown.");
    }

    @Test
    void servicesSurviveIfNoChangeMeetsTheLimit() throws IOException {
        Plan plan = planWithin(100);

        assertThat(plan.advice().getLast().after().goals().misses()).isNotEmpty().allMatch(SurvivalAim::isOnlySlow);
        assertThat(plan.advice().getFirst().promise().text()).contains("ris recovers, but misses its time limit of 100 s by 194 s.");
    }
}
