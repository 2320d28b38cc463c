package org.quorate.advice;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.advice.cure.Note;
import org.quorate.analysis.work.Lazy;
import org.quorate.diff.instructions.Instructions;
import org.quorate.export.pcs.ManualStep;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.Severity;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Count;

/// The difference between the design before some advice and the design after all of it, divided among the steps.
///
/// Each object and value is worded once, in its final state. What one step sets up and a later one replaces does not appear.
final class FinalEdit {

    static final String UNSAFE_MARK = " (unsafe)";

    /// The share of one piece of advice, or of several if some have no instruction of their own left.
    ///
    /// @param notes what its cures need, and no comparison of designs can tell
    record Part(List<Advice> advice, Instructions instructions, List<String> notes, List<Assumed> assumed, List<Price> drawbacks) {

        List<Price> dangers() {
            return drawbacks.stream().filter(Price::isUnsafe).toList();
        }

        /// Installing hardware is unsafe only if the part does nothing else.
        List<String> unsafeInstructions() {
            List<String> configuration = instructions.configuration();
            return dangers().isEmpty() ? List.of() : configuration.isEmpty() ? instructions.changes() : configuration;
        }

        String label() {
            return FinalEdit.label(instructions.headlines(), !dangers().isEmpty());
        }
    }

    private final List<Advice> advice;
    private final Instructions whole;
    private final Purchases purchases;
    /// The difference that each piece of advice makes by itself.
    private final List<Instructions> own;
    private final Lazy<List<Price>> wholePrices = new Lazy<>(() -> pricesUpTo(finished()));
    private final List<Part> parts;

    /// @param advice at least one piece, each for the result of the one before
    FinalEdit(List<Advice> advice) {
        this.advice = advice;
        whole = Instructions.complete(start(), finished());
        own = advice.size() == 1 ? List.of(whole) : advice.stream().map(this::instructions).toList();
        purchases = new Purchases(start().facts().topology(), finished().facts().topology());
        parts = divide();
    }

    /// The manual steps are slow to find, and needed only if there are some to divide.
    private Instructions instructions(Advice step) {
        return whole.furtherSteps().isEmpty() ? step.instructions() : Instructions.complete(step.before(), step.after());
    }

    /// Returns the steps that `diff` prints for the finished design.
    List<ManualStep> manualSteps() {
        return whole.manualSteps();
    }

    CheckedDesign start() {
        return advice.getFirst().before();
    }

    CheckedDesign finished() {
        return advice.getLast().after();
    }

    List<Part> parts() {
        return parts;
    }

    List<String> purchases() {
        return purchases.phrases();
    }

    /// Returns what to buy, and the watchdogs, which a supplier rarely has to deliver.
    List<Proposal.Line> shoppingList() {
        List<Proposal.Line> lines = new ArrayList<>();
        if (!purchases().isEmpty()) {
            lines.add(Proposal.Line.buying(purchases()));
        }
        long watchdogs = purchases.watchdogs();
        if (watchdogs > 0) {
            lines.add(new Proposal.Line(Proposal.Role.EQUIPMENT,
                    "Required, but built into most servers: %s.".formatted(Count.of(watchdogs, "watchdog"))));
        }
        return lines;
    }

    List<Assumed> assumed() {
        return parts.stream().flatMap(part -> part.assumed().stream()).toList();
    }

    String label() {
        return label(parts.stream().flatMap(part -> part.instructions().headlines().stream()).toList(), isUnsafe());
    }

    boolean isUnsafe() {
        return parts.stream().anyMatch(part -> !part.dangers().isEmpty());
    }

    /// Returns the dangers that a part adds, and that only a later part removes.
    List<Price> passingDangers(Part part) {
        boolean hasAny = part != parts.getLast() && prices(part.advice()).anyMatch(this::isPassing);
        return hasAny ? pricesUpTo(part.advice().getLast().after()).stream().filter(this::isPassing).toList() : List.of();
    }

