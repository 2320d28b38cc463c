package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.failover.Drift;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Clone;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// States in sentences what the goal matrix promises, and what it does not.
record Promises(Review review) {

    private static final int MOST_REPLAYS = 6;
    private static final int MOST_SENTENCES = 4;

    List<Object> promised() {
        List<GoalCell> kept = cells(cell -> cell.is(GoalVerdict.MET));
        if (!kept.isEmpty()) {
            return List.of(Html.of("b", "Promised: "), recoveries(kept));
        }
        return List.of(review.goals().required().isEmpty()
                ? "The report promises a recovery only for goals. Add goals to specify what each service must survive."
                : review.hasOpenGoals() ? "The report cannot promise a recovery yet."
                : "The report promises no recovery, because each goal depends on an accepted risk.");
    }

    /// Returns what holds only if the open conditions do; empty if no verdict is conditional.
    String conditional() {
        List<GoalCell> cells = cells(GoalCell::isConditional);
        return cells.isEmpty() ? "" : recoveries(cells);
    }

    private String recoveries(List<GoalCell> kept) {
        List<List<GoalCell>> byService =
                Groups.of(kept, cell -> List.of(cell.service().name(), cell.kind() == FailureKind.NODES, terms(cell)));
        List<String> sentences = Groups.of(byService, own -> promise(own, 1)).stream()
                .sorted(Comparator.comparing(alike -> alike.getFirst().getFirst().kind() == FailureKind.NODES))
                .map(alike -> subject(alike.stream().map(List::getFirst).toList()) + " "
                        + promise(alike.getFirst(), alike.size()))
                .toList();
        return abridged(sentences, "The table shows the other promises.");
    }

    private static Object terms(GoalCell cell) {
        Requirement goal = cell.requirement().orElseThrow();
        return List.of(goal.within(), goal.instances(), goal.duringMaintenance(), goal.loseData());
    }

    private String promise(List<GoalCell> cells, int services) {
        Requirement goal = cells.getFirst().requirement().orElseThrow();
        // A time limit alone is met even if hardware is missing from the design.
        boolean isGeneral = cells.stream().allMatch(cell -> cell.requirement().orElseThrow().mustSurvive());
        return Count.form(services, "recovers", "recover") + goal.limit().map(" "::concat).orElse("") + " from "
                + (isGeneral ? "" : "the simulated ") + failures(review, cells)
                + (goal.instances() > 1 ? " with at least %d instances".formatted(goal.instances()) : "")
                + (goal.loseData() ? "" : ", without data loss") + (goal.duringMaintenance() ? ", also during maintenance" : "") + ".";
    }

    String notPromised() {
        List<String> sentences = new ArrayList<>();
        Predicate<GoalCell> stops =
                cell -> cell.trials().stream().anyMatch(trial -> trial.effect().isDown() && !trial.failure().events().isEmpty());
        sentences.addAll(risks(GoalCell::mayLoseData, "can lose committed data"));
        sentences.addAll(risks(stops, "can stay down until repair"));
        sentences.addAll(risks(cell -> !cell.manualSteps().isEmpty(), "can need an administrator"));
        sentences.addAll(risks(stops.negate().and(cell -> !cell.misses().isEmpty()), "can miss a goal"));
        sentences.addAll(risks(cell -> cell.is(GoalVerdict.ACCEPTED) && cell.misses().isEmpty() && !stops.test(cell),
                "can miss a goal, because of an accepted risk,"));
        return (review.goals().required().isEmpty() ? ""
                : "Results without a tick below, other combinations of failures, and times if a step is slower than typical. ")
                + abridged(sentences, "The table shows more risks.");
    }

    /// Kinds of failure share a sentence if they affect the same services.
    private List<String> risks(Predicate<GoalCell> wanted, String risk) {
        return Groups.of(Groups.of(cells(wanted), GoalCell::kind), this::subject).stream()
                .map(alike -> "%s %s after %s.".formatted(subject(alike.getFirst()), risk,
                        failures(review, alike.stream().map(List::getFirst).toList())))
                .toList();
    }

    /// @param cells one for each service
    private String subject(List<GoalCell> cells) {
        return cells.size() > 2 && cells.size() == review.goals().services().size() ? "All services"
                : Wording.services(cells.stream().map(cell -> cell.service().name()).toList());
    }

    /// Describes the slowest automatic recovery; empty if no failure interrupts a service.
    String slowest() {
        Optional<GoalTrial> slowest = review.goals().slowest();
        boolean isCertain = slowest.flatMap(trial -> trial.effect().downtime()).filter(time -> !time.isPartial()).isPresent();
        List<String> untimed = cells(cell -> cell.trials().stream().flatMap(trial -> trial.effect().downtime().stream())
                .anyMatch(Downtime::isPartial)).stream().map(cell -> cell.service().name()).toList();
        return slowest.map(trial -> "Slowest automatic failover: if %s, %s.".formatted(trial.failure().phrase(),
                new FailureResult(trial.failure(), List.of(trial), List.of()).impact())).orElse("")
                + (isCertain && !untimed.isEmpty()
                        ? " Possibly slower: %s, whose recovery time is unknown.".formatted(Wording.services(untimed)) : "")
                + review.goals().timeBasis().map(" "::concat).orElse("");
    }

