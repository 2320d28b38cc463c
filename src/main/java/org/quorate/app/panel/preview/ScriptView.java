package org.quorate.app.panel.preview;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.util.UndoUtils;
import org.quorate.export.ExportResult;
import org.quorate.model.ElementId;

/// A text with line numbers and colours, whose lines lead to the elements that they come from. Long lines wrap on the screen only.
public final class ScriptView extends CodeArea {

    /// lines that stay visible above the first command, or the first marked line
    private static final int CONTEXT = 2;

    private ExportResult shown = new ExportResult("", List.of(), List.of());
    private Set<ElementId> marked = Set.of();
    private Highlight coloured = Highlight.SHELL;
    private final Function<String, Optional<Node>> sign;
    private int top;
    /// the line at which the text opens
    private int opening;
    private boolean keepsPlace;
    private boolean clicked;
    /// whether what is marked was chosen by a click in the text
    private boolean pointed;
    /// whether the text shows what is marked
    private boolean styled;

    /// @param go selects elements
    ScriptView(Consumer<Collection<ElementId>> go) {
        this("script", go, _ -> Optional.empty());
    }

    /// @param sign what stands between a line and its number
    public ScriptView(String id, Consumer<Collection<ElementId>> go, Function<String, Optional<Node>> sign) {
        this.sign = sign;
        setId(id);
        getStyleClass().add("script");
        setEditable(false);
        // The default undo history would keep every text that was ever shown.
        setUndoManager(UndoUtils.noOpUndoManager());
        setWrapText(true);
        // CodeArea consumes Tab even if it is read-only.
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB && !event.isControlDown()) {
                requestFocusTraversal(event.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
                event.consume();
            }
        });
        setParagraphGraphicFactory(this::number);
        // a view without a size cannot scroll: the line waits until the panel is laid out
        heightProperty().subscribe((before, now) -> {
            if (before.doubleValue() == 0 && now.doubleValue() > 0) {
                Platform.runLater(() -> scroll(top));
            }
        });
        addEventHandler(MouseEvent.MOUSE_CLICKED, event -> {
            if (event.getClickCount() == 1 && getSelectedText().isEmpty()) {
                clicked = true;
                origin(getCurrentParagraph() + 1).ifPresent(origin -> go.accept(origin.elements()));
                clicked = false;
            }
        });
    }

    /// Stays at the line to which the user has moved the caret, unless the text is of another kind.
    ///
    /// @param firstLine where the text opens otherwise, counted from 0
    public void show(ExportResult result, Highlight highlight, int firstLine) {
        if (!result.text().equals(shown.text())) {
            boolean stays = highlight == coloured && keepsPlace && getCurrentParagraph() != opening;
            int line = stays ? getCurrentParagraph() : firstLine;
            opening = firstLine;
            keepsPlace = true;
            replace(StyledScript.of(result.text(), highlight));
            moveTo(Math.min(line, getParagraphs().size() - 1), 0);
            scroll(line - CONTEXT);
            styled = false;
        }
        coloured = highlight;
        shown = result;
    }

    /// Lets the next text open at its beginning.
    void forgetPlace() {
        keepsPlace = false;
    }

    public void removeText() {
        show(new ExportResult("", List.of(), List.of()), Highlight.SHELL, 0);
    }

    /// Marks the lines of some elements and brings the first into view, unless a click in the text has chosen them: the line stays under the
    /// pointer then.
    public void mark(Set<ElementId> ids) {
        boolean other = !ids.equals(marked);
        if (!other && styled) {
            return;
        }
        if (styled) {
            origins(marked).forEach(origin -> style(origin, List.of()));
        }
        pointed = other ? clicked : pointed;
        marked = ids;
        styled = true;
        origins(marked).forEach(origin -> style(origin, List.of("marked")));
        origins(marked).stream().findFirst().filter(_ -> !pointed).ifPresent(origin -> scroll(origin.firstLine() - 1 - CONTEXT));
    }

    /// Brings a line to the top.
    ///
    /// @param line counted from 0
    public void scroll(int line) {
        top = Math.clamp(line, 0, getParagraphs().size() - 1);
        if (getHeight() > 0) {
            showParagraphAtTop(top);
        }
    }

    private void style(ExportResult.Origin origin, Collection<String> style) {
        for (int line = origin.firstLine(); line <= origin.lastLine() && line <= getParagraphs().size(); line++) {
            setParagraphStyle(line - 1, Stream.concat(style.stream(), StyledScript.indentationStyle(getText(line - 1)).stream()).toList());
        }
    }

    private List<ExportResult.Origin> origins(Set<ElementId> ids) {
        return shown.origins().stream().filter(origin -> origin.elements().stream().anyMatch(ids::contains)).toList();
    }

    /// the narrowest of the ranges that hold the line
    private Optional<ExportResult.Origin> origin(int line) {
        return shown.origins().stream().filter(origin -> origin.firstLine() <= line && line <= origin.lastLine())
                .min(java.util.Comparator.comparingInt(origin -> origin.lastLine() - origin.firstLine()));
    }

    private Node number(int paragraph) {
        Label number = new Label(Integer.toString(paragraph + 1));
        number.getStyleClass().add("line-number");
        return sign.apply(getParagraph(paragraph).getText()).<Node>map(mark -> {
            HBox line = new HBox(number, mark);
            line.getStyleClass().add("signed-line");
            return line;
        }).orElse(number);
    }
}