    /// Returns the recovery that the whole plan makes slower, if this part is the first to have that effect.
    List<Price> slowerRecovery(Part part) {
        List<Price> lasting = ChangeGuard.slowerRecovery(start(), finished());
        return !lasting.isEmpty() && isFirstWith(part, design -> ChangeGuard.slowerRecovery(start(), design).equals(lasting)) ? lasting
                : List.of();
    }

    /// Returns the rules of the errors and warnings that the whole plan adds, and that this part is the first to add.
    /// A finding that makes a part unsafe is among its dangers instead.
    List<String> newlyReportedRules(Part part) {
        List<String> ofDangers = parts.stream().flatMap(each -> each.dangers().stream()).flatMap(price -> price.finding().stream())
                .map(Finding::rule).toList();
        List<String> rules = new ArrayList<>();
        for (String rule : newlyReportedRules(finished())) {
            if (!ofDangers.contains(rule) && isFirstWith(part, design -> newlyReportedRules(design).contains(rule))) {
                rules.add(rule);
            }
        }
        return rules;
    }

    private List<String> newlyReportedRules(CheckedDesign design) {
        return FindingChanges.between(start().findings(), design.findings()).added().stream()
                .filter(finding -> finding.severity() != Severity.INFO).map(Finding::rule).distinct().toList();
    }

    private boolean isFirstWith(Part part, Predicate<CheckedDesign> result) {
        return parts.stream().filter(each -> result.test(each.advice().getLast().after())).findFirst().equals(Optional.of(part));
    }

    private static String label(List<String> instructions, boolean isUnsafe) {
        int more = instructions.size() - 1;
        return instructions.getFirst() + (more == 0 ? "" : ", and " + Count.of(more, "more change")) + (isUnsafe ? UNSAFE_MARK : "");
    }

    /// Advice without a share joins the next part, or else the last one.
    private List<Part> divide() {
        List<Instructions> shares = whole.dividedAmong(own);
        List<Integer> ends = new ArrayList<>(
                IntStream.range(0, shares.size()).filter(i -> !shares.get(i).headlines().isEmpty()).mapToObj(i -> i + 1).toList());
        ends.set(ends.size() - 1, advice.size());
        AssumedValues values = new AssumedValues(advice);
        Set<String> knownNotes = new HashSet<>();
        List<Part> result = new ArrayList<>();
        int from = 0;
        for (int to : ends) {
            List<Advice> members = advice.subList(from, to);
            Instructions instructions = whole.joined(shares.subList(from, to));
            List<String> notes = IntStream.range(from, to).filter(i -> own.get(i).hasEffectOn(whole))
                    .mapToObj(i -> advice.get(i).price().notes()).flatMap(List::stream).map(Note::text).filter(knownNotes::add).toList();
            result.add(new Part(members, instructions, notes, values.of(members), drawbacks(members, to == advice.size())));
            from = to;
        }
        return List.copyOf(result);
    }

    /// If a later step changes the work of an earlier one, only the finished design tells what is worse afterwards.
    private List<Price> drawbacks(List<Advice> members, boolean isLast) {
        Stream<Price> ofSteps = prices(members).filter(price -> !isPassing(price));
        boolean hasEarlierDrawbacks = advice.subList(0, advice.size() - 1).stream().anyMatch(each -> !each.price().drawbacks().isEmpty());
        if (!hasEarlierDrawbacks || own.stream().allMatch(step -> whole.headlines().containsAll(step.headlines()))) {
            return ofSteps.toList();
        }
        List<Price> ofPlan = isLast ? wholePrices.get() : List.of();
        return Stream.concat(ofSteps.filter(Price::isUnsafe), ofPlan.stream().filter(price -> !price.isUnsafe())).toList();
    }

    private boolean isPassing(Price price) {
        return price.isUnsafe() && advice.subList(0, advice.size() - 1).stream().anyMatch(Advice::isUnsafe)
                && wholePrices.get().stream().noneMatch(lasting -> lasting.kind() == price.kind());
    }

    private List<Price> pricesUpTo(CheckedDesign design) {
        return ChangeGuard.ofAdvice(start(), start(), design).prices();
    }

    private static Stream<Price> prices(List<Advice> members) {
        return members.stream().flatMap(each -> each.price().drawbacks().stream());
    }
}
