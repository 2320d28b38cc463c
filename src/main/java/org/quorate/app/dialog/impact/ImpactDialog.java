package org.quorate.app.dialog.impact;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.impact.Impact;
import org.quorate.compose.impact.Question;
import org.quorate.diff.ResourceMoves;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// Asks the questions of a deletion or a change of role, and shows what each answer does.
public record ImpactDialog(DesignSession session, Dialogs dialogs) {

    private static final double WIDTH = 520;

    /// Returns the edit with its answers; empty if the user cancels. An edit that leaves no choice shows no dialog.
    ///
    /// @param subjects the objects that the user deletes or changes
    public Optional<Impact> ask(Edit edit, Collection<ElementId> subjects) {
        return ask(edit.label(), Impact.of(session.design(), session.facts(), edit, subjects, ResourceMoves::destinations));
    }

    /// The same for an impact on the present design that is already known.
    public Optional<Impact> ask(String label, Impact unanswered) {
        Design design = session.design();
        Optional<Impact> impact = Optional.of(unanswered);
        while (impact.flatMap(Impact::question).isPresent()) {
            impact = answered(label + "?", impact.get());
        }
        if (impact.isPresent() && !session.isAt(design)) {
            session.refuse("Nothing was changed, because the design changed while the question was open. Try again.");
            return Optional.empty();
        }
        return impact;
    }

    public static String text(List<String> sentences) {
        return sentences.stream().map(sentence -> sentence + ".").collect(Collectors.joining(" "));
    }

    private Optional<Impact> answered(String heading, Impact impact) {
        Question question = impact.question().orElseThrow();
        Map<String, Impact> results = new LinkedHashMap<>();
        VBox content = new VBox(14, Labels.wrapped(question.reason() + "."));
        content.setId("impact");
        content.setPrefWidth(WIDTH);
        for (String verb : question.verbs()) {
            content.getChildren().add(section(question.answers(verb), impact, result -> results.put(verb, result)));
        }
        List<String> verbs = new ArrayList<>(question.verbs());
        verbs.add("Cancel");
        return Optional.ofNullable(results.get(dialogs.choose(heading, content, verbs)));
    }

    /// Shows the effects of one button, and a list if the button has several destinations.
    private static Region section(List<Question.Answer> answers, Impact impact, Consumer<Impact> chosen) {
        Label effects = Labels.wrapped("", "impact-effects");
        Consumer<Question.Answer> show = answer -> {
            Impact result = impact.with(answer);
            List<String> sentences = result.effects();
            effects.setText(sentences.isEmpty() ? "Nothing else changes." : text(sentences));
            chosen.accept(result);
        };
        Question.Answer first = answers.getFirst();
        show.accept(first);
        HBox title = new HBox(8, Labels.of(first.verb() + (first.destination().isEmpty() ? "" : " to"), "strong"));
        title.setAlignment(Pos.CENTER_LEFT);
        if (!first.destination().isEmpty()) {
            ComboBox<String> destination = new ComboBox<>();
            destination.setId("impact-destination");
            destination.setAccessibleText(first.verb() + " to");
            answers.forEach(answer -> destination.getItems().add(answer.destination()));
            destination.getSelectionModel().selectFirst();
            destination.getSelectionModel().selectedIndexProperty().addListener((_, _, index) -> {
                show.accept(answers.get(index.intValue()));
                Optional.ofNullable(effects.getScene()).map(Scene::getWindow).ifPresent(Window::sizeToScene);
            });
            title.getChildren().add(destination);
        }
        return new VBox(4, title, effects);
    }
}
