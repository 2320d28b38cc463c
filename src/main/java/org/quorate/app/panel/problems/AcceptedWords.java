package org.quorate.app.panel.problems;

import java.util.Optional;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;

/// Why a finding is accepted and on what terms, with the link that takes this back: right of the words, and below them where these would
/// have too little room.
final class AcceptedWords extends Region {

    private static final double LEAST_WORDS = 160;
    private static final double GAP = 8;

    private final VBox words;
    private final Region back;

    /// @param takeBack empty: it cannot be taken back
    AcceptedWords(String reason, String terms, Optional<Runnable> takeBack) {
        words = new VBox(Labels.wrapped(reason), Labels.wrapped(terms));
        words.setAlignment(Pos.CENTER_LEFT);
        back = takeBack.map(AcceptedWords::link).orElseGet(Region::new);
        getChildren().addAll(words, back);
        setMaxHeight(USE_PREF_SIZE);
    }

    private static Region link(Runnable run) {
        Hyperlink link = new Hyperlink("Reopen");
        link.getStyleClass().add("take-back");
        link.setOnAction(_ -> run.run());
        return link;
    }

    /// How wide the words are in a width: as wide as that where the link stands below them.
    private double room(double width) {
        double beside = width - GAP - back.prefWidth(-1);
        return beside >= Math.min(LEAST_WORDS, words.prefWidth(-1)) ? beside : width;
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefWidth(double height) {
        return words.prefWidth(-1) + GAP + back.prefWidth(-1);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double inside = width < 0 ? prefWidth(-1) : width;
        double room = room(inside);
        double height = words.prefHeight(room);
        return room < inside ? Math.max(height, back.prefHeight(-1)) : height + back.prefHeight(-1);
    }

    @Override
    protected void layoutChildren() {
        double room = room(getWidth());
        double width = back.prefWidth(-1);
        double height = back.prefHeight(-1);
        if (room < getWidth()) {
            words.resizeRelocate(0, 0, room, getHeight());
            back.resizeRelocate(room + GAP, snapPositionY((getHeight() - height) / 2), width, height);
        } else {
            words.resizeRelocate(0, 0, room, getHeight() - height);
            back.resizeRelocate(0, getHeight() - height, width, height);
        }
    }
}
