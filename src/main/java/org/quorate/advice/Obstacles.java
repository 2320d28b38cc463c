package org.quorate.advice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.advice.ChangedDesign.Change;
import org.quorate.diff.instructions.Instructions;
import org.quorate.model.FailureKind;
import org.quorate.rules.Rules;
import org.quorate.rules.goals.CauseCase;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Markdown;

/// Collects the reasons why a search finds no advice: the causes behind the first one, and the closest change that was rejected.
final class Obstacles {

    private static final int MOST_CAUSES = 4;

    private final Weakness weakness;
    private final CheckedDesign unchanged;
    private final Rules rules;
    /// The longest sequence of causes of different kinds that the cures of one combination have revealed.
    private List<CauseChain> deepest;
    private final Map<List<Change>, List<CauseChain>> revealed = new HashMap<>();
    private Optional<String> rejected = Optional.empty();

    Obstacles(Weakness weakness, CheckedDesign unchanged, Rules rules) {
        this.weakness = weakness;
        this.unchanged = unchanged;
        this.rules = rules;
        deepest = List.of(weakness.cause());
    }

    /// Records the cause that remains in a design. A way round says nothing about what the owner must change.
    void add(ChangedDesign design, CauseChain cause) {
        List<Change> changes = design.changes();
        if (changes.isEmpty() || changes.stream().anyMatch(change -> change.isWayRound() || !change.cure().isRepeatable())) {
            return;
        }
        List<CauseChain> causes = new ArrayList<>(revealed.getOrDefault(changes.subList(0, changes.size() - 1), List.of(weakness.cause())));
        if (causes.stream().noneMatch(each -> each.root().kind() == cause.root().kind())) {
            causes.add(cause);
        }
        revealed.put(changes, causes);
        if (causes.size() > deepest.size() && causes.size() <= MOST_CAUSES) {
            deepest = causes;
        }
    }

    void reject(ChangedDesign design, Price objection) {
        if (rejected.isEmpty()) {
            String change = String.join(". ", Instructions.between(unchanged.design(), design.design()).all());
            rejected = Optional.of("Rejected change: %s. Reason: %s".formatted(change, objection.text()));
        }
    }

    /// @param isComplete false if the search has reached its limit
    NoAdvice noAdvice(boolean isComplete) {
        List<String> reasons = new ArrayList<>();
        boolean isPowerFailure = weakness.misses().stream().limit(1).anyMatch(miss -> miss.kind() == FailureKind.POWER);
        for (CauseChain cause : deepest) {
            String caseId = CauseCase.of(unchanged.facts(), cause.root(), isPowerFailure);
            String cure = rules.page(GoalMiss.RULE).flatMap(page -> page.fixOfCase(caseId)).map(Markdown::plain).orElse("");
            reasons.add((reasons.isEmpty() ? "" : "Further cause: " + cause.summary() + " ") + "Possible fix: " + cure);
        }
        rejected.ifPresent(reasons::add);
        if (!isComplete) {
            reasons.add("The search has reached its limit.");
        }
        return new NoAdvice(weakness, reasons);
    }
}
