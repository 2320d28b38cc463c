package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The rules find nothing wrong with the settings that a plan has chosen, or has made needless.
class ChosenSettingsLawTest {
    private static final Path CASES = Path.of("src/test/resources/cases");
    /// These warn that a second power supply, fencing level or port shares a switch, network or power source with the first one or with
    /// the BMC. They report nothing until the plan adds the second one. Only more hardware ends them, which a plan buys only for a goal.
    private static final Set<String> PARTIAL_REDUNDANCY = Set.of("FEN-51", "DOM-10", "NET-06");

    @Test
    void holdsForSomeDrafts() throws IOException, UnusableFileException {
        assertLaw("chosen-settings", 3);
    }

    @Test
    @Tag("full")
    void holdsForManyDrafts() throws IOException, UnusableFileException {
        assertLaw("drafts", 12);
    }

    private static void assertLaw(String folder, int seeds) throws IOException, UnusableFileException {
        Map<String, Design> drafts = new LinkedHashMap<>();
        try (Stream<Path> files = Files.list(CASES.resolve(folder))) {
            for (Path file : files.sorted().toList()) {
                drafts.put(file.getFileName().toString(), GoalCases.parsed(Files.readString(file)));
            }
        }
        for (int seed = 0; seed < seeds; seed++) {
            drafts.put("seed " + seed, FirstDraft.of(seed).design());
        }
        List<String> violations = new ArrayList<>();
        drafts.forEach((name, draft) -> addedFindings(draft)
                .forEach(each -> violations.add("%s: %s %s %s%n".formatted(name, each.severity(), each.rule(), each.message()))));
        assertThat(violations).isEmpty();
    }

    private static List<Finding> addedFindings(Design draft) {
        List<Advice> advice = Advise.goals(draft).advice();
        if (advice.isEmpty()) {
            return List.of();
        }
        List<Finding> before = advice.getFirst().before().findings();
        return advice.getLast().after().findings().stream()
                .filter(each -> before.stream().noneMatch(old -> isSame(old, each, draft)))
                .filter(each -> !(PARTIAL_REDUNDANCY.contains(each.rule()) && each.severity() == Severity.WARNING && each.fixes()
                        .isEmpty()))
                .filter(each -> each.severity() != Severity.INFO || each.fixes().stream().anyMatch(fix -> !fix.choice())).toList();
    }

    /// A new node is a copy of its peers, so it also shares their findings. No other object may gain a finding that way.
    private static boolean isSame(Finding old, Finding now, Design draft) {
        boolean isAboutNewObjects = now.subjects().stream().noneMatch(draft.topology().elements()::contains);
        return old.rule().equals(now.rule()) && old.caseId().equals(now.caseId()) && old.severity() == now.severity()
                && (isAboutNewObjects || old.subjects().isEmpty() || !Collections.disjoint(old.subjects(), now.subjects()));
    }
}
