package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterLabels;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.widget.control.Labels;

/// Adds a parameter that is found by its name or by what it does, in the place where its field will be. Without a word it shows all
/// that there are, in groups.
final class ParameterSearch {

    /// of what matches, so many are shown
    private static final int BEST = 5;
    private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");

    private final Function<String, List<Parameter>> addable;
    private final Consumer<Parameter> chosen;
    private final FlowPane closed;
    private final Button open;
    private final TextField field = new TextField();
    private final Label hint = Labels.of("Press Enter to add the selected entry", "muted");
    private final Label count = new Label();
    private final VBox results = new VBox();
    private final VBox box = new VBox();
    private final VBox node = new VBox();
    private List<Parameter> offered = List.of();
    private int marked;

    /// @param word   what one is called: "parameter"
    /// @param beside stands beside the button that opens the search
    /// @param addable those to choose from, given what is typed
    ParameterSearch(String word, Region beside, Function<String, List<Parameter>> addable, Consumer<Parameter> chosen) {
        this.addable = addable;
        this.chosen = chosen;
        open = RowButtons.of("Add " + word + "…", "mdi2p-plus", this::open);
        open.setId("find-" + word.replace(' ', '-'));
        open.setMinWidth(Region.USE_PREF_SIZE);
        field.setId(open.getId() + "-by");
        field.setPromptText("Search by name or description");
        field.getStyleClass().add("parameter-search");
        field.textProperty().subscribe(this::search);
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        field.focusedProperty().subscribe((_, focused) -> {
            if (!focused && field.getText().isEmpty() && !box.isHover()) {
                close();
            }
        });
        HBox.setHgrow(field, Priority.ALWAYS);
        count.getStyleClass().add("muted");
        count.setMinWidth(Region.USE_PREF_SIZE);
        HBox line = new HBox(field, count);
        line.getStyleClass().add("field-line");
        results.getStyleClass().add("parameter-results");
        hint.managedProperty().bind(hint.visibleProperty());
        box.getChildren().setAll(line, results, hint);
        box.getStyleClass().add("parameter-box");
        closed = new FlowPane(open, beside);
        node.getChildren().setAll(closed);
    }

    Region node() {
        return node;
    }

    void offer(boolean any) {
        open.setVisible(any);
        open.setManaged(any);
    }

    private void open() {
        node.getChildren().setAll(box);
        field.setText("");
        search();
        field.requestFocus();
    }

    private void close() {
        node.getChildren().setAll(closed);
    }

    private void search() {
        List<Parameter> all = addable.apply(field.getText().strip());
        String word = field.getText().strip().toLowerCase(Locale.ROOT);
        List<Parameter> found = matching(all, word);
        count.setText(word.isEmpty() ? "%d".formatted(all.size()) : "%d of %d".formatted(found.size(), all.size()));
        marked = 0;
        hint.setVisible(!word.isEmpty() && !found.isEmpty());
        if (word.isEmpty()) {
            offered = List.of();
            results.getChildren().setAll(groups(all));
        } else {
            offered = found.stream().limit(BEST).toList();
            results.getChildren().setAll(offered.stream().map(this::result).toList());
            mark(0);
        }
    }

    /// What has all words in its name or meaning: first those whose name begins so, then by name, then by meaning.
    static List<Parameter> matching(List<Parameter> all, String search) {
        List<String> words = List.of(search.split("\\s+"));
        return all.stream().filter(parameter -> {
            String text = (parameter.name() + " " + ParameterLabels.of(parameter.name()) + " " + parameter.text()).toLowerCase(Locale.ROOT);
            return words.stream().allMatch(text::contains);
        }).sorted(Comparator
                .comparingInt((Parameter parameter) -> parameter.name().equals(search) ? 0 : parameter.name().startsWith(search) ? 1
                        : parameter.name().contains(search) ? 2 : 3)).toList();
    }

    private List<Region> groups(List<Parameter> all) {
        Map<String, List<Parameter>> groups =
                all.stream().collect(Collectors.groupingBy(ParameterWords::group, TreeMap::new, Collectors.toList()));
        List<Region> shown = new ArrayList<>();
        groups.forEach((title, parameters) -> {
            VBox rows = new VBox();
            parameters.forEach(parameter -> rows.getChildren().add(result(parameter)));
            FoldingSection group = new FoldingSection(title, Integer.toString(parameters.size()), rows);
            shown.add(groups.size() == 1 ? group : group.folded());
        });
        return shown;
    }

    private Region result(Parameter parameter) {
        Label name = new Label(parameter.name());
        name.getStyleClass().add("mono");
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        Label preset = new Label(parameter.preset().orElse(""));
        preset.getStyleClass().addAll("mono", "muted");
        Label meaning = new Label(parameter.text());
        meaning.getStyleClass().add("muted");
        meaning.setWrapText(true);
        VBox row = new VBox(new HBox(name, preset), meaning);
        row.setId("add-" + parameter.name());
        row.getStyleClass().add("parameter-result");
        row.setOnMouseClicked(_ -> take(parameter));
        return row;
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case DOWN -> mark(marked + 1);
            case UP -> mark(marked - 1);
            case ENTER -> {
                if (marked < offered.size()) {
                    take(offered.get(marked));
                }
            }
            case ESCAPE -> {
                close();
                open.requestFocus();
            }
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void mark(int index) {
        if (index >= 0 && index < offered.size()) {
            marked = index;
            for (int i = 0; i < offered.size(); i++) {
                results.getChildren().get(i).pseudoClassStateChanged(MARKED, i == index);
            }
        }
    }

    private void take(Parameter parameter) {
        close();
        chosen.accept(parameter);
    }
}
