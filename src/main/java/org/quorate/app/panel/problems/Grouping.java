package org.quorate.app.panel.problems;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.model.Elements;
import org.quorate.rules.Cause;
import org.quorate.rules.FindingEntry;
import org.quorate.rules.RulePage;
import org.quorate.text.Count;

/// By what the findings of a design are put together.
enum Grouping {

    CAUSE("By cause", false) {
        @Override
        List<Part> parts(Judged judged) {
            Elements elements = judged.design().topology().elements();
            return judged.entries().stream().map(entry -> new Part(title(entry, elements), entry.findings(), entry.hasOneFix())).toList();
        }
    },
    OBJECT("By object", true) {
        @Override
        List<Part> parts(Judged judged) {
            return groups(judged,
                    finding -> finding.subjects().stream().findFirst().map(judged.names()::of).orElse("Whole design"));
        }
    },
    RULE("By rule", true) {
        @Override
        List<Part> parts(Judged judged) {
            return groups(judged, finding -> finding.rule()
                    + judged.checker().rules().page(finding.rule()).map(RulePage::title).map(title -> " " + title).orElse(""));
        }
    };

    private final String words;
    private final boolean open;

    /// @param open whether its groups are unfolded at first
    Grouping(String words, boolean open) {
        this.words = words;
        this.open = open;
    }

    /// @param title of the group
    /// @param hasOneFix whether the fix of the first finding resolves all of them
    record Part(String title, List<Finding> findings, boolean hasOneFix) {
    }

    abstract List<Part> parts(Judged judged);

    boolean isOpen() {
        return open;
    }

    @Override
    public String toString() {
        return words;
    }

    private static List<Part> groups(Judged judged, Function<Finding, String> title) {
        Map<String, List<Finding>> groups = judged.result().findings().stream()
                .collect(Collectors.groupingBy(title, LinkedHashMap::new, Collectors.toList()));
        List<Part> parts = new ArrayList<>();
        groups.forEach((name, findings) -> parts.add(new Part(name, findings, false)));
        return parts;
    }

    private static String title(FindingEntry entry, Elements elements) {
        if (entry.hasOneFix()) {
            return story(entry.causes().getFirst());
        }
        String others = entry.folded(elements).getFirst().others(elements)
                .orElse(Count.of(entry.findings().size() - 1, "related finding"));
        return entry.commonCause().orElse(Judged.sentence(entry.finding()) + ". " + others);
    }

    /// `fence-shop4 names shop04, which is no node. The fix also resolves 2 other findings`. Those stand below it: a message may be
    /// several sentences, and fits into no other one.
    private static String story(Cause cause) {
        int more = cause.consequences().size();
        return Judged.sentence(cause.finding()) + (more == 0 ? "" : ". The fix also resolves " + Count.of(more, "other finding"));
    }
}
