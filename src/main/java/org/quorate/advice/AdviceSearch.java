package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.advice.ChangedDesign.Change;
import org.quorate.advice.ChangedDesign.Cost;
import org.quorate.advice.Symptom.Diagnosis;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Cure;
import org.quorate.advice.cure.Cures;
import org.quorate.advice.cure.StandardDesign;
import org.quorate.advice.cure.Trouble;
import org.quorate.analysis.work.LongWork;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Groups;

/// Cures one weakness. It tries the cures of the cause that the diagnosis names, and then those of each cause that appears behind it.
///
/// The best combinations are tried first, so the first one that is proved safe is the answer. A replay of the known symptoms screens
/// each change. When none remains, the complete search of the [Aim] either proves the design or supplies further symptoms.
final class AdviceSearch {

    private static final int MOST_CHANGES = 6;
    private static final int MOST_TRIALS = 250;
    /// A search that has found nothing spends these on combinations of standard designs, which cost too much to come up earlier.
    private static final int LAST_TRIALS = 40;
    private static final int MOST_PROOFS = 16;
    /// The complete search finds the symptoms that are not replayed.
    private static final int MOST_REPLAYED = 60;
    private static final Comparator<Attempt> CHEAPEST_FIRST =
            Comparator.comparing(Attempt::cost, Cost.ORDER).thenComparingInt(Attempt::number);
    private static final Comparator<Attempt> STANDARD_FIRST = Comparator.comparing((Attempt attempt) -> attempt.cost().isUnsafe())
            .thenComparingLong(attempt -> attempt.otherChanges() - attempt.standardDesigns()).thenComparing(CHEAPEST_FIRST);

    /// @param later the symptoms after the one that the change is for
    private record Attempt(ChangedDesign from, Symptom symptom, Diagnosis diagnosis, List<Symptom> later, Change change, Cost cost,
            int number) {

        boolean isStandardDesignAlone() {
            return from.changes().isEmpty() && change.cure() instanceof StandardDesign && !change.isWayRound() && !cost.isUnsafe();
        }

        long standardDesigns() {
            return Stream.concat(from.changes().stream(), Stream.of(change))
                    .filter(each -> each.cure() instanceof StandardDesign && !each.isWayRound()).map(each -> each.cure().getClass())
                    .distinct().count();
        }

        long otherChanges() {
            return from.changes().size() + 1 - standardDesigns();
        }

        boolean combinesPurchases() {
            return change.isSmallPurchase() && from.changes().stream().anyMatch(Change::isSmallPurchase);
        }
    }

    private final Weakness weakness;
    private final CheckedDesign unchanged;
    private final AdviceProof proof;
    private final Obstacles obstacles;
    private final Queue<Attempt> queue = new PriorityQueue<>(CHEAPEST_FIRST);
    private final Set<Set<String>> tried = new HashSet<>();
    /// Symptoms from failed proofs. They reject similar designs without another complete search.
    private final List<Symptom> learned = new ArrayList<>();
    /// The best advice so far that is unsafe, or leaves a verdict unknown.
    private Optional<Advice> fallback = Optional.empty();
    private boolean hasSlowRecovery;
    private int attempts;
    private int trials;
    private int proofs;

    /// @param start the design before the first step of the plan
    AdviceSearch(Aim aim, Weakness weakness, CheckedDesign start, CheckedDesign unchanged, Rules rules) {
        this.weakness = weakness;
        this.unchanged = unchanged;
        proof = new AdviceProof(aim, weakness, start, unchanged);
        obstacles = new Obstacles(weakness, unchanged, rules);
    }

    Proposal run() {
        enqueue(ChangedDesign.of(unchanged), weakness.symptoms());
        while (!queue.isEmpty() && trials < MOST_TRIALS + (fallback.isEmpty() ? LAST_TRIALS : 0) && proofs < MOST_PROOFS) {
            Attempt next = removeNext();
            if (next.cost().isUnsafe() && fallback.isPresent()) {
                break;
            }
            Optional<Advice> found = take(next);
            if (found.isPresent()) {
                return found.get();
            }
        }
        return fallback.isPresent() ? fallback.get() : obstacles.noAdvice(queue.isEmpty());
    }

