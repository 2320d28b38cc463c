package org.quorate.app.mode.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.model.Components;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class SecondOpinionTest {

    private final Facts facts = Facts.of(FixedDesigns.named("three-node-remotes-guests").topology());
    private final WhatIf whatIf = WhatIf.of(facts);

    @Test
    void sameAndOtherPlacesAreTold() throws Exception {
        RealTool.require("crm_simulate");
        List<List<Event>> instants = List.of(List.of(whatIf.words().event("fail:host:node3")));
        List<Outcome> ours = whatIf.play(instants);

        Row.Verdict same = SecondOpinion.of(engine -> WhatIf.of(facts, engine), ours);
        assertThat(same.sign()).isEqualTo(Row.Sign.OK);
        assertThat(same.text()).matches("crm_simulate [0-9.]+ agrees with Quorate");
        assertThat(same.lines()).last().asString().contains("quorum and fencing results");

        Map<Action, Action.Wait> actions = new HashMap<>(ours.getLast().actions());
        actions.put(new Action(Action.Task.STOP, "vm-guest1", "nodeX"), Action.Wait.UNSPECIFIED);
        Outcome wrong = Components.with(ours.getLast(), "actions", actions);
        Row.Verdict other = SecondOpinion.of(engine -> WhatIf.of(facts, engine), List.of(wrong));
        assertThat(other.sign()).isEqualTo(Row.Sign.WARNING);
        assertThat(other.lines()).first().isEqualTo("stop vm-guest1 on nodeX: only in Quorate");
    }

    @Test
    void theGraphConfirmsThatAnOrderingLoopDoesNotStart() throws Exception {
        RealTool.require("crm_simulate");
        Facts looped = Designs.cluster().nodes(3).fenceEach().resource("a").resource("b").order("a", "b").order("b", "a").facts();
        WhatIf own = WhatIf.of(looped);
        List<List<Event>> instants = List.of(List.of(own.words().event("standby:node3")));

        assertThat(SecondOpinion.of(engine -> WhatIf.of(looped, engine), own.play(instants)).text())
                .endsWith("agrees with Quorate");
    }

    @Test
    void isAskedOnceAtATimeAndOfWhatIsTriedNow() throws Exception {
        Deque<Runnable> background = new ArrayDeque<>();
        DesignSession session = new DesignSession(FixedDesigns.named("three-node-remotes-guests"), InstantSource.system());
        Tasks tasks = new Tasks(background::add, Runnable::run);
        Playthrough playthrough = new Playthrough(session, tasks);
        SecondOpinion opinion = new SecondOpinion(tasks, playthrough);
        playthrough.play(List.of(List.of(whatIf.words().event("fail:host:node3"))));
        background.remove().run();
        assertThat(opinion.verdict()).isEmpty();
        opinion.ask();
        opinion.ask();
        assertThat(background).hasSize(1);
        assertThat(opinion.verdict()).hasValueSatisfying(row -> assertThat(row.sign()).isEqualTo(Row.Sign.WAITING));
        playthrough.play(List.of());
        assertThat(opinion.verdict()).as("something else is tried").isEmpty();
    }
}
