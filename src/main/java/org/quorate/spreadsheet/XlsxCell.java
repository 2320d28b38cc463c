package org.quorate.spreadsheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.spreadsheet.Sheet.Line;

/// The text that a workbook's cell shows, and the doubts about it.
record XlsxCell(String text, CellDetails details) {

    static final XlsxCell EMPTY = new XlsxCell("", CellDetails.NONE);
    static final XlsxCell MERGED = EMPTY.with(Mark.MERGED);
    static final XlsxCell NO_RESULT = plain("=formula").with(Mark.NO_RESULT);

    /// The digits that spreadsheets show; later ones are rounding errors.
    private static final MathContext PRECISION = new MathContext(15);
    /// 31 December 9999.
    private static final int LAST_DAY = 2_958_465;
    private static final int SECONDS_PER_DAY = 86_400;
    private static final Pattern UNIT = Pattern.compile("(?i)(?<![a-z])[KMGT]i?B");
    private static final Pattern FIRST_NUMBER = Pattern.compile("\\d[\\d,]*(?:\\.\\d+)?");
    /// Stood between the old value and the new one.
    private static final Pattern LEFT_OVER = Pattern.compile("^(?:[-=]+>|[→,;/])|[,;/]$");

    static XlsxCell plain(String text) {
        return new XlsxCell(text, CellDetails.NONE);
    }

    XlsxCell with(Mark mark) {
        return new XlsxCell(text, details.with(mark));
    }

    static XlsxCell ofText(XlsxText stored, XlsxStyles.Style style) {
        String whole = Line.stripped(stored.whole());
        String valid = Line.stripped(stored.withoutStruck(style.isStruck()));
        if (whole.isEmpty()) {
            return EMPTY;
        }
        if (valid.equals(whole)) {
            String shown = Line.stripped(style.format().shown(whole));
            return shown.isEmpty() ? plain(whole).with(Mark.INVISIBLE) : new XlsxCell(shown, CellDetails.ofText(shown));
        }
        String rest = Line.stripped(LEFT_OVER.matcher(valid).replaceAll(""));
        return rest.isEmpty() ? plain(whole).with(Mark.STRUCK_THROUGH)
                : plain(Line.stripped(style.format().shown(rest))).with(Mark.PARTLY_STRUCK);
    }

    /// @param dayZero the time from which the workbook counts days
    static XlsxCell ofNumber(BigDecimal stored, CellFormat format, LocalDateTime dayZero) {
        BigDecimal number = stored.round(PRECISION).stripTrailingZeros();
        String digits = CellFormat.plain(number);
        CellFormat.Section section = format.sectionFor(number);
        if (section.isDate()) {
            double days = number.doubleValue();
            return plain(days < 0 || days > LAST_DAY ? digits : date(days, dayZero)).with(Mark.DATE);
        }
        String shown = Line.stripped(section.shown(number));
        Matcher unit = UNIT.matcher(shown);
        CellDetails quantity =
                new CellDetails(number.scale() > 0 ? Set.of(Mark.DECIMAL) : Set.of(), unit.find() ? digits + " " + unit.group() : digits);
        if (section.isConverted()) {
            return new XlsxCell(digits, quantity).with(Mark.CONVERTED);
        }
        if (shown.isEmpty()) {
            return number.signum() == 0 ? EMPTY : plain(digits).with(Mark.INVISIBLE);
        }
        Matcher shownNumber = FIRST_NUMBER.matcher(shown);
        if (section.shift() != 0 || !shownNumber.find()) {
            return plain(shown);
        }
        XlsxCell cell = new XlsxCell(shown, quantity);
        boolean isRounded = number.scale() > 0 && new BigDecimal(shownNumber.group().replace(",", "")).compareTo(number.abs()) != 0;
        return isRounded ? cell.with(Mark.ROUNDED) : cell;
    }

    /// Less than one day is a time.
    private static String date(double days, LocalDateTime dayZero) {
        LocalDateTime time = dayZero.plusSeconds(Math.round(days * SECONDS_PER_DAY));
        return days < 1 ? time.toLocalTime().toString() : time.toLocalDate().toString();
    }
}
