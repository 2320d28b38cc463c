package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;

/// One thing to correct.
///
/// @param finding      whose remedy it is
/// @param consequences other findings with the same cause: they go when it is corrected as it was probably meant
public record Cause(Finding finding, List<Finding> consequences) {

    /// How many elements may be looked at, all trials together. In a design so large that this does not suffice, some
    /// consequences stand for themselves.
    private static final int EFFORT = 6_000;

    public Cause {
        consequences = List.copyOf(consequences);
    }

    /// Groups the findings of a design, by trying each remedy. Every finding is in one group; the group with the worst one comes first.
    public static List<Cause> of(Checker checker, Design design, CheckResult result) {
        List<Finding> findings = result.findings();
        List<Finding> configured = findings.stream().filter(each -> each.counterexample().isEmpty()).toList();
        IdentityHashMap<Finding, FindingId> origins = origins(configured, checker.rules(), design);
        List<Cause> causes =
                new ArrayList<>(byFix(checker, design, configured.stream().filter(each -> !origins.containsKey(each)).toList()));
        configured.stream().filter(origins::containsKey).forEach(each -> addBelow(causes, each, Optional.ofNullable(origins.get(each))));
        // Trials of fixes do not simulate goals, so a missed goal names the finding that reports its cause.
        findings.forEach(finding -> finding.counterexample().ifPresent(example -> addBelow(causes, finding, example.reportedBy())));
        IdentityHashMap<Finding, Integer> places = new IdentityHashMap<>();
        findings.forEach(finding -> places.put(finding, places.size()));
        causes.sort(Comparator.comparingInt(cause -> cause.findings().mapToInt(places::get).min().orElseThrow()));
        return List.copyOf(causes);
    }

    /// Maps the findings without a fix to those that explain them.
    private static IdentityHashMap<Finding, FindingId> origins(List<Finding> findings, Rules rules, Design design) {
        IdentityHashMap<Finding, FindingId> origins = new IdentityHashMap<>();
        for (Finding own : findings) {
            if (rules.check(own.rule()).orElse(null) instanceof RequirementRule rule) {
                findings.stream().filter(other -> other.fixes().isEmpty() && rule.explains(own, other, design))
                        .forEach(other -> origins.put(other, own.id()));
            }
        }
        return origins;
    }

    private static void addBelow(List<Cause> causes, Finding finding, Optional<FindingId> origin) {
        for (int i = 0; i < causes.size(); i++) {
            Cause cause = causes.get(i);
            if (origin.filter(id -> cause.findings().map(Finding::id).anyMatch(id::equals)).isPresent()) {
                causes.set(i, new Cause(cause.finding, Stream.concat(cause.consequences.stream(), Stream.of(finding)).toList()));
                return;
            }
        }
        causes.add(new Cause(finding, List.of()));
    }

    private static List<Cause> byFix(Checker checker, Design design, List<Finding> findings) {
        if (findings.size() < 2) {
            return findings.stream().map(finding -> new Cause(finding, List.of())).toList();
        }
        Set<String> rules = findings.stream().map(Finding::rule).collect(Collectors.toSet());
        IdentityHashMap<Edit, List<Finding>> remaining = new IdentityHashMap<>();
        Function<Edit, List<Finding>> checkAfter = edit -> {
            Design changed = edit.apply(design);
            return checker.findings(changed, Facts.withoutFixes(changed.topology(), Optional.empty()), rules);
        };
        List<Cause> trials = findings.stream().filter(finding -> correction(finding).isPresent())
                .sorted(Comparator.comparing(Cause::isChoice))
                .limit(affordableTrials(design))
                .map(finding -> tried(finding, findings, remaining.computeIfAbsent(correction(finding).orElseThrow(), checkAfter)))
                .sorted(Comparator.comparingInt((Cause cause) -> cause.consequences().size()).reversed()).toList();
        Set<Finding> placed = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Cause> causes = new ArrayList<>();
        Stream.concat(trials.stream(), findings.stream().map(finding -> new Cause(finding, List.of()))).forEach(cause -> {
            if (placed.add(cause.finding())) {
                causes.add(new Cause(cause.finding(), cause.consequences().stream().filter(placed::add).toList()));
            }
        });
        return causes;
    }

    /// A single trial of a very large design costs almost as much as its check, and groups little.
    private static int affordableTrials(Design design) {
        int trials = EFFORT / Math.max(1, design.topology().elements().size());
        return trials > 1 ? trials : 0;
    }

    /// The finding, then its consequences.
    public Stream<Finding> findings() {
        return Stream.concat(Stream.of(finding), consequences.stream());
    }

    private static boolean isChoice(Finding finding) {
        return finding.meant().isEmpty() && finding.fixes().getFirst().choice();
    }

    /// A choice counts if it has no alternative.
    private static Optional<Edit> correction(Finding finding) {
        return finding.meant().or(() -> finding.fixes().stream().limit(1).filter(fix -> !fix.choice() || finding.fixes().size() == 1)
                .map(Fix::edit).findFirst());
    }

    private static Cause tried(Finding finding, List<Finding> findings, List<Finding> left) {
        if (left.stream().map(Finding::id).anyMatch(finding.id()::equals)) {
            return new Cause(finding, List.of());
        }
        Set<String> open = left.stream().map(Cause::about).collect(Collectors.toSet());
        return new Cause(finding, findings.stream().filter(other -> other != finding && !open.contains(about(other)))
                // a choice is one of several designs, so what it settles for other objects has a cause of its own
                .filter(other -> !isChoice(finding) || other.subjects().stream().limit(1).allMatch(finding.subjects()::contains))
                // what is worse and has a remedy of its own does not hide below one that happens to settle it
                .filter(other -> finding.meant().isPresent() || other.fixes().isEmpty()
                        || other.severity().compareTo(finding.severity()) >= 0).toList());
    }

    /// A finding that is worded anew, since it counts one less, is still there.
    public static String about(Finding finding) {
        return finding.rule() + " " + finding.subjects().stream().findFirst();
    }
}