    /// Names the services that are interrupted when another service is recovered. They may restart, move or change their role.
    String dependents() {
        Resources resources = review.facts().resources();
        Set<String> services = Services.of(review.facts()).names();
        Map<String, Set<String>> dependents = new LinkedHashMap<>();
        for (GoalCell cell : cells(each -> each.kind() == FailureKind.CRASH)) {
            GoalService service = cell.service();
            // A promotable service is already down while its promoted role moves.
            boolean losesAll = service.instances() > 1 && service.resource() instanceof Clone clone && !clone.isPromotable();
            String name = losesAll ? "all %d instances of %s".formatted(service.instances(), service.name()) : service.name();
            cell.trials().stream().filter(trial -> trial.service().equals(service.name()) && trial.effect().downtime().isPresent())
                    .flatMap(trial -> trial.failure().parts().stream())
                    .flatMap(part -> review.facts().topology().find(part.element(), Resource.class).stream())
                    .map(crashed -> resources.outermost(crashed).name())
                    .filter(other -> services.contains(other) && !other.equals(service.name()))
                    .forEach(other -> dependents.computeIfAbsent(other, _ -> new HashSet<>()).add(name));
        }
        return abridged(dependents.entrySet().stream()
                .map(each -> "Recovering %s also interrupts %s.".formatted(each.getKey(), Wording.services(each.getValue()))).toList(),
                "Services by lane shows the other dependencies.");
    }

    /// Explains, with one example, why a host failure interrupts a service that runs on another host.
    String bystander() {
        Resources resources = review.facts().resources();
        Set<String> loose = Drift.loose(review.facts()).stream().map(Resource::name).collect(Collectors.toSet());
        List<GoalTrial> trials = cells(cell -> cell.kind() == FailureKind.HOST).stream().flatMap(cell -> cell.worst().stream())
                .filter(trial -> loose.contains(trial.service()) && trial.effect().downtime().isPresent()).limit(MOST_REPLAYS).toList();
        for (GoalTrial trial : trials) {
            Outcome outcome = trial.outcome(review.fresh());
            List<String> lost = outcome.fenced().stream().map(FencingOutcome::node).toList();
            Optional<Fate> moved = outcome.fates(Turn.MOVED).filter(fate -> fate.from().filter(node -> !lost.contains(node)).isPresent())
                    .filter(fate -> resources.find(fate.resource()).map(resources::outermost).map(Resource::name)
                            .filter(trial.service()::equals).isPresent())
                    .findFirst();
            if (!lost.isEmpty() && moved.isPresent()) {
                return "Without resource-stickiness, Pacemaker can move a service to balance the load: if %s%s, %s leaves %s. ".formatted(
                        trial.failure().phrase(), trial.condition(), trial.service(), moved.get().from().orElseThrow());
            }
        }
        return "";
    }

    private static String abridged(List<String> sentences, String rest) {
        return sentences.stream().limit(MOST_SENTENCES).collect(Collectors.joining(" "))
                + (sentences.size() > MOST_SENTENCES ? " " + rest : "");
    }

    private List<GoalCell> cells(Predicate<GoalCell> wanted) {
        return review.goals().cells().stream().filter(wanted).toList();
    }

    /// Names the kinds of some cells: `crash, host and rack failures`.
    static String failures(Review review, List<GoalCell> cells) {
        Set<FailureKind> kinds = cells.stream().map(GoalCell::kind).collect(Collectors.toCollection(TreeSet::new));
        List<String> phrases = new ArrayList<>();
        boolean hasNodes = kinds.remove(FailureKind.NODES);
        boolean hasReturn = kinds.remove(FailureKind.RETURN);
        boolean hasColdStart = kinds.remove(FailureKind.COLD_START);
        if (!kinds.isEmpty()) {
            phrases.add(Names.listed(kinds.stream().map(FailureKind::word).toList()) + " failures");
        }
        if (hasNodes) {
            phrases.add("the loss of " + Count.of(review.facts().topology().intentions().survive().orElse(1), "cluster node"));
        }
        if (hasReturn) {
            phrases.add("the failure and return of a host");
        }
        if (hasColdStart) {
            phrases.add("a cold start");
        }
        return phrases.size() < 2 ? String.join("", phrases)
                : String.join(", ", phrases.subList(0, phrases.size() - 1)) + ", and " + phrases.getLast();
    }
}
