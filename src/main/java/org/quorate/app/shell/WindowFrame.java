package org.quorate.app.shell;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.binding.DoubleBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.value.ObservableValue;
import javafx.event.ActionEvent;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Buttons;

/// The regions of the window: side bar at the left, canvas, tabs below it, tabs at the right. Only the canvas grows with
/// the window; where it would become too small, side bar and lower tabs fold by themselves.
public final class WindowFrame extends BorderPane {

    private static final double FOLD_SIDE_BELOW = 1180;
    private static final double FOLD_LOWER_BELOW = 760;
    private static final double LEAST_CANVAS = 380;
    private static final double LEAST_CANVAS_HEIGHT = 260;
    /// in a narrower window the panels at the sides take less, so that names in the drawing can be read
    private static final double NARROW_BELOW = 1400;
    private static final double SIDE = 212;
    private static final double NARROW_SIDE = 180;
    private static final double RIGHT = 376;
    private static final double NARROW_RIGHT = 328;
    /// fits a script of 80 columns, and its controls in two rows
    private static final double WIDE_RIGHT = 676;
    /// Beside a wide panel, the side bar folds if the canvas would be narrower than this.
    private static final double ROOMY_CANVAS = 640;

    private final SideBar side;
    private final TabDock lower;
    private final TabDock right;
    private final Region canvas;
    private final Divider sideLine;
    private final Divider lowerLine;
    private final Divider rightLine;
    private final VBox rightRail = new VBox();
    private final BorderPane regions = new BorderPane();
    private final BorderPane middle = new BorderPane();
    private final StackPane pages = new StackPane();
    private final ReadOnlyBooleanWrapper regionsShown = new ReadOnlyBooleanWrapper();
    /// the height of the lower panels after and before they have asked for room
    private double grown;
    private double ungrown;
    /// whether the panel at the right is a wide one, and the width that the other kind of panel had last
    private boolean isWide;
    private double otherWidth = WIDE_RIGHT;
    /// whether the side bar is folded only to make room for a wide panel
    private boolean sideYields;

    /// @param sidePanels  those at the left
    /// @param lowerPanels those below the canvas
    /// @param rightPanels those at the right
    public WindowFrame(Region canvas, List<Panel> sidePanels, List<Panel> lowerPanels, List<Panel> rightPanels) {
        this.canvas = canvas;
        side = new SideBar(sidePanels);
        lower = new TabDock(lowerPanels, true);
        right = new TabDock(rightPanels, false);
        sideLine = new Divider(Side.LEFT, SIDE, NARROW_SIDE, 420, () -> side.setFolded(!side.foldedProperty().get()));
        lowerLine = new Divider(Side.BOTTOM, 216, 100, 600, () -> lower.setFolded(!lower.foldedProperty().get()));
        rightLine = new Divider(Side.RIGHT, RIGHT, 280, 900, this::widenRight);
        rightRail.getStyleClass().addAll("rail", "right-rail");
        rightPanels.forEach(panel -> rightRail.getChildren().add(Buttons.icon("rail-" + panel.id(), panel.icon(), panel.title(), () -> open(panel))));
        right.addButton(Buttons.icon("fold-right", "mdi2c-chevron-right", "Collapse the panels", () -> foldRight(true)));
        List.of(rightRail, rightLine, right).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        foldRight(false);
        arrange();
        List.of(side, lower, right).forEach(region -> region.addEventHandler(KeyEvent.KEY_PRESSED, this::leave));
        sideLine.sizeProperty().subscribe(size -> sizeSide());
        side.foldedProperty().subscribe(folded -> sizeSide());
        side.foldedProperty().subscribe((_, folded) -> {
            sideYields = false;
            if (folded && getScene() != null && isWithin(getScene().getFocusOwner(), side)) {
                canvas.requestFocus();
            }
        });
        lowerLine.sizeProperty().subscribe(size -> sizeLower());
        lower.foldedProperty().subscribe(folded -> sizeLower());
        rightLine.sizeProperty().subscribe(_ -> sizeRight());
        right.shownProperty().subscribe((_, panel) -> followRight(panel));
        // without what stands beside them all
        pages.widthProperty().subscribe((before, now) -> crossing(before, now, FOLD_SIDE_BELOW, side::setFolded));
        pages.widthProperty().subscribe((before, now) -> crossing(before, now, NARROW_BELOW, narrow -> {
            sideLine.set(narrow ? NARROW_SIDE : SIDE);
            if (isWide) {
                otherWidth = narrow ? NARROW_RIGHT : RIGHT;
            } else {
                rightLine.set(narrow ? NARROW_RIGHT : RIGHT);
            }
        }));
        pages.widthProperty().subscribe((_, _) -> shareWidth());
        heightProperty().subscribe((before, now) -> crossing(before, now, FOLD_LOWER_BELOW, lower::setFolded));
    }

