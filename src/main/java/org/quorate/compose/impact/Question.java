package org.quorate.compose.impact;

import java.util.List;
import org.quorate.model.edit.Edit;

/// A choice that an edit leaves to the user.
///
/// @param reason  one sentence without a full stop: `timetable runs only on guest1`
/// @param answers the default is first, and never deletes a service
public record Question(String reason, List<Answer> answers) {

    public Question {
        answers = List.copyOf(answers);
    }

    /// One way to complete the edit.
    ///
    /// @param verb        the text of its button
    /// @param destination tells the answers with the same verb apart; empty if there is only one
    public record Answer(String verb, String destination, Edit edit) {

        Answer(String verb, Edit edit) {
            this(verb, "", edit);
        }
    }

    public List<String> verbs() {
        return answers.stream().map(Answer::verb).distinct().toList();
    }

    public List<Answer> answers(String verb) {
        return answers.stream().filter(answer -> answer.verb().equals(verb)).toList();
    }
}
