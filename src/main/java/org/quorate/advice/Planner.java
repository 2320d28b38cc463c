package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.simulate.safety.CheckedDesign;

/// Treats the weaknesses of a design in turn, and judges the steps as a whole.
record Planner(Aim aim, CheckedDesign start, List<Weakness> skipped, Search search) {

    private static final int MOST_PROPOSALS = 8;

    interface Search {

        /// @param current the design after the earlier steps
        Proposal cure(Weakness weakness, CheckedDesign current);
    }

    /// A later step can make an earlier one needless. The earlier one then disappears if its weakness is treated last.
    Plan plan(Consumer<Plan> progress) {
        Plan plan = inOrder(List.of(), progress);
        List<Weakness> postponed = NeedlessSteps.suspectedIn(plan).stream().map(Advice::weakness).toList();
        if (postponed.isEmpty()) {
            return plan;
        }
        Plan reordered = inOrder(postponed, _ -> {});
        return NeedlessSteps.isLeaner(reordered, plan) ? reordered : plan;
    }

    private Plan inOrder(List<Weakness> last, Consumer<Plan> progress) {
        Set<Object> settled = new HashSet<>();
        skipped.forEach(weakness -> settled.addAll(weakness.keys()));
        List<Proposal> proposals = new ArrayList<>();
        CheckedDesign current = start;
        NeedlessPurchases purchases = new NeedlessPurchases(aim, start);
        Set<Object> retried = new HashSet<>();
        List<Weakness> open = aim.weaknesses(current, settled);
        while (!open.isEmpty() && proposals.size() < MOST_PROPOSALS) {
            Weakness next = open.stream().filter(each -> last.stream().noneMatch(each::overlaps)).findFirst().orElse(open.getFirst());
            Proposal proposal = search.cure(next, current);
            proposals.add(proposal);
            settled.addAll(proposal.weakness().keys());
            if (proposal instanceof Advice) {
                proposals = new ArrayList<>(purchases.removedFrom(proposals));
                current = Plan.adviceIn(proposals).getLast().after();
                Set<Object> left =
                        aim.weaknesses(current, Set.of()).stream().flatMap(each -> each.keys().stream()).collect(Collectors.toSet());
                proposals.removeIf(each -> each instanceof NoAdvice && Collections.disjoint(each.weakness().keys(), left));
            }
            open = aim.weaknesses(current, settled);
            if (open.isEmpty()) {
                for (Proposal failed : failedBeforeAdvice(proposals)) {
                    if (retried.addAll(failed.weakness().keys())) {
                        proposals.remove(failed);
                        settled.removeAll(failed.weakness().keys());
                    }
                }
                open = aim.weaknesses(current, settled);
            }
            progress.accept(new Plan(List.copyOf(proposals), open.isEmpty()));
        }
        return new Plan(proposals.stream().map(purchases::explained).toList(), open.isEmpty());
    }

    /// Returns the searches that found nothing, but may succeed on the design that later steps have left.
    private static List<Proposal> failedBeforeAdvice(List<Proposal> proposals) {
        return proposals.reversed().stream().dropWhile(NoAdvice.class::isInstance).filter(NoAdvice.class::isInstance).toList();
    }
}
