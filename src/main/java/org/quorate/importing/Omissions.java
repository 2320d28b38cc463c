package org.quorate.importing;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.corosync.CorosyncConf;
import org.quorate.corosync.CorosyncConfReader;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.pcs.ClusterConfig;
import org.quorate.model.ClusterPart;

/// Recognises the lines with which an author marks that a text is shortened: `...`, `[...]`, `<snip>`.
public final class Omissions {

    private static final Pattern MARK = Pattern.compile("(?m)^[ \\t]*+(?:[\\[(]?(?:\\.{3,}+|\u2026)[\\])]?|[\\[<]snip[\\]>])[ \\t]*+$");
    private static final CorosyncConf.Comment AS_COMMENT = new CorosyncConf.Comment("# <snip>");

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

    /// Whether the marks can hide options, nodes or votes of Corosync: one is in a section that has them, or such a section is missing.
    static boolean hideCorosyncSettings(NamedText file) throws UnusableFileException {
        if (!areIn(file.text()) || ClusterConfig.is(file.text())) {
            return areIn(file.text());
        }
        CorosyncConf conf = CorosyncConfReader.read(file.name(), MARK.matcher(file.text()).replaceAll(AS_COMMENT.text()));
        return Stream.of("totem", "nodelist", "quorum").map(conf::sections)
                .anyMatch(sections -> sections.isEmpty() || sections.stream().anyMatch(Omissions::hasMark));
    }

    private static boolean hasMark(CorosyncConf.Item item) {
        return item instanceof CorosyncConf.Section section ? section.items().stream().anyMatch(Omissions::hasMark)
                : item.equals(AS_COMMENT);
    }

    /// Blanks the marks.
    static String without(String text) {
        return MARK.matcher(text).replaceAll("");
    }

    static List<FileProblem> warnings(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size()).filter(index -> areIn(lines.get(index))).mapToObj(index -> new FileProblem(Severity.WARNING,
                index + 1, 0, "Text is omitted here, so findings about missing settings can be false. Import the complete text.")).toList();
    }
}