    private void arrange() {
        canvas.setMinSize(0, 0);
        middle.setCenter(canvas);
        regions.setCenter(middle);
        takeBack();
        setCenter(pages);
    }

    /// Shows other things around the canvas, until [#takeBack].
    ///
    /// @param panels at the right; none: the canvas has their room, too
    /// @return by which these panels are shown
    public Consumer<Panel> lend(Region above, Region below, List<Panel> panels) {
        if (panels.isEmpty()) {
            middle.setTop(above);
            middle.setBottom(below);
            regions.setLeft(null);
            regions.setRight(null);
            return _ -> { };
        }
        TabDock dock = new TabDock(panels, false);
        dock.fill();
        dock.getStyleClass().add("mode-dock");
        fix(dock, 400, Side.RIGHT);
        middle.setTop(above);
        middle.setBottom(below);
        regions.setLeft(null);
        regions.setRight(dock);
        return dock::open;
    }

    /// Shows something in the place of the canvas and of all around it, until [#takeBack].
    ///
    /// @param panels at the right
    /// @param share  of the width that they take
    /// @return by which these panels are shown
    public Consumer<Panel> lend(Region page, List<Panel> panels, double share) {
        TabDock dock = new TabDock(panels, false);
        dock.fill();
        DoubleBinding width = pages.widthProperty().multiply(share);
        dock.minWidthProperty().bind(width);
        dock.prefWidthProperty().bind(width);
        dock.maxWidthProperty().bind(width);
        middle.setCenter(page);
        middle.setTop(null);
        middle.setBottom(null);
        regions.setLeft(null);
        regions.setRight(dock);
        return dock::open;
    }

    /// Folds the panels at the left to their icons, or unfolds them.
    public void foldSide(boolean fold) {
        sideYields = false;
        side.setFolded(fold);
    }

    /// Whether the panels at the left are folded for another reason than a wide panel at the right.
    public boolean isSideFoldedByChoice() {
        return side.foldedProperty().get() && !sideYields;
    }

    /// Returns to an earlier [choice][#isSideFoldedByChoice], as far as the panel at the right leaves room.
    public void restoreSide(boolean fold) {
        foldSide(fold);
        shareWidth();
    }

    /// Folds the panels at the right to their icons, or unfolds them.
    public void foldRight(boolean fold) {
        if (fold && getScene() != null && isWithin(getScene().getFocusOwner(), right)) {
            canvas.requestFocus();
        }
        rightRail.setVisible(fold);
        rightLine.setVisible(!fold);
        if (right.isVisible() == fold) {
            right.setVisible(!fold);
            shareWidth();
        }
    }

    public void foldLower(boolean fold) {
        lower.setFolded(fold);
    }

    public boolean isLowerFolded() {
        return lower.foldedProperty().get();
    }

    public boolean isRightFolded() {
        return rightRail.isVisible();
    }

    public ReadOnlyBooleanProperty sideFoldedProperty() {
        return side.foldedProperty();
    }

