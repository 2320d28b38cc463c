package org.quorate.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.SimilarFindings;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.LocationConstraint;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Represents one entry in a list of findings for people. It merges causes that need separate fixes, but only one decision.
///
/// @param causes      at least one; the entry shows the finding and the fix of the first
/// @param commonCause a sentence without a full stop, if the findings have a cause that none of them states in full
public record FindingEntry(List<Cause> causes, Optional<String> commonCause) {

    /// Identifies what several findings say about the placement of one resource.
    private sealed interface Topic {}

    private record ConstraintsOf(String rule, Optional<String> caseId, LocationConstraint.Subject resource) implements Topic {}

    private record OnePlace(ElementId resource) implements Topic {}

    public FindingEntry {
        causes = List.copyOf(causes);
    }

    /// Puts each cause into exactly one entry. The worst entry comes first: by severity, with general advice last, then by harm.
    ///
    /// @param causes the result of [Cause#of], or a part of it in the same order
    public static List<FindingEntry> of(List<Cause> causes, Facts facts) {
        List<Cause> rest = new ArrayList<>(causes);
        List<FindingEntry> entries = new ArrayList<>();
        takeAbsentNodes(rest, facts).ifPresent(entries::add);

        Elements elements = facts.topology().elements();
        Map<Topic, List<Cause>> byTopic = new LinkedHashMap<>();
        for (List<Cause> similar : SimilarFindings.group(rest, Cause::finding, elements)) {
            Optional<Topic> topic = similar.size() > 1 ? Optional.empty() : topic(similar.getFirst().finding(), elements);
            if (topic.isPresent()) {
                byTopic.computeIfAbsent(topic.get(), _ -> new ArrayList<>()).addAll(similar);
            } else {
                entries.add(new FindingEntry(similar, Optional.empty()));
            }
        }
        byTopic.values().forEach(same -> entries.add(new FindingEntry(same, Optional.empty())));

        IdentityHashMap<Cause, Integer> ranks = new IdentityHashMap<>();
        causes.forEach(cause -> ranks.put(cause, ranks.size()));
        entries.sort(Comparator.comparingInt(entry -> entry.causes.stream().mapToInt(ranks::get).min().orElseThrow()));
        return List.copyOf(entries);
    }

    public static FindingEntry of(Cause cause) {
        return new FindingEntry(List.of(cause), Optional.empty());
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

    private static Optional<Topic> topic(Finding finding, Elements elements) {
        if (finding.has(Trait.ONE_PLACE)) {
            return finding.subjects().stream().findFirst().map(OnePlace::new);
        }
        return finding.subjects().stream().findFirst().flatMap(elements::find).filter(LocationConstraint.class::isInstance)
                .map(location -> new ConstraintsOf(finding.rule(), finding.caseId(), ((LocationConstraint) location).subject()));
    }

    /// Returns the finding whose fix the entry shows.
    public Finding finding() {
        return causes.getFirst().finding();
    }

    /// Returns all its findings, [#finding] first.
    public List<Finding> findings() {
        return causes.stream().flatMap(Cause::findings).toList();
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
                .flatMap(each -> rules.page(each.rule()).flatMap(RulePage::harm).stream()).min(Comparator.naturalOrder());
    }

    /// Whether the fix of [#finding] resolves all its findings.
    public boolean hasOneFix() {
        return causes.size() == 1;
    }
}
