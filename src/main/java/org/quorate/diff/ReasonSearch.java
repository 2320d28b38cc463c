package org.quorate.diff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.WhatIf;

/// Takes differences back, alone or together, to find out what each of them causes or prevents.
record ReasonSearch(Comparison comparison, ComparedDesigns designs, ChangeImpact impact, ApparentConsequences apparent) {

    /// so many differences are taken back one by one
    private static final int MOST = 20;
    /// or more of them, as long as their number times that of the objects is no larger
    private static final int MOST_WORK = 5000;
    /// the same limit for the search for several differences that cause a consequence together
    private static final int MOST_WORK_ON_SETS = 20_000;
    /// Each trial for a goal costs about a sweep.
    private static final int MOST_GOAL_SEARCHES = 12;

    static boolean triesEach(List<ObjectChange> changes, Design after) {
        return changes.size() <= Math.max(MOST, MOST_WORK / Math.max(1, after.topology().elements().size()));
    }

    Map<Consequence, List<ObjectChange>> causes(BooleanSupplier unwanted) {
        List<ObjectChange> all = comparison.all();
        List<Consequence> consequences = impact.consequences();
        int trials = Math.clamp(MOST_WORK_ON_SETS / Math.max(1, comparison.after().topology().elements().size()), MOST / 2, MOST * 10);
        Map<Consequence, List<ObjectChange>> found = new HashMap<>(new Causes(all, this::remaining, trials, unwanted)
                .of(consequences.stream().filter(each -> !each.isOfGoals()).toList(), suspects()));
        found.putAll(new Causes(all, this::remaining, MOST_GOAL_SEARCHES, unwanted)
                .of(consequences.stream().filter(Consequence::isOfGoals).toList(), all.size() <= MOST_GOAL_SEARCHES ? all : List.of()));
        Map<Consequence, List<ObjectChange>> ordered = new LinkedHashMap<>();
        consequences.forEach(each -> ordered.put(each, designs.replacements().completed(found.getOrDefault(each, List.of()))));
        return ordered;
    }

    /// The differences that are taken back one by one: all, or some of those that consequences speak of.
    private List<ObjectChange> suspects() {
        List<ObjectChange> changes = comparison.changes();
        return comparison.triesEach() ? changes : changes.stream().filter(change -> impact.consequences().stream()
                .anyMatch(known -> change.element().filter(known.subjects()::contains).isPresent())).limit(MOST).toList();
    }

    private List<Consequence> remaining(List<ObjectChange> undone, List<Consequence> asked) {
        Design design = designs.aligned().without(designs.replacements().completed(undone));
        Facts facts = designs.facts(design);
        Set<String> keys =
                designs.consequencesOf(design, facts, asked, impact.pairs()).stream().map(Consequence::key).collect(Collectors.toSet());
        return asked.stream().filter(each -> each.isOfResults() ? impact.results().remains(each, WhatIf.of(facts.withoutStatus()))
                : keys.contains(each.key())).toList();
    }

    Reasons reasons(BooleanSupplier unwanted) {
        Map<Consequence, List<ObjectChange>> because = causes(unwanted);
        Map<ObjectChange, Consequence> kept = new LinkedHashMap<>();
        for (ObjectChange change : new Reasons(because, Map.of()).without(suspects())) {
            if (!unwanted.getAsBoolean() && !apparent.omitsFacts(change)) {
                worse(verdictsWithout(change)).ifPresent(worse -> kept.put(change, worse));
            }
        }
        List<ObjectChange> acting = new ArrayList<>();
        List<ObjectChange> simulated = new ArrayList<>();
        for (ObjectChange change : new Reasons(because, kept).without(suspects())) {
            if (unwanted.getAsBoolean()) {
                break;
            }
            if (causesMoves(change)) {
                acting.add(change);
            } else if (!apparent.omitsFacts(change) && SimulatedChanges.includes(change, designs.earlier(), designs.later())) {
                simulated.add(change);
            }
        }
        return new Reasons(because, kept, acting, simulated);
    }

    private Verdicts verdictsWithout(ObjectChange change) {
        Design without = designs.aligned().without(designs.replacements().completed(List.of(change)));
        return without.equals(designs.aligned().before()) ? designs.old()
                : designs.verdicts(without, designs.facts(without), Scope.everything(List.of()));
    }

    /// Whether Pacemaker acts differently without a difference, or that difference alone interrupts a resource.
    private boolean causesMoves(ObjectChange change) {
        List<ResourceMove> moves = comparison.moves();
        if (moves.isEmpty() || change.part() != ObjectChange.Part.CIB) {
            return false;
        }
        if (!Set.copyOf(movesWithout(List.of(change))).equals(Set.copyOf(moves))) {
            return true;
        }
        List<ResourceMove> interruptions = Interruptions.among(moves, comparison.before().topology());
        List<ObjectChange> others = comparison.changes().stream().filter(other -> !other.equals(change)).toList();
        return !interruptions.isEmpty() && movesWithout(others).stream().anyMatch(interruptions::contains);
    }

    private List<ResourceMove> movesWithout(List<ObjectChange> undone) {
        return comparison.movesBetween(designs.earlier(), designs.appliedFacts(designs.applied().without(undone)));
    }

    /// What objects of both designs would suffer from without a difference. That half of a new or removed thing is amiss says nothing.
    private Optional<Consequence> worse(Verdicts without) {
        return Verdicts.between(designs.now(), without, Scope.everything(List.of())).stream()
                .filter(consequence -> consequence.severity().filter(severity -> severity != Severity.INFO).isPresent())
                .filter(consequence -> Stream.of(comparison.before(), comparison.after())
                        .allMatch(design -> consequence.subjects().stream().allMatch(design.topology().elements()::contains)))
                .findFirst();
    }
}
