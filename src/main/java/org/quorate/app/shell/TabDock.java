package org.quorate.app.shell;

import atlantafx.base.controls.Spacer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;

/// Panels in one region, one of them shown, under a strip of tabs. It can be folded to the strip.
final class TabDock extends VBox {

    /// height of the strip, and of the dock when it is folded
    static final double STRIP = 34;

    /// Below this width, the tabs under the canvas move closer together.
    private static final double NARROW_BELOW = 490;
    private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

    private final Map<Panel, ToggleButton> tabs = new LinkedHashMap<>();
    private final HBox strip = new HBox();
    private final HBox accessory = new HBox();
    private final StackPane content = new StackPane();
    private final ReadOnlyBooleanWrapper folded = new ReadOnlyBooleanWrapper();
    private final Button fold = Buttons.icon("fold", "mdi2c-chevron-down", "Collapse or expand the panel", () -> setFolded(!folded.get()));
    private final ReadOnlyObjectWrapper<Panel> shown = new ReadOnlyObjectWrapper<>();
    private boolean filled;

    /// Has its tabs, and its first panel once it is filled.
    ///
    /// @param panels   at least one
    /// @param foldable whether it has the button that folds it
    TabDock(List<Panel> panels, boolean foldable) {
        getStyleClass().add("dock");
        strip.getStyleClass().add("tab-strip");
        for (Panel panel : panels) {
            ToggleButton tab = tab(panel);
            tabs.put(panel, tab);
            strip.getChildren().add(tab);
        }
        accessory.getStyleClass().add("tab-accessory");
        strip.getChildren().addAll(new Spacer(), accessory);
        if (foldable) {
            strip.getChildren().add(fold);
            widthProperty().subscribe((_, width) -> pseudoClassStateChanged(NARROW, width.doubleValue() < NARROW_BELOW));
        }
        content.getStyleClass().add("dock-content");
        VBox.setVgrow(content, Priority.ALWAYS);
        getChildren().addAll(strip, content);
        show(panels.getFirst());
    }

    ReadOnlyObjectProperty<Panel> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    ReadOnlyBooleanProperty foldedProperty() {
        return folded.getReadOnlyProperty();
    }

    /// Adds a button for the pointer at the end of the strip.
    void addButton(Button button) {
        button.setFocusTraversable(false);
        strip.getChildren().add(button);
    }

    boolean holds(Panel panel) {
        return tabs.containsKey(panel);
    }

    /// Puts in the panel of the present tab.
    void fill() {
        if (!filled) {
            filled = true;
            show(shown.get());
        }
    }

    /// Shows one of its panels and unfolds.
    void open(Panel panel) {
        setFolded(false);
        filled = true;
        show(panel);
    }

    /// Keeps some of its panels out of sight, by their ids.
    void conceal(Set<String> panels) {
        tabs.forEach((panel, tab) -> {
            tab.setVisible(!panels.contains(panel.id()));
            tab.setManaged(tab.isVisible());
        });
        if (panels.contains(shown.get().id())) {
            tabs.keySet().stream().filter(panel -> !panels.contains(panel.id())).findFirst().ifPresent(this::show);
        }
    }

    void setFolded(boolean fold) {
        folded.set(fold);
        content.setVisible(!fold);
        content.setManaged(!fold);
        requestLayout();
        this.fold.setGraphic(new FontIcon(fold ? "mdi2c-chevron-up" : "mdi2c-chevron-down"));
    }

    /// What stands beside the tabs gives way to them where both have no room.
    @Override
    protected void layoutChildren() {
        double rest = strip.getChildren().stream().filter(part -> part != accessory).mapToDouble(part -> part.minWidth(-1)).sum();
        boolean shows = !folded.get() && rest + accessory.minWidth(-1) <= getWidth();
        accessory.setVisible(shows);
        accessory.setManaged(shows);
        super.layoutChildren();
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    private void show(Panel panel) {
        tabs.forEach((each, tab) -> tab.setSelected(each == panel));
        shown.set(panel);
        if (filled) {
            content.getChildren().setAll(panel.content());
            accessory.getChildren().setAll(panel.accessory().stream().toList());
            panel.pending().ifPresent(this::markShown);
        }
    }

    private void markShown(PendingMark pending) {
        pending.apply(content.getChildren().getFirst());
        accessory.getChildren().forEach(pending::apply);
        Label sign = pending.sign();
        StackPane.setAlignment(sign, Pos.BOTTOM_RIGHT);
        content.getChildren().add(sign);
    }

    private ToggleButton tab(Panel panel) {
        ToggleButton tab = new ToggleButton(panel.title());
        tab.getStyleClass().setAll("dock-tab");
        tab.setId("tab-" + panel.id());
        tab.setUserData(panel);
        tab.setMinWidth(Region.USE_PREF_SIZE);
        tab.setAccessibleRole(AccessibleRole.TAB_ITEM);
        tab.setOnAction(event -> open(panel));
        tab.addEventHandler(KeyEvent.KEY_PRESSED, this::walk);
        panel.count().ifPresent(count -> {
            Label badge = Labels.of("", "count-badge");
            panel.pending().ifPresent(pending -> pending.apply(badge));
            // The panel outlives the dock of a mode, and must not keep it.
            // isNotNull() would observe the scene weakly, and be collected while the dock is hidden.
            count.when(sceneProperty().map(_ -> true).orElse(false)).subscribe(number -> {
                badge.setText(String.valueOf(number));
                tab.setGraphic(number.intValue() > 0 ? badge : null);
            });
            tab.setContentDisplay(javafx.scene.control.ContentDisplay.RIGHT);
        });
        return tab;
    }

    private void walk(KeyEvent event) {
        int step = event.getCode() == KeyCode.LEFT ? -1 : event.getCode() == KeyCode.RIGHT ? 1 : 0;
        if (step != 0) {
            List<Panel> panels = List.copyOf(tabs.keySet());
            Panel next = panels.get(Math.floorMod(panels.indexOf(shown.get()) + step, panels.size()));
            open(next);
            Objects.requireNonNull(tabs.get(next)).requestFocus();
            event.consume();
        }
    }
}
