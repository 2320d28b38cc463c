package org.quorate.app.mode.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;

class AdvisorTest {

    private final Deque<Runnable> background = new ArrayDeque<>();
    private final DesignSession session = new DesignSession(FixedDesigns.named("three-node-remotes-guests"), InstantSource.system());
    private final Tasks tasks = new Tasks(background::add, Runnable::run);
    private final Playthrough playthrough = new Playthrough(session, tasks);
    private final ScenarioAdvice advisor = new ScenarioAdvice(session, tasks, playthrough, _ -> new Checker(Rules.standard()));

    private void play(String... events) throws UnclearEventException {
        List<Event> all = new java.util.ArrayList<>();
        for (String event : events) {
            all.add(playthrough.engine().words().event(event));
        }
        playthrough.play(List.of(all));
        background.remove().run();
    }

    @Test
    void whatWouldPreventHarmIsFoundInTheBackground() throws UnclearEventException {
        play("rack-b");
        assertThat(advisor.advice()).as("not yet").isEmpty();
        background.remove().run();
        assertThat(advisor.advice()).hasValueSatisfying(box -> assertThat(box.hints()).isNotEmpty().allSatisfy(hint -> assertThat(hint.sentence()).isNotBlank()));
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
