package org.quorate.app.legibility;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Cell;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.LayoutInfo;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.scene.text.TextLineInfo;
import javafx.stage.Window;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.legibility.Fault.Kind;
import org.quorate.app.widget.control.Labels;
import org.testfx.util.WaitForAsyncUtils;

/// Finds the text that a user cannot read in the frontmost window. Text on a canvas has its own law.
///
/// Only a name, a value or a cell of a table may be shortened. A name is a single word, or a label from [Labels#name].
public final class CutText {

    /// A name that fills a line of this many characters may continue on the next.
    private static final int LONG_WORD = 20;

    private record Painted(Node node, Clipping clipping) {
    }

    /// From back to front.
    private final List<Painted> painted = new ArrayList<>();
    private final Set<Fault> faults = new LinkedHashSet<>();
    private final Set<Node> viewportsWithMainButton = new HashSet<>();

    private CutText() {
    }

    /// Inspects the open popup, dialog or modal sheet, or else the window. Not on the JavaFX thread.
    public static List<Fault> inFrontOf(Window window) {
        return WaitForAsyncUtils.waitForAsyncFx(TimeUnit.SECONDS.toMillis(30), () -> {
            Window front = frontmost(window);
            Parent root = front.getScene().getRoot();
            List<Fault> faults = new ArrayList<>(in(sheet(front.getScene()).orElse(root)));
            boolean isDialog = front != window && root.lookup(".dialog-pane") != null;
            if (isDialog && (front.getWidth() > window.getWidth() || front.getHeight() > window.getHeight())) {
                faults.add(Fault.of(Kind.CLIPPED, "a dialog of " + front.getWidth() + " by " + front.getHeight(), root));
            }
            return faults;
        });
    }

    public static Window frontmost(Window window) {
        List<Window> open = Window.getWindows().stream().filter(each -> !(each instanceof Tooltip)).toList();
        return open.contains(window) ? open.getLast() : window;
    }

    /// The modal sheet or the search, which lie over the rest of their window.
    public static Optional<Node> sheet(Scene scene) {
        return Stream.of(".sheet-backdrop", ".finder").map(scene::lookup).filter(Objects::nonNull).findFirst();
    }

    /// Inspects one part of a window. On the JavaFX thread.
    public static List<Fault> in(Node part) {
        CutText check = new CutText();
        check.collect(part);
        for (int i = 0; i < check.painted.size(); i++) {
            check.inspect(i);
        }
        return List.copyOf(check.faults);
    }

    private void collect(Node node) {
        if (!node.isVisible() || node.getOpacity() == 0) {
            return;
        }
        if (node instanceof Text || node instanceof TextFlow || node instanceof Button || isOpaque(node) || Clipping.isViewport(node)) {
            painted.add(new Painted(node, Clipping.of(node)));
        }
        if (node instanceof Parent parent) {
            List<Node> children = new ArrayList<>(parent.getChildrenUnmodifiable());
            children.sort(Comparator.comparingDouble(Node::getViewOrder).reversed());
            children.forEach(this::collect);
        }
    }

    private void inspect(int index) {
        Node node = painted.get(index).node();
        Clipping clipping = painted.get(index).clipping();
        if (node instanceof Text text && !(text instanceof FontIcon)) {
            inspectText(text, index);
        } else if (node instanceof TextFlow flow) {
            String words = flow.getChildren().stream().filter(Node::isManaged)
                    .map(child -> child instanceof Text text ? text.getText() : " ").collect(Collectors.joining());
            inspectLines(words, flow.getLayoutInfo(), flow);
        } else if (node instanceof Button button && (button.isDefaultButton() || button.getStyleClass().contains("accent"))) {
            inspectMainButton(button, clipping);
        } else if (node.getClip() != null && Clipping.isViewport(node)) {
            clipping.cutBy().filter(cause -> cause != node)
                    .ifPresent(cause -> faults.add(Fault.of(Kind.CLIPPED, "the end of a scrolling area", node, cause)));
        }
    }

    private void inspectText(Text text, int index) {
        Clipping clipping = painted.get(index).clipping();
        Labeled label = text.getParent() instanceof Labeled parent && parent.getGraphic() != text ? parent : null;
        String whole = label == null ? text.getText() : label.getText();
        if (whole == null || whole.isBlank() || (text.getFill() instanceof Color ink && ink.getOpacity() == 0)) {
            return;
        }
        Optional<TextField> field = ancestor(text, TextField.class);
        if (field.isPresent() && label == null && clipping.cutBy().flatMap(cause -> ancestor(cause, TextField.class)).isPresent()) {
            // The caret reaches the rest of a value that is being edited.
            if (!field.get().isFocused() || field.get().getLength() == 0) {
                requireTooltip(whole, field.get());
            }
            return;
        }
        if (label != null && !withoutMnemonic(text.getText()).equals(withoutMnemonic(whole))) {
            if (mayBeShortened(label)) {
                requireTooltip(whole, label);
            } else {
                faults.add(Fault.of(Kind.SHORTENED, whole, label));
            }
        } else if (clipping.cutBy().isPresent()) {
            faults.add(Fault.of(Kind.CLIPPED, whole, text, clipping.cutBy().get()));
        } else if (text.getWrappingWidth() > 0) {
            inspectLines(text.getText(), text.getLayoutInfo(), text);
        }
        cover(index).ifPresent(cause -> faults.add(Fault.of(Kind.COVERED, whole, text, cause)));
    }

