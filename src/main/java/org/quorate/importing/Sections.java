package org.quorate.importing;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.cib.CibSections;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;
import org.quorate.model.ClusterPart;

/// Sections of a CIB, as `cibadmin --query --scope resources` prints one.
final class Sections {

    private static final String DECLARATION = "<\\?xml[^<>\\n]*\\?>";
    private static final Pattern SECTION = Pattern.compile("<(" + String.join("|", CibSections.all()) + ")[\\s/>]");
    private static final Pattern FIRST = Pattern.compile("\\s*+(?:" + DECLARATION + "\\s*+)?" + SECTION.pattern());

    private Sections() {
    }

    static boolean is(String text) {
        return FIRST.matcher(text).lookingAt();
    }

    /// Whether two texts have no section in common.
    static boolean differ(String one, String other) {
        return Collections.disjoint(names(one), names(other));
    }

    private static Set<String> names(String text) {
        return SECTION.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    /// Wraps the sections in one element, without changing their lines.
    static String document(String text) {
        return opened(text) + "</configuration>";
    }

    private static String opened(String text) {
        return "<configuration>" + text.replaceAll(DECLARATION, "").stripTrailing();
    }

    static CibDraft read(String text) {
        CibDraft draft = CibDraft.ofParts();
        try {
            Optional<XmlElement> whole = XmlText.tryParse(document(text));
            // the added end tag must not get the blame for a text that ends early
            XmlElement configuration = whole.isPresent() ? whole.get() : XmlText.parse(opened(text));
            for (XmlElement section : configuration.children()) {
                List<ClusterPart> parts = ClusterPart.in(section.name());
                if (parts.isEmpty() || !draft.unknown().containsAll(parts)) {
                    draft.tell(Severity.ERROR, line(text, text.lastIndexOf("<" + section.name())),
                            "<%s> %s.".formatted(section.name(), parts.isEmpty() ? "is not a CIB section. Put it inside its section"
                                    : "appears twice. Join the two, or remove one"));
                } else {
                    parts.forEach(draft::says);
                    section.children().forEach(child -> draft.section(section.name()).add(Part.of(child)));
                }
            }
            String rest = text.substring(text.lastIndexOf('>') + 1).stripLeading();
            draft.lines().applied(1, line(text, text.lastIndexOf('>')));
            rest.lines().findFirst().ifPresent(first -> draft.unread(line(text, text.length() - rest.length()), first));
        } catch (UnusableFileException malformed) {
            malformed.problems().forEach(problem -> draft.tell(Severity.ERROR, problem.line(), problem.message()));
            draft.lines().rejectedWithPrevious(1, (int) text.lines().count());
        }
        return draft;
    }

    private static int line(String text, int position) {
        return 1 + (int) text.chars().limit(position).filter(c -> c == '\n').count();
    }
}
