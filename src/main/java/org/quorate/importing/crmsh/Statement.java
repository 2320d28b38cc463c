package org.quorate.importing.crmsh;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.ShellLines;

/// One logical line in crmsh's syntax.
///
/// @param firstLine counted from 1
/// @param isCutOff  whether the text ends where a continuation line is expected
/// @param optionLines the line of each `name=`, for a statement of several lines
record Statement(String text, int firstLine, int lastLine, boolean isCutOff, Map<String, Integer> optionLines) {

    private static final Pattern OPTION = Pattern.compile("(?<!\\S)([^\\s=]++)=");

    /// Joins continuation lines, and leaves out blank lines.
    ///
    /// @param firstLine the number of the text's first line
    static List<Statement> split(String text, int firstLine) {
        List<String> lines = text.lines().toList();
        List<Statement> statements = new ArrayList<>();
        StringBuilder joined = new StringBuilder();
        int first = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            boolean continues = line.endsWith("\\");
            joined.append(continues ? line.substring(0, line.length() - 1) : line).append(' ');
            if (!continues || i + 1 == lines.size()) {
                if (i > first || !line.isEmpty()) {
                    statements.add(new Statement(joined.toString().strip(), firstLine + first, firstLine + i, continues,
                            i > first ? optionLines(lines.subList(first, i + 1), firstLine + first) : Map.of()));
                }
                joined.setLength(0);
                first = i + 1;
            }
        }
        return statements;
    }

    /// Splits a listing, in which web pages double the line breaks. Blank lines after a backslash end an object only before the next one.
    static List<Statement> ofListing(String text) {
        List<String> lines = new ArrayList<>(text.stripTrailing().lines().toList());
        int previous = 0;
        for (int i = 1; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty()) {
                if (lines.get(previous).stripTrailing().endsWith("\\") && !line.startsWith("#") && !ShellLines.isCrmStatement(line)) {
                    Collections.fill(lines.subList(previous + 1, i), "\\");
                }
                previous = i;
            }
        }
        return split(String.join("\n", lines), 1);
    }

    private static Map<String, Integer> optionLines(List<String> lines, int firstLine) {
        Map<String, Integer> found = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            int line = firstLine + i;
            OPTION.matcher(lines.get(i)).results().forEach(option -> found.putIfAbsent(option.group(1), line));
        }
        return found;
    }

    /// Records the lines of an object that this statement defines, unless it has them.
    void locate(Part object) {
        if (object.line() == 0) {
            CrmObject.descendants(object).filter(part -> part.name().equals("nvpair"))
                    .forEach(pair -> pair.at(optionLines.getOrDefault(pair.get("name").orElse(""), firstLine)));
            object.at(firstLine);
        }
    }

    /// A reason for a comment, and for a message that crmsh has printed.
    Optional<SkipReason> skipReason() {
        if (text.isEmpty() || text.startsWith("#") || text.startsWith(CrmConfiguration.STOP + " ")) {
            return Optional.of(SkipReason.COMMENT);
        }
        return Optional.of(SkipReason.COMMAND_OUTPUT).filter(_ -> text.startsWith("INFO: ") || text.startsWith("WARNING: "));
    }

    boolean isSkipped() {
        return skipReason().isPresent();
    }

    /// Its first word, in lower case.
    String keyword() {
        return text.split("\\s", 2)[0].toLowerCase(Locale.ROOT);
    }
}
