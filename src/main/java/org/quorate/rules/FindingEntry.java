package org.quorate.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.SimilarFindings;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FailureKind;
import org.quorate.model.PhysicalElement;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Represents one entry in a list of findings for people. It merges causes that need separate fixes, but only one explanation.
///
/// @param causes      at least one; the entry shows the finding and the fix of the first
/// @param commonCause a sentence without a full stop, if the findings have a cause that none of them states in full
public record FindingEntry(List<Cause> causes, Optional<String> commonCause) {

    /// Represents one finding of an entry, with the similar ones that are only counted.
    ///
    /// @param follows   whether it only follows from the cause of the entry
    /// @param reasons   those that no earlier part has given
    /// @param hasNewFix whether no earlier part has the same fix
    public record Part(SimilarFindings similar, boolean follows, List<String> reasons, boolean hasNewFix) {

        public Finding finding() {
            return similar.first();
        }
    }

    public FindingEntry {
        causes = List.copyOf(causes);
    }

    /// Puts each cause into exactly one entry. The worst entry comes first: by severity, with minor entries last, then by harm.
    ///
    /// @param causes the result of [Cause#of], or a part of it in the same order
    public static List<FindingEntry> of(List<Cause> causes, Facts facts, Rules rules) {
        List<Cause> rest = new ArrayList<>(causes);
        List<FindingEntry> entries = new ArrayList<>();
        takeAbsentNodes(rest, facts).ifPresent(entries::add);

        List<List<Cause>> byResource = Groups.of(rest, FindingEntry::pinnedResourceOrSelf);
        List<Finding> all = rest.stream().map(Cause::finding).toList();
        for (List<List<Cause>> alike : Groups.of(byResource, same -> kind(origin(same.getFirst().finding(), all, facts, rules)))) {
            Comparator<Cause> originsFirst = Comparator.comparing(cause -> cause.finding().has(Trait.ADVISED));
            entries.add(new FindingEntry(alike.stream().flatMap(List::stream).sorted(originsFirst).toList(), Optional.empty()));
        }

        IdentityHashMap<Cause, Integer> ranks = new IdentityHashMap<>();
        causes.forEach(cause -> ranks.put(cause, ranks.size()));
        entries.sort(Comparator.comparing(FindingEntry::severity).thenComparing(FindingEntry::isMinor)
                .thenComparing(entry -> !entry.harm(rules).equals(Optional.of(Harm.DATA_DAMAGED)))
                .thenComparingInt(entry -> entry.causes.stream().mapToInt(ranks::get).min().orElseThrow()));
        return List.copyOf(entries);
    }

    private static Optional<FindingEntry> takeAbsentNodes(List<Cause> causes, Facts facts) {
        AbsentNodes absent = new AbsentNodes(facts, causes.stream().map(Cause::finding).toList());
        List<Cause> taken = new ArrayList<>();
        List<Cause> leftOver = new ArrayList<>();
        List<Cause> others = new ArrayList<>();
        for (Cause cause : causes) {
            if (absent.areReportedBy(cause.finding())) {
                taken.add(cause);
            } else if (absent.areOnlyUsersOf(cause.finding())) {
                leftOver.add(cause);
            } else {
                others.add(cause);
            }
        }
        taken.addAll(leftOver);
        if (taken.size() < 2) {
            return Optional.empty();
        }
        causes.clear();
        causes.addAll(others);
        long count = taken.stream().flatMap(Cause::findings).count();
        return Optional.of(new FindingEntry(taken, Optional.of(absent.description() + ", which causes " + Count.of(count, "finding"))));
    }

    private static Object pinnedResourceOrSelf(Cause cause) {
        Finding finding = cause.finding();
        return finding.has(Trait.ONE_PLACE) && !finding.subjects().isEmpty() ? finding.subjects().getFirst() : new Object();
    }

    /// Findings of one kind share their explanation. Each missed goal has its own cause.
    private static Object kind(Finding finding) {
        return finding.counterexample().isPresent() ? finding.id()
                : List.of(finding.rule(), finding.caseId(), finding.severity(), finding.has(Trait.NO_GOAL));
    }

