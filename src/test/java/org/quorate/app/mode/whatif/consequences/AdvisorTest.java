package org.quorate.app.mode.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.app.TestWindow;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.model.FailureKind;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.work.CountedWork;
import org.testfx.api.FxToolkit;

class AdvisorTest {

    private final Deque<Runnable> background = new ArrayDeque<>();
    private final DesignSession session = new DesignSession(FixedDesigns.named("three-node-remotes-guests"), InstantSource.system());
    private final Tasks tasks = new Tasks(background::add, Runnable::run);
    private final Playthrough playthrough = new Playthrough(session, tasks);
    private final ScenarioAdvice advisor = new ScenarioAdvice(session, tasks, playthrough, _ -> new Checker(RuleCatalogue.standard()));

    @BeforeAll
    static void startJavaFx() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    private void play(String... events) throws UnclearEventException {
        List<Event> all = new java.util.ArrayList<>();
        for (String event : events) {
            all.add(playthrough.engine().words().event(event));
        }
        playthrough.play(List.of(all));
        background.remove().run();
    }

    @Test
    void aHarmlessFailureGetsNoOffer() throws UnclearEventException {
        play("pdu-a1");
        background.remove().run();
        assertThat(advisor.advice()).isEmpty();
    }

    @Test
    void aKnownPlanIsShownWithoutAsking() {
        TestWindow.load(session, requiring(read("san-one-switch"), FailureKind.STORAGE));
        Plan plan = new Advisor(new Checker(RuleCatalogue.standard()), session.design(), session.facts()).forGoals();
        playthrough.play(List.of(plan.advice().getFirst().weakness().misses().getFirst().trial().failure().events()));
        background.remove().run();
        background.remove().run();
        assertThat(advisor.advice().orElseThrow().spoken()).contains(plan.steps().getFirst().lines().getFirst().text());
    }

    @Test
    void whatWouldPreventHarmIsFoundInTheBackgroundWhenAsked() throws UnclearEventException {
        play("rack-b");
        assertThat(advisor.advice()).as("not yet").isEmpty();
        assertThat(CountedWork.of(background.remove()).predictions()).isLessThanOrEqualTo(1);
        assertThat(advisor.advice()).contains(Row.AdviceOffer.OPEN);
        assertThat(background).isEmpty();
        advisor.search();
        assertThat(advisor.advice()).contains(Row.AdviceOffer.TAKEN);
        background.remove().run();
        assertThat(advisor.advice()).get().isInstanceOfSatisfying(Row.Prevention.class,
                box -> assertThat(box.hints()).isNotEmpty().allSatisfy(hint -> assertThat(hint.sentence()).isNotBlank()));
        assertThat(advisor.advice().orElseThrow().spoken()).startsWith("How to prevent this. ");
    }

    @Test
    void anotherMomentAsksNothingAnew() throws UnclearEventException {
        play("rack-b");
        background.remove().run();
        playthrough.look(0);
        assertThat(background).isEmpty();
        assertThat(advisor.advice()).isPresent();
    }

    @Test
    void nothingIsAskedWhenNothingIsTried() {
        playthrough.play(List.of());
        background.remove().run();
        assertThat(background).isEmpty();
        assertThat(advisor.advice()).isEmpty();
    }

    @Test
    void anAnswerToWhatIsNoLongerTriedIsDropped() throws UnclearEventException {
        play("rack-b");
        Runnable late = background.remove();
        playthrough.play(List.of());
        background.remove().run();
        late.run();
        assertThat(advisor.advice()).isEmpty();
    }

    @Test
    void anAnswerAfterLeavingIsDropped() throws UnclearEventException {
        play("rack-b");
        advisor.forget();
        background.remove().run();
        assertThat(advisor.advice()).isEmpty();
    }
}
