package org.quorate.app.panel.inspector.editor;

import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;

/// A heading with a line beside it, and what stands below it until it is folded.
public final class FoldingSection extends VBox {

    private final Region body;
    private final Button heading = new Button();
    private final Label words = new Label();

    public FoldingSection(String title, Region body) {
        this(title, "", body);
    }

    /// @param note stands at the end of the heading's line; empty: nothing
    public FoldingSection(String title, String note, Region body) {
        this.body = body;
        getStyleClass().add("section");
        heading.setText(title);
        heading.setMnemonicParsing(false);
        heading.setMinWidth(USE_PREF_SIZE);
        heading.getStyleClass().setAll("section-heading");
        heading.setOnAction(event -> fold(body.isManaged()));
        Region line = new Region();
        line.getStyleClass().add("section-line");
        HBox.setHgrow(line, Priority.ALWAYS);
        HBox head = new HBox(heading, line);
        head.setMinHeight(USE_PREF_SIZE);
        head.getStyleClass().add("section-head");
        words.getStyleClass().addAll("muted", "section-note");
        words.setMnemonicParsing(false);
        head.getChildren().add(words);
        note(note);
        getChildren().add(head);
        fold(false);
    }

    public FoldingSection folded() {
        fold(true);
        return this;
    }

    /// Adds the hidden bodies of all folded sections below a node to the scene graph, so that a lookup finds their fields.
    public static void attachBodies(Node root) {
        for (Node node : root.lookupAll(".section")) {
            if (node instanceof FoldingSection section && section.body.getParent() == null) {
                section.getChildren().add(section.body);
                attachBodies(section.body);
            }
        }
    }

    /// Unfolds the sections that contain a node.
    public static void reveal(Node node) {
        Stream.iterate(node.getParent(), Objects::nonNull, Parent::getParent).filter(FoldingSection.class::isInstance)
                .forEach(section -> ((FoldingSection) section).fold(false));
    }

    /// Changes the title to one that may contain a long name, and wraps if it does not fit.
    public void title(String title) {
        heading.setText(title);
        heading.setMinWidth(0);
        heading.setWrapText(true);
        words.setMinWidth(USE_PREF_SIZE);
    }

    /// Adds fields to the section of a form that has a title.
    ///
    /// @return false if the form has no such section
    public static boolean extend(Region form, String title, Supplier<Region> fields) {
        for (Node child : form.getChildrenUnmodifiable()) {
            if (child instanceof FoldingSection section && section.heading.getText().equals(title) && section.body instanceof FormRows rows) {
                rows.add(fields.get());
                return true;
            }
        }
        return false;
    }

    /// Puts a link at the end of the heading's line.
    public FoldingSection with(Hyperlink link) {
        link.setMinWidth(USE_PREF_SIZE);
        ((HBox) heading.getParent()).getChildren().add(link);
        return this;
    }

    public boolean isFolded() {
        return !body.isManaged();
    }

    public void note(String note) {
        words.setText(note);
        words.setManaged(!note.isEmpty());
    }

    public void fold(boolean folded) {
        // JavaFX creates skins and styles for invisible controls too.
        if (folded) {
            getChildren().remove(body);
        } else if (body.getParent() == null) {
            getChildren().add(body);
        }
        body.setVisible(!folded);
        body.setManaged(!folded);
        heading.setGraphic(Icons.of(folded ? "mdi2c-chevron-right" : "mdi2c-chevron-down"));
    }
}
