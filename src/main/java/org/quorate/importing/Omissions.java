package org.quorate.importing;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;

/// Recognises the lines with which an author marks that a text is shortened: `...`, `[...]`, `<snip>`.
public final class Omissions {

    private static final Pattern MARK = Pattern.compile("(?m)^[ \\t]*+(?:[\\[(]?(?:\\.{3,}+|\u2026)[\\])]?|[\\[<]snip[\\]>])[ \\t]*+$");

    private Omissions() {
    }

    public static boolean areIn(String text) {
        return MARK.matcher(text).find();
    }

    /// The parts that can be missing. A mark that is not indented omits whole objects.
    static Set<ClusterPart> parts(String text) {
        boolean isWithinObject = MARK.matcher(text).results().anyMatch(mark -> Character.isWhitespace(mark.group().charAt(0)));
        return EnumSet.complementOf(isWithinObject ? EnumSet.of(ClusterPart.NODES)
                : EnumSet.of(ClusterPart.NODES, ClusterPart.PARAMETERS, ClusterPart.OPERATIONS));
    }

    /// Blanks the marks.
    public static String without(String text) {
        return MARK.matcher(text).replaceAll("");
    }

    public static List<FileProblem> warnings(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size()).filter(index -> areIn(lines.get(index))).mapToObj(index -> new FileProblem(Severity.WARNING,
                index + 1, 0, "Text is omitted here, so findings about missing settings can be false. Import the complete text.")).toList();
    }
}
