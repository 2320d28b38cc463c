package org.quorate.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Ordered;

/// What a rule says to people: the one place for its title, severity, reason, remedy and source.
///
/// The text is Markdown in a fixed form: a heading with id and title, a list with severity, kind and harm, a summary of one line,
/// then the sections `Why`, `Remedy` (or `Fix`), `When to ignore`, `Examples` (two items, `Bad:` and `Good:`) and `Source`.
///
/// @param harm     what follows when the rule is not kept; a rule of others may not say it
/// @param sections texts by heading, in their order
/// @param markdown the whole page, without case ids
public record RulePage(String id, String title, Severity severity, Kind kind, Optional<Harm> harm, String summary,
                       Map<String, String> sections, String markdown) {

    /// The pattern of the id in a page.
    public static final String ID = "[A-Z]{3,4}-\\d\\d";
    static final List<String> SECTIONS = List.of("Why", "Remedy", "When to ignore", "Examples", "Source");

    private static final Pattern HEAD = Pattern.compile(
            "# (?<id>" + ID + ") (?<title>.+)\n\n- Severity: (?<severity>\\w+)\n- Kind: (?<kind>[\\w ]+)\n"
                    + "(?:- Harm: (?<harm>[\\w-]+)\n)?\n(?<summary>.+)\n");
    private static final Pattern SECTION = Pattern.compile("^## (.+)\n\n([\\s\\S]*?)(?=\n*^## |\\s*\\z)", Pattern.MULTILINE);
    private static final Pattern EXAMPLES = Pattern.compile("- Bad: (?<bad>.+)\n- Good: (?<good>.+)");

    /// Who looks after the rule.
    public enum Kind {
        /// `check` judges designs by it
        CHECK("design check"),
        /// it speaks of what an export does: a design cannot break it, the exporters keep it
        EXPORT("kept by the exporters"),
        /// `check` judges designs by it, because a team asks for it
        HOUSE("house rule");

        private final String term;

        Kind(String term) {
            this.term = term;
        }

        public String term() {
            return term;
        }
    }

    public RulePage {
        sections = Ordered.copyOf(sections);
    }

    /// @throws IllegalArgumentException if the text has not the form of a page
    public static RulePage parse(String markdown) {
        Matcher head = HEAD.matcher(markdown);
        if (!head.lookingAt()) {
            throw new IllegalArgumentException("a rule page must begin with a heading, severity, kind and summary; found: "
                    + markdown.lines().findFirst().orElse(""));
        }
        String id = head.group("id");
        Map<String, String> sections = new LinkedHashMap<>();
        Matcher section = SECTION.matcher(markdown);
        while (section.find()) {
            sections.put(section.group(1).equals("Fix") ? "Remedy" : section.group(1), section.group(2).strip());
        }
        if (!List.copyOf(sections.keySet()).equals(SECTIONS)) {
            throw new IllegalArgumentException(id + " has the sections " + sections.keySet() + "; expected " + SECTIONS);
        }
        return new RulePage(id, head.group("title"), severity(id, head.group("severity")), kind(id, head.group("kind")),
                Optional.ofNullable(head.group("harm")).map(word -> harm(id, word)), head.group("summary"), sections,
                PageSection.withoutCaseIds(markdown));
    }

    /// The page of a rule, `/rules/ID.md` where the class comes from.
    static RulePage load(Class<?> from, String id) {
        try (InputStream text = from.getResourceAsStream("/rules/" + id + ".md")) {
            if (text == null) {
                throw new IllegalStateException("missing rule page /rules/" + id + ".md");
            }
            return parse(new String(text.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Harm harm(String id, String word) {
        return Harm.parse(word).orElseThrow(() -> new IllegalArgumentException(id + " has the unknown harm " + word));
    }

    private static Severity severity(String id, String word) {
        return Severity.parse(word).orElseThrow(() -> new IllegalArgumentException(id + " has the unknown severity " + word));
    }

    private static Kind kind(String id, String term) {
        for (Kind kind : Kind.values()) {
            if (kind.term().equals(term)) {
                return kind;
            }
        }
        throw new IllegalArgumentException(id + " has the unknown kind " + term);
    }

    public String why() {
        return PageSection.withoutCaseIds(section("Why"));
    }

    public String fix() {
        return PageSection.withoutCaseIds(section("Remedy"));
    }

    /// Why one finding matters.
    public String why(Finding finding) {
        return new PageSection(section("Why")).of(finding);
    }

    /// What to do about one finding.
    public String fix(Finding finding) {
        return new PageSection(section("Remedy")).of(finding);
    }

    /// Returns the fix for one of the rule's cases; empty if the page has no item for it.
    public Optional<String> fixOfCase(String caseId) {
        return new PageSection(section("Remedy")).ofCase(caseId);
    }

    public String whenToIgnore() {
        return section("When to ignore");
    }

    public String bad() {
        return example("bad");
    }

    public String good() {
        return example("good");
    }

    public String source() {
        return section("Source");
    }

    private String section(String heading) {
        return sections.getOrDefault(heading, "");
    }

    private String example(String which) {
        Matcher examples = EXAMPLES.matcher(section("Examples"));
        if (!examples.matches()) {
            throw new IllegalStateException(id + " needs one Bad and one Good example");
        }
        return examples.group(which);
    }
}