    /// Keeps panels below the canvas and at the right out of sight, by their ids.
    public void conceal(Set<String> panels) {
        lower.conceal(panels);
        right.conceal(panels);
        rightRail.getChildren().forEach(button -> button.setDisable(panels.contains(button.getId().substring("rail-".length()))));
    }

    /// Shows what belongs around the canvas.
    public void takeBack() {
        middle.setCenter(canvas);
        middle.setTop(null);
        middle.setBottom(new VBox(lowerLine, lower));
        regions.setLeft(new HBox(side, sideLine));
        regions.setRight(new HBox(rightLine, right, rightRail));
    }

    /// Switches the panels at the right between their usual width and all that the canvas can spare.
    private void widenRight() {
        double usual = isWide ? WIDE_RIGHT : pages.getWidth() < NARROW_BELOW ? NARROW_RIGHT : RIGHT;
        double spare = pages.getWidth() - side.getWidth() - LEAST_CANVAS;
        rightLine.set(rightLine.sizeProperty().get() == usual ? Math.max(usual, spare) : usual);
    }

    /// Wide panels and the others each keep their own width.
    private void followRight(Panel shown) {
        if (shown.isWide() != isWide) {
            isWide = shown.isWide();
            double former = rightLine.sizeProperty().get();
            rightLine.set(otherWidth);
            otherWidth = former;
            shareWidth();
        }
    }

    /// Folds the side bar while a wide panel needs its room.
    private void shareWidth() {
        double canvasWidth = pages.getWidth() - sideLine.sizeProperty().get() - rightLine.sizeProperty().get();
        boolean needsRoom = isWide && right.isVisible() && canvasWidth < ROOMY_CANVAS;
        if (needsRoom && !side.foldedProperty().get()) {
            side.setFolded(true);
            sideYields = true;
        } else if (!needsRoom && sideYields) {
            side.setFolded(pages.getWidth() < FOLD_SIDE_BELOW);
            sideYields = false;
        }
        sizeRight();
    }

    /// Keeps the notes in the bar below a diagram, or else at the foot of the frame.
    public void showNotes(Region notes, ObservableValue<DesignView> view) {
        VBox own = new VBox();
        setBottom(own);
        Runnable place = () -> {
            boolean showsView = regionsShown.get() && middle.getCenter() == canvas;
            Pane parent = view.getValue().foot().filter(_ -> showsView).map(ViewFoot::notes).orElse(own);
            if (notes.getParent() != parent) {
                parent.getChildren().add(notes);
            }
        };
        List.of(view, regionsShown, middle.centerProperty()).forEach(state -> state.subscribe(_ -> place.run()));
    }

    /// Shows a page instead of the regions.
    public void showPage(Region page) {
        pages.getChildren().setAll(page);
        regionsShown.set(false);
    }

    /// Where a page was shown, the keyboard goes to the canvas.
    public void showRegions() {
        if (!regionsShown.get()) {
            pages.getChildren().setAll(regions);
            regionsShown.set(true);
            canvas.requestFocus();
        }
    }

    /// Puts the panels into the regions around the canvas, which are empty until then: the drawing is to be seen first.
    public void fill() {
        side.fill();
        lower.fill();
        right.fill();
    }

    /// Whether there is a design to work on, and no page in its place.
    public ReadOnlyBooleanProperty regionsShownProperty() {
        return regionsShown.getReadOnlyProperty();
    }

    /// Shows a panel, wherever it stands, and gives it the keyboard.
    public void open(Panel panel) {
        reveal(panel);
        if (panel.content().getScene() != null) {
            panel.takeFocus();
        }
    }

    /// Shows a panel, wherever it stands.
    public void reveal(Panel panel) {
        if (lower.holds(panel)) {
            lower.open(panel);
        } else if (right.holds(panel)) {
            foldRight(false);
            right.open(panel);
        } else if (side.holds(panel)) {
            side.open(panel);
        }
    }

