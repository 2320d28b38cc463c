package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.finding.Finding;

/// Selects the text for one finding from a section of a rule page.
///
/// An item for some cases ends with their ids in a comment: `- **Clone:** Colocate the address with the clone. <!-- case: clone -->`.
record PageSection(String text) {

    private static final Pattern CASE_IDS = Pattern.compile(" <!-- case: [\\w, -]+ -->");
    private static final Pattern BY_CASE = Pattern.compile("(?m)^- (?:\\*\\*[^*]+\\*\\* )?(?<text>.+) <!-- case: (?<ids>[\\w, -]+) -->$");

    /// Returns Markdown for readers, who never see case ids.
    static String withoutCaseIds(String markdown) {
        return CASE_IDS.matcher(markdown).replaceAll("");
    }

    /// Returns the first item for the finding, else the text outside the list, else the whole section.
    String of(Finding finding) {
        return finding.caseId().flatMap(this::ofCase).orElseGet(() -> {
            String common = BY_CASE.matcher(text).replaceAll("").strip();
            return common.isEmpty() ? withoutCaseIds(text) : common;
        });
    }

    Optional<String> ofCase(String id) {
        return byCase(id).map(found -> found.group("text"));
    }

    /// Returns the cases that have an item.
    List<String> caseIds() {
        return BY_CASE.matcher(text).results().flatMap(PageSection::caseIds).toList();
    }

    private static Stream<String> caseIds(MatchResult item) {
        return Stream.of(item.group("ids").split(",")).map(String::strip);
    }

    private Optional<MatchResult> byCase(String id) {
        return BY_CASE.matcher(text).results().filter(item -> caseIds(item).anyMatch(id::equals)).findFirst();
    }
}
