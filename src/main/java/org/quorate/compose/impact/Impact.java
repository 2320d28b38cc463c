package org.quorate.compose.impact;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// A deletion or a change of role, with the answers that were given so far.
public final class Impact {

    /// An answer can raise a later question: a deleted VM leaves its services behind.
    private static final List<Function<Transition, Optional<Question>>> QUESTIONS =
            List.of(OrphanedVms::question, EvictedServices::question, StrandedServices::question, StrayServices::question,
                    LoosePorts::question);

    private final Transition transition;
    private final Edit edit;
    private final Collection<ElementId> subjects;
    private final Optional<Question> question;
    private final int nextQuestion;

    private Impact(Transition transition, Edit edit, Collection<ElementId> subjects, int firstQuestion) {
        this.transition = transition;
        this.edit = edit;
        this.subjects = subjects;
        Optional<Question> open = Optional.empty();
        int next = firstQuestion;
        while (open.isEmpty() && next < QUESTIONS.size()) {
            open = QUESTIONS.get(next++).apply(transition);
        }
        question = open;
        nextQuestion = next;
    }

    /// @param subjects the objects that the user deletes or changes
    public static Impact of(Design design, Facts facts, Edit edit, Collection<ElementId> subjects) {
        return of(design, facts, edit, subjects, Changeover.NONE);
    }

    /// The same for an edit that may change a role.
    public static Impact of(Design design, Facts facts, Edit edit, Collection<ElementId> subjects, Changeover changeover) {
        Draft before = new Draft(design, facts.withoutStatus());
        return new Impact(new Transition(before, before, changeover).then(edit), edit, List.copyOf(subjects), 0);
    }

    /// The next question; empty if no choice is left.
    public Optional<Question> question() {
        return question;
    }

    public Impact with(Question.Answer answer) {
        return new Impact(transition.then(answer.edit()), edit.then(answer.edit()), subjects, nextQuestion);
    }

    private Impact withDefaults() {
        return question.map(open -> with(open.answers().getFirst()).withDefaults()).orElse(this);
    }

    /// The edit with all answers, as one step. Open questions get their default.
    public Edit edit() {
        return withDefaults().edit;
    }

    /// What [#edit] does to other objects than its subjects, in sentences without a full stop.
    public List<String> effects() {
        return new Effects(withDefaults().transition, subjects).sentences();
    }

    /// The same for the design that the edit and its consequences have produced.
    public List<String> effects(Design result, Facts facts) {
        Draft after = new Draft(result, facts.withoutStatus());
        return new Effects(new Transition(transition.before(), after, transition.changeover()), subjects).sentences();
    }
}