    /// Makes the panels below the canvas higher where they are lower than wanted; the canvas keeps its minimum. With 0 they are as high as before,
    /// unless the user has set their height since.
    public void makeRoomBelow(double height) {
        double present = lowerLine.sizeProperty().get();
        if (present != grown) {
            ungrown = present;
        }
        lowerLine.set(height == 0 ? ungrown : Math.max(present, Math.min(height + TabDock.STRIP, getHeight() - LEAST_CANVAS_HEIGHT)));
        grown = lowerLine.sizeProperty().get();
    }

    /// Esc in a panel leads back to the canvas, unless something in the panel has a use for it.
    private void leave(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            enter(canvas);
            event.consume();
        }
    }

    /// Gives the keyboard to the next region.
    ///
    /// @param step      1 or -1
    /// @param questions come after the canvas
    public void walk(int step, List<Node> questions) {
        List<Node> stops = Stream.<Stream<? extends Node>>of(Stream.of(side, canvas), questions.stream(), Stream.of(right, lower, sideLine, rightLine, lowerLine),
                        Optional.ofNullable(getLeft()).stream()).<Node>flatMap(each -> each)
                .filter(stop -> stop.getScene() != null).toList();
        Node owner = getScene().getFocusOwner();
        int at = 0;
        for (int i = 0; i < stops.size(); i++) {
            at = isWithin(owner, stops.get(i)) ? i : at;
        }
        Node next = stops.get(Math.floorMod(at + step, stops.size()));
        if (questions.contains(next)) {
            // it goes with its answer
            next.addEventFilter(ActionEvent.ACTION, _ -> canvas.requestFocus());
            Optional.ofNullable(next.lookup(".button")).ifPresent(Node::requestFocus);
        } else {
            enter(next);
        }
    }

    private void enter(Node stop) {
        if (stop == right) {
            foldRight(false);
            right.shownProperty().get().takeFocus();
        } else if (stop == lower) {
            open(lower.shownProperty().get());
        } else if (stop == side) {
            side.setFolded(false);
            side.shownPanel().takeFocus();
        } else {
            stop.requestFocus();
        }
    }

    /// Whether a node is a region or in it.
    public static boolean isWithin(@Nullable Node node, Node region) {
        for (Node each = node; each != null; each = each.getParent()) {
            if (each == region) {
                return true;
            }
        }
        return false;
    }

    /// Folds when the size falls below the limit and unfolds when it grows beyond it; between, what the user did stays.
    private static void crossing(Number before, Number now, double limit, Consumer<Boolean> fold) {
        boolean was = before.doubleValue() > 0 && before.doubleValue() < limit;
        boolean is = now.doubleValue() < limit;
        if (now.doubleValue() > 0 && was != is) {
            fold.accept(is);
        }
    }

    private void sizeSide() {
        boolean folded = side.foldedProperty().get();
        sideLine.setVisible(!folded);
        sideLine.setManaged(!folded);
        fix(side, folded ? SideBar.RAIL : sideLine.sizeProperty().get(), Side.LEFT);
        sizeRight();
    }

    /// A wide panel leaves the canvas its least width.
    private void sizeRight() {
        double wanted = rightLine.sizeProperty().get();
        double spare = Math.max(NARROW_RIGHT, pages.getWidth() - side.getPrefWidth() - LEAST_CANVAS);
        fix(right, isWide ? Math.min(wanted, spare) : wanted, Side.RIGHT);
    }

    private void sizeLower() {
        boolean folded = lower.foldedProperty().get();
        lowerLine.setDisable(folded);
        fix(lower, folded ? TabDock.STRIP : lowerLine.sizeProperty().get(), Side.BOTTOM);
    }

    private static void fix(Region region, double size, Side side) {
        if (side.isVertical()) {
            region.setMinWidth(size);
            region.setPrefWidth(size);
            region.setMaxWidth(size);
        } else {
            region.setMinHeight(size);
            region.setPrefHeight(size);
            region.setMaxHeight(size);
        }
    }
}