    /// Returns the finding that says of each node in an outage why it cannot be fenced after such a failure, or else the given finding.
    private static Finding origin(Finding finding, List<Finding> all, Facts facts, Rules rules) {
        if (!finding.has(Trait.ADVISED) || !finding.has(Trait.FENCING_METHOD)) {
            return finding;
        }
        Optional<FailureKind> failure = FailureList.of(facts).kind(finding.subjects().getFirst());
        List<Finding> origins = all.stream().filter(other -> other.severity() == finding.severity() && failure.isPresent()
                && rules.check(other.rule()).orElse(null) instanceof OutageRule rule && rule.declaration().failureKind.equals(failure))
                .toList();
        Set<ElementId> explained = origins.stream().flatMap(other -> other.subjects().stream()).collect(Collectors.toSet());
        boolean isExplained = finding.subjects().stream().filter(id -> facts.topology().find(id, PhysicalElement.class).isEmpty())
                .allMatch(explained::contains);
        return isExplained && !origins.isEmpty() ? origins.getFirst() : finding;
    }

    /// Returns the finding whose fix the entry shows.
    public Finding finding() {
        return causes.getFirst().finding();
    }

    /// Returns all its findings, [#finding] first.
    public List<Finding> findings() {
        return causes.stream().flatMap(Cause::findings).toList();
    }

    /// Returns all its findings with what each adds to the earlier ones. The first part starts with [#finding].
    public List<Part> parts(Elements elements, Rules rules) {
        Set<String> given = new HashSet<>();
        List<Part> parts = new ArrayList<>();
        for (SimilarFindings similar : folded(elements)) {
            Finding first = similar.first();
            if (!kind(first).equals(kind(finding())) || causes.stream().map(Cause::finding).noneMatch(first::equals)) {
                // What is worse than its cause keeps its impact. The message of a missed goal has that already.
                boolean isWorse = first.severity().compareTo(finding().severity()) < 0 && first.counterexample().isEmpty();
                parts.add(new Part(similar, true, isWorse ? first.because() : List.of(), false));
                continue;
            }
            String fix = first.fixes().isEmpty() ? rules.page(first.rule()).map(page -> page.fix(first)).orElse("")
                    : first.fixes().stream().map(Fix::label).collect(Collectors.joining());
            List<String> reasons = first.because().stream().filter(given::add).toList();
            parts.add(new Part(similar, false, reasons, given.add(fix)));
        }
        return parts;
    }

    /// Whether its findings are general advice, or concern only failures that no goal covers. A fix that `fix` applies unasked is not.
    public boolean isMinor() {
        return findings().stream().allMatch(each -> (each.has(Trait.GENERAL_ADVICE) || each.has(Trait.NO_GOAL))
                && each.severity() != Severity.ERROR && each.fixes().stream().allMatch(Fix::choice));
    }

    /// Returns all its findings, with similar ones folded. The first group starts with [#finding].
    public List<SimilarFindings> folded(Elements elements) {
        if (commonCause.isEmpty()) {
            return SimilarFindings.of(findings(), elements);
        }
        // The common cause already names what differs between them.
        return Groups.of(findings(), each -> List.of(each.rule(), each.severity(), each.caseId())).stream().map(SimilarFindings::new)
                .toList();
    }

    /// Returns the worst severity of its findings.
    public Severity severity() {
        return findings().stream().map(Finding::severity).min(Comparator.naturalOrder()).orElseThrow();
    }

    /// Returns the worst harm of its findings with that severity. Empty: their rules state none.
    public Optional<Harm> harm(Rules rules) {
        Severity worst = severity();
        return findings().stream().filter(each -> each.severity() == worst)
                .map(each -> each.has(Trait.ENDANGERS_DATA) ? Optional.of(Harm.DATA_DAMAGED)
                        : rules.page(each.rule()).flatMap(RulePage::harm))
                .flatMap(Optional::stream).min(Comparator.naturalOrder());
    }

    /// Whether the fix of [#finding] resolves all its findings.
    public boolean hasOneFix() {
        return causes.size() == 1;
    }
}
