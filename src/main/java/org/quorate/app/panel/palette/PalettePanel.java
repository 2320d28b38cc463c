package org.quorate.app.panel.palette;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Command;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.text.Identifiers;

/// The common items by section, and the others behind "More…". A click or Enter puts one where the selection is; a drag puts it where it is
/// dropped.
public final class PalettePanel implements Panel {

    private static final int ICON = 16;

    private final PaletteTarget target;
    private final Runnable addWorkload;
    private final VBox items = new VBox();
    private final VBox rare = new VBox();
    private final Hyperlink more = new Hyperlink(PaletteItem.Section.MORE.title());
    private final ScrollPane content = new ScrollPane(items);
    private Optional<PaletteTarget.Drag> drag = Optional.empty();
    private boolean dragged;

    public PalettePanel(PaletteTarget target, Runnable addWorkload) {
        this.target = target;
        this.addWorkload = addWorkload;
        items.getStyleClass().add("palette-items");
        items.addEventFilter(KeyEvent.KEY_PRESSED, this::enter);
        more.setId("palette-more");
        more.setOnAction(_ -> toggleRare());
        content.setId("palette");
        content.setFitToWidth(true);
        WhenVisible.by(content, this::fill).run();
    }

    @Override
    public String id() {
        return "palette";
    }

    @Override
    public String title() {
        return "Palette";
    }

    @Override
    public String icon() {
        return "mdi2s-shape-outline";
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public void takeFocus() {
        fill();
        items.lookup(".palette-item").requestFocus();
    }

    private void fill() {
        if (!items.getChildren().isEmpty()) {
            return;
        }
        for (PaletteItem.Section section : EnumSet.complementOf(EnumSet.of(PaletteItem.Section.MORE))) {
            items.getChildren().add(Labels.of(section.title(), "palette-section"));
            items.getChildren().addAll(entries(section));
        }
        items.getChildren().addAll(more, rare);
    }

    private void toggleRare() {
        boolean opens = rare.getChildren().isEmpty();
        more.setText(opens ? "Less" : PaletteItem.Section.MORE.title());
        more.setVisited(false);
        rare.getChildren().clear();
        if (opens) {
            Button workload = button("workload", "Workload…", Command.INSERT_WORKLOAD, Kind.SERVICE);
            workload.setOnAction(_ -> addWorkload.run());
            rare.getChildren().add(workload);
            rare.getChildren().addAll(entries(PaletteItem.Section.MORE));
            content.applyCss();
            content.layout();
            content.setVvalue(1);
        }
    }

    /// By itself, an entry takes only Space on some systems.
    private void enter(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && !event.isAltDown() && event.getTarget() instanceof ButtonBase entry) {
            if (event.isShiftDown() && entry.getUserData() instanceof PaletteItem item) {
                target.insertSeveral(item);
            } else {
                entry.fire();
            }
            event.consume();
        }
    }

    private List<Node> entries(PaletteItem.Section section) {
        return Stream.of(PaletteItem.values()).filter(item -> item.section() == section).map(this::entry).toList();
    }

    private Node entry(PaletteItem item) {
        Button button = button(item);
        if (item.detail().isEmpty()) {
            return button;
        }
        Label detail = Labels.of(item.detail(), "muted", "palette-detail");
        detail.setMouseTransparent(true);
        button.getStyleClass().add("detailed");
        button.setAccessibleHelp(item.detail());
        StackPane.setAlignment(detail, Pos.BOTTOM_LEFT);
        return new StackPane(button, detail);
    }

    private static Button button(String id, String title, Command command, Kind kind) {
        FontIcon icon = Kinds.icon(kind, ICON);
        command.icon().ifPresent(icon::setIconLiteral);
        Button button = new Button(title, icon);
        button.setId("palette-" + id);
        button.setMnemonicParsing(false);
        button.getStyleClass().addAll("flat", "palette-item");
        button.setMaxWidth(Double.MAX_VALUE);
        return button;
    }

    private Button button(PaletteItem item) {
        Button button = button(Identifiers.of(item), item.title(), PaletteLook.command(item), PaletteLook.kind(item));
        button.setUserData(item);
        Hints.on(button, "Drag onto the canvas, or click to add to the selected object. Shift+click adds several.");
        button.setOnAction(event -> {
            if (!dragged) {
                target.insert(item);
            }
        });
        button.addEventHandler(MouseEvent.MOUSE_DRAGGED, event -> move(item, button, event));
        button.addEventHandler(MouseEvent.MOUSE_RELEASED, event -> {
            drag.ifPresent(present -> present.finish(event));
            drag = Optional.empty();
            // a button takes no click with Shift
            if (!dragged && event.isShiftDown() && button.contains(event.getX(), event.getY())) {
                target.insertSeveral(item);
            }
            // The button can still fire for this release.
            Platform.runLater(() -> dragged = false);
        });
        button.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && drag.isPresent()) {
                drag.get().cancel();
                drag = Optional.empty();
                event.consume();
            }
        });
        return button;
    }

    /// A drag begins when the pointer leaves the item.
    private void move(PaletteItem item, Button button, MouseEvent event) {
        if (!dragged && !button.contains(event.getX(), event.getY())) {
            dragged = true;
            drag = Optional.of(target.begin(item));
        }
        drag.ifPresent(present -> present.drag(event));
    }
}
