package org.quorate.advice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.advice.ChangedDesign.Change;
import org.quorate.diff.instructions.Instructions;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.rules.Rules;
import org.quorate.rules.goals.CauseCase;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.text.Markdown;

/// Collects the reasons why a search finds no advice: the causes behind the first one, and the closest change that was rejected.
final class Obstacles {

    private static final int MOST_CAUSES = 4;

    private record Rejection(ChangedDesign design, Price objection) {}

    private final Weakness weakness;
    private final CheckedDesign unchanged;
    private final Rules rules;
    /// The longest sequence of causes of different kinds that the cures of one combination have revealed.
    private List<CauseChain> deepest;
    private final Map<List<Change>, List<CauseChain>> revealed = new HashMap<>();
    private Optional<Rejection> rejected = Optional.empty();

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
        rejected = rejected.or(() -> Optional.of(new Rejection(design, objection)));
    }

    private String describe(Rejection rejection) {
        ChangedDesign changed = rejection.design();
        Instructions change = Instructions.brief(unchanged, unchanged.after(changed.design(), changed.facts()));
        return "Rejected change: %s. Reason: %s".formatted(String.join(". ", change.headlines()), rejection.objection().text());
    }

    /// A weakness without a missed goal has the kind of the equipment that fails.
    private FailureKind failureKind() {
        if (!weakness.misses().isEmpty()) {
            return weakness.misses().getFirst().kind();
        }
        Optional<Element> failed = FailureList.parts(weakness.instants(unchanged.facts()).getLast()).stream().findFirst()
                .flatMap(part -> unchanged.design().topology().find(part.element()));
        return switch (failed.orElse(null)) {
            case Switch _, Network _ -> FailureKind.NETWORK;
            case SharedStorage _ -> FailureKind.STORAGE;
            case PowerFeed _, Pdu _ -> FailureKind.POWER;
            case null, default -> FailureKind.HOST;
        };
    }

    /// @param isComplete false if the search has reached its limit
    NoAdvice noAdvice(boolean isComplete) {
        List<String> reasons = new ArrayList<>();
        FailureKind failure = failureKind();
        for (CauseChain cause : deepest) {
            String caseId = CauseCase.of(unchanged.facts(), cause.root(), failure);
            String cure = rules.page(GoalMiss.RULE).flatMap(page -> page.fixOfCase(caseId)).map(Markdown::plain).orElse("");
            reasons.add((reasons.isEmpty() ? "" : "Further cause: " + cause.summary() + " ") + "Possible fix: " + cure);
        }
        rejected.map(this::describe).ifPresent(reasons::add);
        if (!isComplete) {
            reasons.add("The search has reached its limit.");
        }
        return new NoAdvice(weakness, reasons);
    }
}
