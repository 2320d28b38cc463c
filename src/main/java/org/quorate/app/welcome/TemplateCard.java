package org.quorate.app.welcome;

import atlantafx.base.controls.Spacer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Spinner;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.theme.Theme;
import org.quorate.template.Parameter;
import org.quorate.template.Template;

/// A template with its numbers; the picture follows them.
final class TemplateCard extends BorderPane {

    private static final double NARROW = 320;

    private final Template template;
    private final MiniatureView picture;
    private final Newest drawing;
    private final Map<String, Integer> counts = new LinkedHashMap<>();

    /// @param create receives the chosen counts
    TemplateCard(Template template, ObservableValue<Theme> theme, Tasks tasks, Consumer<Map<String, Integer>> create) {
        this.template = template;
        picture = new MiniatureView(theme);
        drawing = new Newest(tasks);
        setId("template-" + template.name());
        getStyleClass().addAll("welcome-card", "template-card");
        VBox words = new VBox(6, Labels.of(Words.title(template), "strong"), Labels.wrapped(template.summary(), "muted"));
        words.getStyleClass().add("card-words");
        template.parameters().forEach(parameter -> words.getChildren().add(row(parameter)));
        Button button = Buttons.of("Create", () -> create.accept(counts));
        HBox foot = new HBox(new Spacer(), button);
        VBox.setVgrow(foot, Priority.ALWAYS);
        foot.setAlignment(Pos.BOTTOM_RIGHT);
        words.getChildren().add(foot);
        setCenter(words);
        setLeft(picture);
        draw();
    }

    /// Puts the picture above the words, or left of them.
    void setNarrow(boolean narrow) {
        if (narrow != (getTop() != null)) {
            getChildren().remove(picture);
            // tiles are as high as their words are at this width
            ((Region) getCenter()).setPrefWidth(narrow ? NARROW : USE_COMPUTED_SIZE);
            setTop(narrow ? picture : null);
            setLeft(narrow ? null : picture);
        }
    }

    private HBox row(Parameter parameter) {
        Spinner<Integer> spinner = CountField.of(parameter);
        spinner.getStyleClass().add(Spinner.STYLE_CLASS_SPLIT_ARROWS_HORIZONTAL);
        spinner.setPrefWidth(104);
        spinner.setMinWidth(104);
        spinner.valueProperty().subscribe((_, value) -> {
            counts.put(parameter.name(), value);
            draw();
        });
        HBox row = new HBox(Labels.wrapped(Words.count(parameter)), new Spacer(), spinner);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private void draw() {
        Map<String, Integer> values = Map.copyOf(counts);
        drawing.run(() -> Miniature.of(template.create(values)), picture::show);
    }
}
