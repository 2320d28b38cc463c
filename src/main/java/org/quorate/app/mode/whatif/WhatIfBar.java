package org.quorate.app.mode.whatif;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.geometry.VPos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;

/// Asks above the canvas what is tried, "What if rack-b fails, then node1 returns?", and leaves the mode. Each event is a button that
/// takes it out.
final class WhatIfBar extends HBox {

    /// so many events are told one by one, the latest; the others are in a menu
    private static final int MOST = 5;
    private static final int MOST_WHERE_NARROW = 2;
    private static final double WIDE = 900;
    private static final double WIDE_WITH_LAB = 960;

    private final Playthrough playthrough;
    private final FlowPane sentence = new FlowPane();

    WhatIfBar(Playthrough playthrough, Runnable leave, ButtonBase... more) {
        this.playthrough = playthrough;
        setId("what-if-bar");
        getStyleClass().addAll("notice-bar", "what-if-bar");
        Button out = Buttons.of("Exit what-if", "mdi2c-close", leave);
        out.setId("what-if-leave");
        sentence.getStyleClass().add("what-if-sentence");
        sentence.setRowValignment(VPos.CENTER);
        sentence.setMinWidth(0);
        // else the bar grows for a second line that is not there, and the canvas moves between two clicks
        sentence.prefWrapLengthProperty().bind(widthProperty());
        HBox.setHgrow(sentence, Priority.ALWAYS);
        getChildren().addAll(new FontIcon("mdi2f-flask-outline"), sentence);
        getChildren().addAll(more);
        getChildren().add(out);
        getChildren().stream().filter(ButtonBase.class::isInstance).map(ButtonBase.class::cast).forEach(button -> button.setMinWidth(USE_PREF_SIZE));
        playthrough.listen(this::show);
        widthProperty().map(width -> width.doubleValue() >= WIDE).subscribe(_ -> show());
    }

    /// Adds the lab's button, once. A narrow or full bar shows only its icon.
    void offerLab(Runnable run) {
        if (lookup("#what-if-lab") == null) {
            Button lab = Buttons.of("Run on real Pacemaker…", "mdi2s-server", run);
            lab.setId("what-if-lab");
            lab.setMinWidth(USE_PREF_SIZE);
            lab.setTooltip(new Tooltip(lab.getText()));
            lab.contentDisplayProperty().bind(Bindings.createObjectBinding(
                    () -> getWidth() >= WIDE_WITH_LAB && tried().size() < 2 ? ContentDisplay.LEFT : ContentDisplay.GRAPHIC_ONLY,
                    widthProperty(), sentence.getChildren()));
            getChildren().add(getChildren().size() - 1, lab);
        }
    }

    /// An event that is tried.
    ///
    /// @param before what stands before it
    private record Tried(int instant, Event event, String before) {
    }

    private List<Tried> tried() {
        List<Tried> all = new ArrayList<>();
        for (int i = 0; i < playthrough.instants().size(); i++) {
            for (Event event : playthrough.instants().get(i)) {
                boolean first = event.equals(playthrough.instants().get(i).getFirst());
                all.add(new Tried(i, event, all.isEmpty() ? "" : first ? ", then" : "and"));
            }
        }
        return all;
    }

    private void show() {
        boolean wide = getWidth() >= WIDE;
        List<Tried> tried = tried();
        int hidden = Math.max(0, tried.size() - (wide ? MOST : MOST_WHERE_NARROW));
        sentence.getChildren().setAll(Labels.of(tried.isEmpty() ? playthrough.isFromNow() ? "As found: what if something fails?" : "What if something fails?"
                : playthrough.isFromNow() ? "As found, what if" : "What if", "strong"));
        if (hidden > 0) {
            sentence.getChildren().add(earlier(tried.subList(0, hidden)));
        }
        tried.subList(hidden, tried.size()).forEach(each -> {
            if (!each.before().isEmpty()) {
                sentence.getChildren().add(Labels.of(each.before(), "strong"));
            }
            sentence.getChildren().add(chip(each, each.equals(tried.getLast()) ? "?" : ""));
        });
        if (wide || tried.isEmpty()) {
            Label hint = new Label(tried.isEmpty() ? "Click an object or a cable to fail it." : "Results are estimates.");
            hint.getStyleClass().addAll("muted", "what-if-hint");
            sentence.getChildren().add(hint);
        }
    }

    private Button chip(Tried each, String after) {
        Button chip = Buttons.of(playthrough.engine().words().phrase(each.event()) + after, "mdi2c-close", () -> playthrough.remove(each.instant(), each.event()));
        chip.setContentDisplay(ContentDisplay.RIGHT);
        chip.getStyleClass().addAll("small", "what-if-chip");
        chip.setAccessibleText("Remove event: " + playthrough.engine().words().phrase(each.event()));
        return chip;
    }

    private MenuButton earlier(List<Tried> hidden) {
        MenuButton menu = new MenuButton(Count.of(hidden.size(), "earlier event"));
        menu.setId("what-if-earlier");
        menu.getStyleClass().add("small");
        hidden.forEach(each -> {
            MenuItem item = new MenuItem("Remove event: " + playthrough.engine().words().phrase(each.event()));
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> playthrough.remove(each.instant(), each.event()));
            menu.getItems().add(item);
        });
        return menu;
    }
}