    /// Whether the search has come across a design that recovers too slowly.
    boolean hasSlowRecovery() {
        return hasSlowRecovery;
    }

    private Attempt removeNext() {
        Attempt next = trials < MOST_TRIALS ? cheapest() : Collections.min(queue, STANDARD_FIRST);
        queue.removeIf(each -> each == next);
        return next;
    }

    /// Returns the cheapest attempt. But each standard design is tried alone before small purchases are combined.
    private Attempt cheapest() {
        Attempt cheapest = queue.element();
        return cheapest.combinesPurchases() ? queue.stream().filter(Attempt::isStandardDesignAlone).min(CHEAPEST_FIRST).orElse(cheapest)
                : cheapest;
    }

    /// @param symptoms found by a complete search of the design
    private void enqueue(ChangedDesign design, List<Symptom> symptoms) {
        if (symptoms.isEmpty()) {
            return;
        }
        List<Symptom> sample = sample(symptoms);
        enqueue(design, sample.getFirst(), sample.getFirst().explain(design.facts()), sample.subList(1, sample.size()));
    }

    private static List<Symptom> sample(List<Symptom> symptoms) {
        return Groups.of(symptoms, Symptom::simulation).stream().map(List::getFirst).limit(MOST_REPLAYED).toList();
    }

    private void enqueue(ChangedDesign design, Symptom symptom, Diagnosis diagnosis, List<Symptom> later) {
        obstacles.add(design, diagnosis.cause());
        hasSlowRecovery |= diagnosis.cause().root().kind() == CauseChain.Kind.TIME;
        if (design.changes().size() >= MOST_CHANGES) {
            return;
        }
        Cures cures = Cures.of(diagnosis.cause().root().kind());
        Trouble trouble = proof.trouble(design, diagnosis);
        for (Cure cure : Stream.concat(cures.cures().stream(), cures.waysRound().stream()).toList()) {
            for (Candidate candidate : cure.against(trouble)) {
                Change change = new Change(cure, cures.waysRound().contains(cure), List.of(candidate));
                queue.add(new Attempt(design, symptom, diagnosis, later, change, design.costWith(change, unchanged.design().topology()),
                        attempts++));
            }
        }
    }

    private Optional<Advice> take(Attempt attempt) {
        LongWork.checkpoint();
        Set<String> labels = Stream.concat(attempt.from().candidates(), attempt.change().candidates().stream())
                .map(each -> each.edit().label()).collect(Collectors.toSet());
        if (tried.contains(labels)) {
            return Optional.empty();
        }
        trials++;
        ChangedDesign changed = attempt.from().with(attempt.change()).orElse(null);
        if (changed == null) {
            return Optional.empty();
        }
        Cost cost = attempt.cost();
        if (changed.isUnsafe() && !cost.isUnsafe()) {
            queue.add(new Attempt(attempt.from(), attempt.symptom(), attempt.diagnosis(), attempt.later(), attempt.change(),
                    new Cost(true, cost.waysRound(), cost.weight()), attempt.number()));
            return Optional.empty();
        }
        Optional<Diagnosis> left = attempt.symptom().replay(changed.facts());
        if (left.filter(each -> !each.isProgressFrom(attempt.diagnosis())).isPresent() && !attempt.change().cure().enablesOthers()) {
            return Optional.empty();
        }
        tried.add(labels);
        left.ifPresent(diagnosis -> enqueue(changed, attempt.symptom(), diagnosis, attempt.later()));
        return left.isPresent() ? Optional.empty() : finish(changed, attempt);
    }

