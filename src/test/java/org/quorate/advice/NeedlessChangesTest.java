package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Cure;
import org.quorate.advice.cure.DraftCase;
import org.quorate.advice.cure.Trouble;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OutsideTask;
import org.quorate.model.Score;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.CheckedDesign;

class NeedlessChangesTest {

    private static final ElementId ADDED = ElementId.of("web-on-r2");

    private static ChangedDesign with(ChangedDesign design, Edit edit) {
        Candidate candidate = new Candidate(edit, Optional.empty(), Candidate.Effort.CONFIGURATION, List.of(), false);
        return design.with(new ChangedDesign.Change(new Single(candidate), false, List.of(candidate))).orElseThrow();
    }

    private record Single(Candidate candidate) implements Cure {

        @Override
        public List<Candidate> against(Trouble trouble) {
            return List.of(candidate);
        }

        @Override
        public boolean isRepeatable() {
            return false;
        }
    }

    private static Edit needlessConstraint() throws IOException {
        LocationConstraint present =
                DraftCase.read("both-cords-one-pdu").topology().all(LocationConstraint.class).findFirst().orElseThrow();
        return Edit.put("Prefer r2", new LocationConstraint(ADDED, "web-on-r2", present.subject(), Optional.empty(),
                new LocationConstraint.OnNode("r2", Score.of(1)), present.discovery(), present.foreign()));
    }

    @Test
    void aConstraintIsSuspectedIfALaterStepCuresItsWeakness() throws IOException {
        Advice needed = Advise.first(DraftCase.read("both-cords-one-pdu"));
        CheckedDesign between = needed.before().after(needlessConstraint().apply(needed.before().design()));
        Advice early = new Advice(needed.weakness(), List.of(), needlessConstraint(), Optional.empty(), needed.promise(), needed.price(),
                needed.before(), between);
        Advice late = new Advice(needed.weakness(), List.of(), needed.cure(), Optional.empty(), needed.promise(), needed.price(), between,
                between.after(needed.cure().apply(between.design())));

        assertThat(NeedlessSteps.suspectedIn(new Plan(List.of(early, late), true))).containsExactly(early);
        assertThat(NeedlessSteps.suspectedIn(new Plan(List.of(early, early), true))).isEmpty();
    }

    @Test
    void aChangeThatTheStepDoesNotNeedIsReversedAndANeededOneStays() throws IOException {
        Advice needed = Advise.first(DraftCase.read("both-cords-one-pdu"));
        Design draft = needed.before().design();
        Switch core = draft.topology().named(Switch.class, "core").orElseThrow();
        Edit move = Edit.put("Move core", core.withPlace(Optional.of(ElementId.of("left"))));
        AdviceProof proof = new AdviceProof(new GoalAim(), needed.weakness(), needed.before(), needed.before());
        ChangedDesign cured = with(ChangedDesign.of(needed.before()), needed.cure());
        ChangedDesign padded = with(with(with(cured, move), needlessConstraint()), Edit.of("Add a task",
                design -> design.withInfo(design.info().withTasks(List.of(OutsideTask.before("Label the cords."))))));
        Advice found = ((AdviceProof.Proved) proof.of(padded)).advice();

        Advice lean = new NeedlessChanges(proof, needed.weakness().symptoms()).removedFrom(new NeedlessChanges.Step(padded, found))
                .advice();

        assertThat(found.after().design().topology()).isNotEqualTo(needed.after().design().topology());
        assertThat(lean.after().design().topology()).isEqualTo(needed.after().design().topology());
        assertThat(lean.cure().apply(draft).topology().find(core.id())).contains(core);
    }
}
