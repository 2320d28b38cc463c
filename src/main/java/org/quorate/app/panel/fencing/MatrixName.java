package org.quorate.app.panel.fencing;

import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Labeled;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.text.Abbreviations;

/// Lets the names in the fencing matrix give way in a narrow panel, so that the result column stays in view. Several names wrap, and
/// only a very long name is shortened.
final class MatrixName {

    private static final double LONG_NAME_WIDTH = 120;
    /// The icon, its gap and the padding.
    private static final double TRIMMINGS = 36;

    private MatrixName() {
    }

    /// @param names those from which a shortened name must differ
    static <T extends Labeled> T of(T label, Supplier<Abbreviations> names) {
        String[] words = label.getText().split(" ");
        ShortNames.in(label, _ -> words.length == 1, names);
        label.fontProperty().subscribe(font -> {
            double widest = Stream.of(words).mapToDouble(word -> ShortNames.width(word, font)).max().orElse(0);
            label.setMinWidth(Math.ceil(Math.min(widest, LONG_NAME_WIDTH)) + TRIMMINGS);
            label.setWrapText(words.length > 1 && widest <= LONG_NAME_WIDTH);
        });
        return label;
    }
}
