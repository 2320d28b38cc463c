package org.quorate.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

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
        /// @param prices  tells why one of its fixes is unsafe
        /// @return empty: the finding stays
        Optional<Fix> on(Finding finding, Function<Fix, List<Price>> prices);
    }

    /// Applies the best remedy of each finding, unless only a person knows which one is right. Who names a rule has chosen its
    /// remedy, if there is just one. An unsafe fix is never applied.
    ///
    /// @param only ids of the rules whose findings are to be fixed; empty: all
    public Fixed fix(CheckedDesign start, List<String> only) {
        return fixSafely(start, finding -> isMeant(finding, only), !only.isEmpty());
    }

    /// Applies the safe automatic fixes of some findings, including those that a fix reveals.
    public Fixed fixMatching(CheckedDesign start, Predicate<Finding> only) {
        return fixSafely(start, only, false);
    }

    private Fixed fixSafely(CheckedDesign start, Predicate<Finding> only, boolean takesOnlyChoice) {
        Decision best = (finding, _) -> Optional.of(finding.fixes().getFirst())
                .filter(fix -> !fix.choice() || takesOnlyChoice && finding.fixes().size() == 1);
        // Failures and goals take longest, so they are simulated after each fix only if several fixes together make one worse.
        Run quick = new Run(start, only, best, Optional.of((_, before, after) -> ChangeGuard.ofFixWithoutFailures(before, after)));
        Fixed fixed = quick.finish();
        boolean keepsGoals = keepsGoals(start, fixed);
        if (keepsGoals && !quick.keepsPlacement()) {
            fixed = new Run(start, only, best, Optional.of(ChangeGuard::ofFixWithoutGoals)).finish();
            keepsGoals = keepsGoals(start, fixed);
        }
        return keepsGoals ? fixed : new Run(start, only, best, Optional.of(ChangeGuard::ofFix)).finish();
    }

    private static boolean keepsGoals(CheckedDesign start, Fixed fixed) {
        return fixed.applied().isEmpty() || ChangeGuard.keepsGoals(start, fixed.checked());
    }

    /// Applies what is decided, safe or not. Ends when no finding offers a remedy, or only such as were decided on.
    public Fixed fix(CheckedDesign start, List<String> only, Decision decision) {
        return new Run(start, finding -> isMeant(finding, only), decision, Optional.empty()).finish();
    }

    private interface Guard {
        ChangeGuard of(Finding finding, CheckedDesign before, CheckedDesign after);
    }

    /// The designs around consecutive fixes whose rules are all exempt, or all not.
    private record Stretch(CheckedDesign before, CheckedDesign after, boolean isExempt) {
    }

    /// The state of one series of fixes.
    private final class Run {

        private final Predicate<Finding> only;
        private final Decision decision;
        /// Empty if a person decides.
        private final Optional<Guard> guard;
        private final List<Stretch> stretches = new ArrayList<>();
        private final List<Correction> applied = new ArrayList<>();
        private final Set<FindingId> decided = new HashSet<>();
        private final Map<FindingId, List<Price>> unsafe = new HashMap<>();
        private CheckedDesign current;
        /// Whether a fix was applied after another one was withheld, which may now be safe.
        private boolean mayRetry;

        Run(CheckedDesign start, Predicate<Finding> only, Decision decision, Optional<Guard> guard) {
            current = start;
            this.only = only;
            this.decision = decision;
            this.guard = guard;
        }

        Fixed finish() {
            for (List<Finding> round = round(); !round.isEmpty(); round = round()) {
                for (Finding planned : round) {
                    current.findings().stream().filter(each -> each.id().equals(planned.id())).findFirst()
                            .filter(open -> !open.fixes().isEmpty() && decided.add(open.id())).ifPresent(this::decide);
                }
            }
            return new Fixed(current, applied, current.findings().stream().filter(only)
                    .filter(finding -> isChoice(finding) || unsafe.containsKey(finding.id())).toList(), unsafe);
        }

        private void decide(Finding finding) {
            Map<Fix, CheckedDesign> tried = new IdentityHashMap<>();
            Function<Fix, CheckedDesign> result = fix -> tried.computeIfAbsent(fix, _ -> current.after(fix.edit()));
            Optional<Fix> chosen = decision.on(finding, fix -> current.refusal(fix.edit()).map(List::of)
                    .orElseGet(() -> ChangeGuard.ofFix(finding, current, result.apply(fix)).prices()));
            Optional<CheckedDesign> changed = chosen.map(result).filter(after -> !after.design().equals(current.design()));
            if (changed.isEmpty()) {
                chosen.flatMap(fix -> current.refusal(fix.edit())).ifPresent(refusal -> unsafe.put(finding.id(), List.of(refusal)));
                return;
            }
            List<Price> prices = guard.map(each -> each.of(finding, current, changed.get()).prices()).orElse(List.of());
            if (prices.isEmpty()) {
                Fix fix = chosen.orElseThrow();
                Fix whole = new Fix(fix.label(), current.completed(fix.edit()), fix.choice());
                applied.add(Correction.of(checker.rules(), finding, whole, current, changed.get()));
                extendStretch(changed.get(), current.isExempt(finding));
                current = changed.get();
                mayRetry = !unsafe.isEmpty();
            } else {
                unsafe.put(finding.id(), prices);
            }
        }

        private void extendStretch(CheckedDesign changed, boolean isExempt) {
            boolean continues = !stretches.isEmpty() && stretches.getLast().isExempt() == isExempt;
            stretches.add(new Stretch(continues ? stretches.removeLast().before() : current, changed, isExempt));
        }

        boolean keepsPlacement() {
            return stretches.stream().allMatch(stretch -> ChangeGuard.keepsPlacement(stretch.before(), stretch.after(), stretch.isExempt()));
        }

        /// those that offer remedies, the one whose remedy settles most first; see [ActivatingFixes] for those that come last
        private List<Finding> round() {
            List<Finding> open = undecided();
            if (open.isEmpty() && mayRetry) {
                mayRetry = false;
                decided.removeAll(unsafe.keySet());
                unsafe.clear();
                open = undecided();
            }
            if (open.size() < 2) {
                return open;
            }
            Map<FindingId, Integer> left = new HashMap<>();
            open.forEach(finding -> left.put(finding.id(), left(current, finding)));
            return open.stream().sorted(ActivatingFixes.LAST.thenComparingInt(finding -> left.get(finding.id()))).toList();
        }

        private List<Finding> undecided() {
            return current.findings().stream().filter(finding -> !finding.fixes().isEmpty() && only.test(finding))
                    .filter(finding -> !decided.contains(finding.id())).toList();
        }
    }

    private int left(CheckedDesign current, Finding finding) {
        if (isChoice(finding)) {
            return Integer.MAX_VALUE;
        }
        Design changed = current.completed(finding.fixes().getFirst().edit()).apply(current.design());
        return checker.check(changed, Facts.withoutFixes(changed.topology(), Optional.empty())).findings().size();
    }

    private static boolean isMeant(Finding finding, List<String> only) {
        return only.isEmpty() || only.stream().anyMatch(finding.rule()::equalsIgnoreCase);
    }

    private static boolean isChoice(Finding finding) {
        return finding.fixes().stream().findFirst().filter(Fix::choice).isPresent();
    }

    /// @param applied in order
    /// @param open    findings that are left because only a person knows which remedy is right, or because it is unsafe
    /// @param unsafe  the prices of the fixes that were withheld
    public record Fixed(CheckedDesign checked, List<Correction> applied, List<Finding> open, Map<FindingId, List<Price>> unsafe) {

        public Fixed {
            applied = List.copyOf(applied);
            open = List.copyOf(open);
            unsafe = Map.copyOf(unsafe);
        }

        public Design design() {
            return checked.design();
        }
    }
}