    /// Continues with a design in which an attempt has removed its symptom.
    private Optional<Advice> finish(ChangedDesign changed, Attempt attempt) {
        ChangedDesign design = changed;
        List<Symptom> pending = Stream.concat(attempt.later().stream(), learned.stream()).toList();
        for (int i = 0; i < pending.size(); i++) {
            LongWork.checkpoint();
            Symptom symptom = pending.get(i);
            Diagnosis open = symptom.replay(design.facts()).orElse(null);
            Optional<ChangedDesign> cured = open == null ? Optional.of(design) : repeat(design, attempt, symptom, open);
            if (cured.isEmpty()) {
                enqueue(design, symptom, Objects.requireNonNull(open), pending.subList(i + 1, pending.size()));
                return Optional.empty();
            }
            design = cured.get();
        }
        return prove(design, attempt);
    }

    /// Applies the same cure to another object with the same weakness, such as the next host with one power supply.
    private Optional<ChangedDesign> repeat(ChangedDesign design, Attempt attempt, Symptom symptom, Diagnosis diagnosis) {
        Change model = attempt.change();
        if (diagnosis.cause().root().kind() != attempt.diagnosis().cause().root().kind() || !model.cure().isRepeatable()) {
            return Optional.empty();
        }
        return model.cure().against(proof.trouble(design, diagnosis)).stream()
                .map(candidate -> new Change(model.cure(), model.isWayRound(), List.of(candidate)))
                .filter(change -> ChangedDesign.continues(model, change)).flatMap(change -> design.with(change).stream())
                .filter(next -> next.isUnsafe() == design.isUnsafe() && symptom.replay(next.facts()).isEmpty()).findFirst();
    }

    /// Whether a setting has left its symptom as it was. Only a proof shows that for a miss that follows from a finding or from sizes.
    private static boolean isUseless(Attempt attempt, ChangedDesign changed, List<Symptom> open) {
        Symptom symptom = attempt.symptom();
        boolean isSetting = attempt.change().candidates().getFirst().effort().compareTo(Candidate.Effort.CONFIGURATION) <= 0;
        if (!isSetting || attempt.change().cure().enablesOthers() || symptom.replay(attempt.from().facts()).isPresent()) {
            return false;
        }
        return open.stream().filter(each -> each.key().equals(symptom.key())).limit(1)
                .anyMatch(same -> !same.explain(changed.facts()).isProgressFrom(attempt.diagnosis()));
    }

    private Optional<Advice> prove(ChangedDesign changed, Attempt attempt) {
        proofs++;
        switch (proof.of(changed)) {
            case AdviceProof.Open(List<Symptom> symptoms) when isUseless(attempt, changed, symptoms) -> {
                // Combining it with other changes would only use up the proofs.
            }
            case AdviceProof.Open(List<Symptom> symptoms) -> {
                learned.add(symptoms.getFirst());
                enqueue(changed, symptoms);
            }
            case AdviceProof.Rejected(Price objection, List<Symptom> revealed) -> {
                Optional<ChangedDesign> fixed = proofs < MOST_PROOFS ? proof.withoutSideEffect(changed, objection) : Optional.empty();
                if (fixed.isPresent()) {
                    return prove(fixed.get(), attempt);
                }
                obstacles.reject(changed, objection);
                enqueue(changed, revealed);
            }
            case AdviceProof.Proved(Advice advice) when !advice.isUnsafe() && advice.promise().isCertain() -> {
                List<Symptom> known = Stream.concat(learned.stream(), sample(weakness.symptoms()).stream()).toList();
                NeedlessChanges.Step lean = new NeedlessChanges(proof, known).removedFrom(new NeedlessChanges.Step(changed, advice));
                return proof.withoutDoubt(lean.changed(), lean.advice())
                        .or(() -> Optional.of(proof.withSpareTime(lean.changed(), lean.advice())));
            }
            case AdviceProof.Proved(Advice advice) -> {
                Optional<Advice> certain = advice.isUnsafe() ? Optional.empty() : proof.withoutDoubt(changed, advice);
                if (certain.isPresent()) {
                    return certain;
                }
                if (fallback.filter(earlier -> !earlier.isUnsafe() || advice.isUnsafe()).isEmpty()) {
                    fallback = Optional.of(advice);
                }
                enqueue(changed, proof.revealed(advice.price().drawbacks(), changed));
            }
        }
        return Optional.empty();
    }
}
