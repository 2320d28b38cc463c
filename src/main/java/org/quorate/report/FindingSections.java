package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Elements;
import org.quorate.rules.ActivatingFixes;
import org.quorate.rules.FindingEntry;
import org.quorate.rules.Harm;
import org.quorate.text.Count;
import org.quorate.text.Sentence;

/// Lists the findings as `check` does: those to fix in a table, and the others in a list.
final class FindingSections {

    static final String FIXES = "Required fixes";

    private final Review review;
    private final Elements elements;

    FindingSections(Review review) {
        this.review = review;
        elements = review.design().topology().elements();
    }

    List<Html> fixes() {
        List<FindingEntry> entries = review.corrections();
        Table table = new Table().numbers("No.", 4).column("Finding and impact", 54).column("Fix", 28).column("Owner", 9).column("Done", 5);
        String heading = "";
        int number = 1;
        for (FindingEntry entry : entries) {
            if (!heading.equals(heading(entry))) {
                heading = heading(entry);
                table.group(heading);
            }
            table.row(Table.number(Integer.toString(number++)), finding(entry), fix(entry), Table.blank(),
                    Html.of("td", Table.box()).styled("tick"));
        }
        return entries.isEmpty() ? List.of() : List.of(Html.of("div", Html.of("h2", FIXES + ", worst first"), table.html("correct")).styled(
                "fixes"));
    }

    private String heading(FindingEntry entry) {
        return Sentence.capitalised(entry.severity().word()) + "s" + entry.harm(review.rules()).map(harm -> ": " + danger(harm)).orElse("");
    }

    /// None of it has happened yet.
    private static String danger(Harm harm) {
        return switch (harm) {
            case DATA_DAMAGED -> "data is at risk";
            case RECOVERY_HANGS -> "recovery can hang";
            case NEEDLESS_FENCING -> "a node can be fenced unnecessarily";
            case WRONG_PLACE -> "a service can run on the wrong node or stay stopped";
        };
    }

    private List<Object> finding(FindingEntry entry) {
        return List.of(Sign.of(entry.severity()).orElse(Sign.WARNING).html(), Html.of("b", entry.finding().message()),
                Html.of("small", Wording.harm(entry.finding(), review.rules()) + " ", others(entry), rules(entry)));
    }

    private List<Object> others(FindingEntry entry) {
        List<Object> parts = new ArrayList<>();
        entry.commonCause().ifPresent(cause -> parts.add(cause + ". "));
        for (FindingEntry.Part part : entry.parts(elements, review.rules())) {
            if (!part.finding().equals(entry.finding())) {
                parts.addAll(List.of(Html.of("br"), "Related: " + part.finding().message() + " "));
                part.reasons().forEach(reason -> parts.add(reason + " "));
            }
            part.similar().others(elements).ifPresent(others -> parts.add("Also " + others + ". "));
        }
        return parts;
    }

    static Html rules(FindingEntry entry) {
        return Html.of("span", String.join(", ", entry.findings().stream().map(Finding::rule).distinct().toList())).styled("rule");
    }

    private List<Object> fix(FindingEntry entry) {
        List<Object> parts = new ArrayList<>(List.of(remedies(entry)));
        if (!entry.hasOneFix()) {
            int others = entry.causes().size() - 1;
            parts.add(Html.of("small", Count.of(others, "more finding here needs its own fix.",
                    "more findings here need their own fixes.")));
        }
        if (isLast(entry)) {
            parts.add(Html.of("div", Html.of("b", "Fix last: "), "this fix makes the cluster act on its configuration."));
        }
        return parts;
    }

    private String remedies(FindingEntry entry) {
        return entry.parts(elements, review.rules()).stream().filter(FindingEntry.Part::hasNewFix)
                .map(part -> Wording.remedy(part.finding(), review.rules())).collect(Collectors.joining(" "));
    }

    /// Whether the entry's fix is dangerous while the other findings are open.
    boolean isLast(FindingEntry entry) {
        return ActivatingFixes.is(entry.finding()) && review.corrections().size() > 1;
    }

    /// What is no mistake, but must be known before signing.
    List<Html> notes() {
        List<Html> lines = new ArrayList<>();
        for (FindingEntry entry : review.notes()) {
            Finding finding = entry.finding();
            lines.add(Html.of("li", finding.message() + " ", finding.because().stream().map(sentence -> sentence + " ").toList(),
                    Html.of("small", "Fix: " + remedies(entry) + " ", others(entry), rules(entry))));
        }
        PasswordNote.of(review).ifPresent(lines::add);
        boolean isInfo = review.notes().stream().allMatch(entry -> entry.severity() == Severity.INFO);
        String heading = isInfo ? "Info findings" : "Findings that do not hold up the signature";
        return lines.isEmpty() ? List.of() : List.of(Html.of("h2", heading), Html.of("ul", lines));
    }
}
