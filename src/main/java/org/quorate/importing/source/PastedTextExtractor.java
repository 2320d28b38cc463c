package org.quorate.importing.source;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;

/// Extracts configurations from pasted text, such as a terminal screen, a quoted mail or a report with several outputs. Each
/// configuration keeps its line numbers: all other lines become blank.
final class PastedTextExtractor {

    private static final Pattern DECLARATION = Pattern.compile("\\s+<\\?xml[^<>]*\\?>");

    private PastedTextExtractor() {
    }

    /// @return the configurations; a text in which there is none comes back as it is, with an error if the cause is known
    static Source of(NamedText file) {
        NamedText plain = new NamedText(file.name(), withoutBlanksBefore(file.text()));
        return isPlain(plain.text()) ? new Source(List.of(plain), List.of()) : PastedText.read(plain);
    }

    /// an XML declaration must stand at the very beginning
    static String withoutBlanksBefore(String text) {
        Matcher declaration = DECLARATION.matcher(text);
        return declaration.lookingAt() ? declaration.group().replaceAll("[^\\r\\n]", " ") + text.substring(declaration.end()) : text;
    }

    /// Whether nothing can stand around the configuration, which is told without a look at each line.
    private static boolean isPlain(String text) {
        Form form = Form.of(text);
        if (form == Form.CIB) {
            String end = text.substring(Math.max(0, text.length() - 200)).stripTrailing();
            return end.endsWith(">") && text.indexOf('\u201d') < 0 && !text.contains("\n\u00a0");
        }
        return form == Form.DESIGN || form == Form.INVENTORY || form == Form.EMPTY;
    }
}