    private static String withoutMnemonic(String text) {
        return text.replace("_", "").strip();
    }

    private static boolean mayBeShortened(Labeled label) {
        boolean isValue = label.getParent() instanceof ChoiceBox || label.getParent() instanceof TextField;
        boolean isMarked = label.getStyleClass().contains(Labels.NAME)
                || (label.getParent() instanceof Labeled owner && owner.getStyleClass().contains(Labels.NAME));
        if (isValue || isMarked || label instanceof Cell) {
            return true;
        }
        boolean isInCell = ancestor(label, Cell.class).filter(cell -> !(cell instanceof ListCell)).isPresent();
        boolean isButton = label instanceof ButtonBase || label.getParent() instanceof ButtonBase;
        return isName(label.getText()) || (isInCell && !isButton);
    }

    /// One word that no dictionary has, such as `node1` or `web-ip`.
    private static boolean isName(String text) {
        return text.matches("\\S*[\\d_.:/-]\\S*");
    }

    private void requireTooltip(String whole, Node node) {
        if (Hover.tooltips(node).stream().noneMatch(tooltip -> tooltip.contains(whole.strip()))) {
            faults.add(Fault.of(Kind.NO_TOOLTIP, whole, node));
        }
    }

    private void inspectLines(String words, LayoutInfo layout, Node node) {
        for (TextLineInfo line : layout.getTextLines(false)) {
            int end = line.end();
            boolean isInWord = end > 0 && end < words.length() && Character.isLetterOrDigit(words.charAt(end - 1))
                    && Character.isLetterOrDigit(words.charAt(end));
            if (isInWord && end - line.start() < LONG_WORD) {
                faults.add(Fault.of(Kind.BROKEN_WORD, words, node));
            }
        }
    }

    /// In a list of cards that have a main button each, the first one counts.
    private void inspectMainButton(Button button, Clipping clipping) {
        Node viewport = button;
        while (viewport.getParent() != null && !Clipping.isViewport(viewport)) {
            viewport = viewport.getParent();
        }
        boolean isFirst = viewportsWithMainButton.add(viewport);
        if (clipping.cutBy().isPresent() || (isFirst && clipping.scrolledBy().isPresent())) {
            faults.add(Fault.of(Kind.MAIN_BUTTON_OUT_OF_VIEW, button.getText(), button));
        }
    }

    private Optional<Node> cover(int index) {
        Painted text = painted.get(index);
        for (Painted above : painted.subList(index + 1, painted.size())) {
            Bounds shared = Clipping.intersection(text.clipping().visible(), above.clipping().visible());
            boolean overlaps = shared.getWidth() > Clipping.SIDE_SLACK && shared.getHeight() > Clipping.LINE_SLACK;
            if (overlaps && covers(above.node(), text.node())) {
                return Optional.of(above.node());
            }
        }
        return Optional.empty();
    }

    private static boolean covers(Node above, Node text) {
        if (above instanceof Text other) {
            // The bounds of the spans of one paragraph overlap.
            Optional<TextFlow> paragraph = ancestor(other, TextFlow.class);
            boolean isSameParagraph = paragraph.isPresent() && paragraph.equals(ancestor(text, TextFlow.class));
            return !other.getText().isBlank() && !isSameParagraph && !isFrozenPart(above, text);
        }
        return isOpaque(above) && !isFrozenPart(above, text);
    }

    /// The cells of a table scroll under its first column and its heading.
    private static boolean isFrozenPart(Node above, Node text) {
        return Clipping.isInTable(above) && Clipping.isInTable(text);
    }

    private static boolean isOpaque(Node node) {
        if (!(node instanceof Region region) || region.getBackground() == null) {
            return false;
        }
        return region.getBackground().getFills().stream().map(BackgroundFill::getFill)
                .anyMatch(fill -> !(fill instanceof Color colour) || colour.getOpacity() > 0.5);
    }

    private static <T> Optional<T> ancestor(Node node, Class<T> type) {
        for (Node each = node; each != null; each = each.getParent()) {
            if (type.isInstance(each)) {
                return Optional.of(type.cast(each));
            }
        }
        return Optional.empty();
    }
}
