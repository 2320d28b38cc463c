package org.quorate.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.simulate.fencing.FencingLoss;

/// Applies remedies one after the other, each to the design that the one before it made: causes first, so that what follows from them needs
/// no remedy of its own.
public final class Fixer {

    private final Checker checker;

    public Fixer(Checker checker) {
        this.checker = checker;
    }

    /// Decides about a finding that offers remedies.
    public interface Decision {

        /// @param finding with at least one remedy
        /// @return empty: the finding stays
        Optional<Fix> on(Finding finding);
    }

    /// Applies the best remedy of each finding, unless only a person knows which one is right. Who names a rule has chosen its
    /// remedy, if there is just one. What would harm the fencing, as the remedies before it have left it, is for a person to decide, too.
    ///
    /// @param only ids of the rules whose findings are to be fixed; empty: all
    public Fixed fix(Design design, List<String> only) {
        return fix(design, only, finding -> Optional.of(finding.fixes().getFirst())
                .filter(fix -> !fix.choice() || !only.isEmpty() && finding.fixes().size() == 1), false);
    }

    /// Ends when no finding offers a remedy, or only such as were decided on.
    public Fixed fix(Design design, List<String> only, Decision decision) {
        return fix(design, only, decision, true);
    }

    private Fixed fix(Design design, List<String> only, Decision decision, boolean asked) {
        Design current = design;
        Set<FindingId> withheld = new HashSet<>();
        List<Correction> applied = new ArrayList<>();
        Set<FindingId> decided = new HashSet<>();
        List<Finding> findings = checker.check(design).findings();
        for (List<Finding> round = round(current, findings, only, decided); !round.isEmpty(); round = round(current, findings, only, decided)) {
            for (Finding planned : round) {
                Optional<Finding> open = findings.stream().filter(each -> each.id().equals(planned.id())).findFirst();
                if (open.isEmpty() || open.get().fixes().isEmpty() || !decided.add(planned.id())) {
                    continue;
                }
                Optional<Fix> fix = decision.on(open.get());
                Design changed = fix.isPresent() ? fix.get().edit().apply(current) : current;
                if (!changed.equals(current)) {
                    List<Finding> after = checker.check(changed).findings();
                    Correction correction = Correction.of(checker.rules(), open.get(), fix.orElseThrow(), findings, after);
                    if (!asked && (correction.harmsFencing(findings) || FencingLoss.isCaused(facts(current), facts(changed)))) {
                        withheld.add(planned.id());
                        continue;
                    }
                    applied.add(correction);
                    findings = after;
                    current = changed;
                }
            }
        }
        return new Fixed(current, applied, findings.stream().filter(finding -> isMeant(finding, only))
                .filter(finding -> isChoice(finding) || withheld.contains(finding.id())).toList());
    }

    /// those that offer remedies, the one whose remedy settles most first; see [ActivatingFixes] for those that wait unless their rule is named
    private List<Finding> round(Design design, List<Finding> findings, List<String> only, Set<FindingId> decided) {
        List<Finding> open = findings.stream().filter(finding -> !finding.fixes().isEmpty() && isMeant(finding, only))
                .filter(finding -> !decided.contains(finding.id()))
                .filter(finding -> !only.isEmpty() || ActivatingFixes.awaited(finding, findings).isEmpty()).toList();
        if (open.size() < 2) {
            return open;
        }
        Map<FindingId, Integer> left = new HashMap<>();
        open.forEach(finding -> left.put(finding.id(), left(design, finding)));
        return open.stream().sorted(ActivatingFixes.LAST.thenComparingInt(finding -> left.get(finding.id()))).toList();
    }

    private Facts facts(Design design) {
        return Facts.of(checker.described(design).topology());
    }

    private int left(Design design, Finding finding) {
        return isChoice(finding) ? Integer.MAX_VALUE : checker.check(finding.fixes().getFirst().edit().apply(design)).findings().size();
    }

    private static boolean isMeant(Finding finding, List<String> only) {
        return only.isEmpty() || only.stream().anyMatch(finding.rule()::equalsIgnoreCase);
    }

    private static boolean isChoice(Finding finding) {
        return finding.fixes().stream().findFirst().filter(Fix::choice).isPresent();
    }

    /// @param applied in order
    /// @param open    findings that are left because only a person knows which remedy is right
    public record Fixed(Design design, List<Correction> applied, List<Finding> open) {

        public Fixed {
            applied = List.copyOf(applied);
            open = List.copyOf(open);
        }
    }
}
