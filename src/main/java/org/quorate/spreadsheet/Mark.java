package org.quorate.spreadsheet;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.finding.Severity;

/// A property of a cell that its text does not show. A mark with a message is reported in every column that is imported.
enum Mark {

    /// A number whose point is known to mark decimals.
    DECIMAL,
    /// Shown with fewer decimals than it has.
    ROUNDED,
    /// Merged with the cell to its left.
    MERGED,
    /// Merged with the cell above.
    CONTINUED,
    /// A formula that sums up its own column.
    SUM,
    STRUCK_THROUGH(Severity.WARNING, true, "The value is struck through."),
    INVISIBLE(Severity.WARNING, true, "The format of the cell hides the value."),
    FORMULA_ZERO(Severity.WARNING, true, "A formula gives 0 if it refers to an empty cell. If 0 is correct, enter it as a value."),
    NOT_FOUND(Severity.WARNING, true, "A formula has found no value."),
    NOTHING_ABOVE(Severity.WARNING, true, "The row above has no value to repeat."),
    DATE(Severity.ERROR, true, "The cell contains a date. Format it as text, and enter the value again."),
    /// Concerns only names and labels. A size or a count is the same in any notation.
    CONVERTED(Severity.ERROR, true, "The cell shows a fraction or a power of ten. Format it as text, and enter the value again."),
    ERROR(Severity.ERROR, true, "The formula has an error. Correct it, or enter the value."),
    NO_RESULT(Severity.ERROR, true, "The formula has no saved result. Open the workbook in a spreadsheet program, and save it."),
    PARTLY_STRUCK(Severity.WARNING, false, "is imported without the text that is struck through."),
    DITTO(Severity.INFO, false, "is repeated from the row above.");

    /// In English, in other languages, and in LibreOffice. A column that is too narrow shows only `#`.
    private static final Pattern ERROR_VALUE = Pattern.compile("#[\\p{Lu}¡¿][\\p{Lu}/0_]+[!?]|(?:Err|Fehler):\\d{3}|#{4,}");
    private static final Pattern NOT_AVAILABLE = Pattern.compile("#N/?[ADV]");

    private final Severity severity;
    private final boolean voidsValue;
    private final String message;

    Mark() {
        this(Severity.INFO, false, "");
    }

    /// @param message a sentence if the mark voids the value; otherwise the end of a sentence about the cell
    Mark(Severity severity, boolean voidsValue, String message) {
        this.severity = severity;
        this.voidsValue = voidsValue;
        this.message = message;
    }

    /// The error of a formula remains as a text in a CSV file, and where values were pasted.
    static Optional<Mark> ofText(String text) {
        if (NOT_AVAILABLE.matcher(text).matches()) {
            return Optional.of(NOT_FOUND);
        }
        return ERROR_VALUE.matcher(text).matches() ? Optional.of(ERROR) : Optional.empty();
    }

    Severity severity() {
        return severity;
    }

    boolean voidsValue() {
        return voidsValue;
    }

    String message() {
        return message;
    }
}
