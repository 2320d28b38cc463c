package org.quorate.report;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.rules.Doubts;
import org.quorate.rules.Rules;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What findings and the pages of their rules say, short enough for a cell.
final class Wording {

    private static final int MOST_CHOICES = 3;
    private static final int MOST_LETTERS = 220;
    private static final int LONGEST_LIST = 52;
    private static final int ALWAYS_NAMED = 3;

    private Wording() {
    }

    static String remedy(Finding finding, Rules rules) {
        boolean isChoice = finding.fixes().stream().allMatch(Fix::choice);
        return finding.fixes().stream().limit(isChoice ? MOST_CHOICES : 1).map(Fix::label).reduce((one, other) -> one + ". Or: " + other)
                .map(labels -> isChoice ? "Possible fix, to be reviewed: " + labels : labels)
                .or(() -> rules.page(finding.rule()).map(page -> page.fix(finding)).map(Wording::firstParagraph))
                .map(text -> text + (text.endsWith(".") ? "" : "."))
                .orElse("");
    }

    /// What a finding leads to: in its own words, or else in those of its rule, which may not all hold for this design.
    static String harm(Finding finding, Rules rules) {
        return finding.because().isEmpty() ? rules.page(finding.rule()).map(page -> page.why(finding)).map(Wording::beginning)
                .map("In general: "::concat).orElse("")
                : String.join(" ", finding.because());
    }

    /// The rules of those findings that predictions do not follow, as a list in words.
    static Optional<String> doubted(List<Finding> findings, Rules rules, Facts facts) {
        return Optional.of(Doubts.among(findings, rules, facts).stream().map(Finding::rule).distinct().toList())
                .filter(ids -> !ids.isEmpty())
                .map(ids -> ids.size() > 1 ? Names.listed(ids)
                        : ids.getFirst() + rules.page(ids.getFirst()).map(page -> ": " + page.title()).orElse(""));
    }

    /// whole sentences, as many as are short together
    static String beginning(String markdown) {
        String text = "";
        for (String sentence : firstParagraph(markdown).split("(?<=\\.) (?=[A-Z])")) {
            if (!text.isEmpty() && text.length() + sentence.length() > MOST_LETTERS) {
                break;
            }
            text = (text + " " + sentence).strip();
        }
        return text;
    }

    private static String firstParagraph(String markdown) {
        return markdown.strip().split("\\R\\R", 2)[0]
                .replaceAll("`|\\*\\*", "").replaceAll("\\[([^\\]]*)]\\([^)]*\\)", "$1").replaceAll("\\s+", " ");
    }

    /// A line for the entries that a row also represents.
    static List<Html> others(Optional<String> others) {
        return others.<Html>map(text -> Html.of("small", "Also " + text + ".")).stream().toList();
    }

    /// Names services, or counts them if the names would fill a line.
    static String services(Collection<String> names) {
        String listed = Ranges.sorted(names);
        int count = Set.copyOf(names).size();
        return count > ALWAYS_NAMED && listed.length() > LONGEST_LIST ? Count.of(count, "service") : listed;
    }
}
