package org.quorate.app.widget.control;

import static org.quorate.text.Abbreviations.ELLIPSIS;

import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.InvalidationListener;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import org.quorate.text.Abbreviations;

/// Makes a label that is too narrow for its name show the part that differs from the other names.
///
/// The label keeps its whole text, for tooltips and screen readers. JavaFX shows as much of the beginning as fits before the label's
/// ellipsis string, so the rest of the abbreviation becomes that string.
public final class ShortNames {

    /// JavaFX rounds the widths of the parts.
    private static final double SLACK = 3;

    private ShortNames() {
    }

    /// @param names is asked only if the text does not fit
    public static <T extends Labeled> T in(T label, Supplier<Abbreviations> names) {
        return in(label, _ -> true, names);
    }

    /// The same for a label that also shows other texts. Those are cut at their end.
    public static <T extends Labeled> T in(T label, Predicate<String> isName, Supplier<Abbreviations> names) {
        InvalidationListener update = _ -> label.setEllipsisString(isName.test(label.getText()) ? ending(label, names) : ELLIPSIS);
        label.getStyleClass().add(Labels.NAME);
        label.setMinWidth(0);
        label.widthProperty().addListener(update);
        label.textProperty().addListener(update);
        label.fontProperty().addListener(update);
        label.graphicProperty().addListener(update);
        label.insetsProperty().addListener(update);
        return label;
    }

    public static double width(String text, Font font) {
        Text measured = new Text(text);
        measured.setFont(font);
        return measured.getLayoutBounds().getWidth();
    }

    private static String ending(Labeled label, Supplier<Abbreviations> names) {
        String name = label.getText();
        Font font = label.getFont();
        Node icon = label.getGraphic();
        double room = label.getWidth() - label.getInsets().getLeft() - label.getInsets().getRight() - SLACK
                - (icon == null ? 0 : icon.getLayoutBounds().getWidth() + label.getGraphicTextGap());
        if (room <= 0 || name.length() * font.getSize() <= room || width(name, font) <= room) {
            return ELLIPSIS;
        }
        return names.get().of(name, text -> width(text, font) <= room).map(text -> text.substring(text.indexOf(ELLIPSIS))).orElse(ELLIPSIS);
    }
}
