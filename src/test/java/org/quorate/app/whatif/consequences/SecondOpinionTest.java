package org.quorate.app.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Tasks;
import org.quorate.app.whatif.play.Playthrough;
import org.quorate.model.Components;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.template.Templates;

class SecondOpinionTest {

    private final Facts facts = Facts.of(Templates.named("three-node-remotes-guests").orElseThrow().create(Map.of()).topology());
    private final WhatIf whatIf = WhatIf.of(facts);

    @Test
    void sameAndOtherPlacesAreTold() throws Exception {
        RealTool.require("crm_simulate");
        List<List<Event>> instants = List.of(List.of(whatIf.words().event("fail:host:node3")));
        List<Outcome> ours = whatIf.play(instants);

        Row.Verdict same = SecondOpinion.of(engine -> WhatIf.of(facts, engine), instants, ours);
        assertThat(same.sign()).isEqualTo(Row.Sign.OK);
        assertThat(same.text()).matches("crm_simulate [0-9.]+ agrees with Quorate");
        assertThat(same.lines()).containsExactly("All %d resource instances have the same placement.".formatted(ours.getLast().fates().size()));

        Outcome wrong = Components.with(ours.getLast(), "fates", ours.getLast().fates().stream()
                .map(fate -> fate.instance().equals("vm-guest1") ? Components.with(fate, "to", Optional.of("nodeX")) : fate).toList());
        Row.Verdict other = SecondOpinion.of(engine -> WhatIf.of(facts, engine), instants, List.of(wrong));
        assertThat(other.sign()).isEqualTo(Row.Sign.WARNING);
        assertThat(other.lines()).singleElement().asString().startsWith("vm-guest1: nodeX (Quorate), node");
    }

    @Test
    void theToolIsNotSaidToAgreeOnWhatItWasTold() throws Exception {
        RealTool.require("crm_simulate");
        Facts looped = Designs.cluster().nodes(3).fenceEach().resource("a").resource("b").order("a", "b").order("b", "a").facts();
        WhatIf own = WhatIf.of(looped);
        List<List<Event>> instants = List.of(List.of(own.words().event("standby:node3")));

        assertThat(SecondOpinion.of(engine -> WhatIf.of(looped, engine), instants, own.play(instants)).text())
                .endsWith("(ordering loops estimated by Quorate) agrees with Quorate");
    }

    @Test
    void isAskedOnceAtATimeAndOfWhatIsTriedNow() throws Exception {
        Deque<Runnable> background = new ArrayDeque<>();
        DesignSession session = new DesignSession(Templates.named("three-node-remotes-guests").orElseThrow().create(Map.of()), InstantSource.system());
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
