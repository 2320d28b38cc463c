package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The verdicts of a design. Every command, the report and the window show this one result.
///
/// @param cells       one for each service and column, by service
/// @param assumptions the conditions of all cells, each once, and then the other assumptions that the simulations used
/// @param emptyGoals  the positions in `goals`, from 0, of the entries that cover no service
public record GoalMatrix(List<GoalColumn> columns, List<GoalCell> cells, List<ScenarioVerdict> scenarios, List<Assumption> assumptions,
        List<Integer> emptyGoals) {

    public static final GoalMatrix EMPTY = new GoalMatrix(List.of(), List.of(), List.of(), List.of());

    public GoalMatrix(List<GoalColumn> columns, List<GoalCell> cells, List<ScenarioVerdict> scenarios, List<Assumption> assumptions) {
        this(columns, cells, scenarios, assumptions, List.of());
    }

    public GoalMatrix withCells(List<GoalCell> others) {
        return new GoalMatrix(columns, others, scenarios, assumptions, emptyGoals);
    }

    public GoalMatrix withEmptyGoals(List<Integer> entries) {
        return new GoalMatrix(columns, cells, scenarios, assumptions, entries);
    }

    /// Whether all conditions are identified. The verdicts are final in either case.
    public boolean isExplained() {
        return assumptions.stream().noneMatch(Assumption::isUnexplained)
                && cells.stream().flatMap(cell -> cell.gap().stream()).noneMatch(GoalGap.UNEXPLAINED::equals);
    }

    public List<GoalService> services() {
        return byService().stream().map(own -> own.getFirst().service()).toList();
    }

    public Optional<GoalCell> cell(String service, FailureKind kind) {
        return cells.stream().filter(cell -> cell.kind() == kind && cell.service().name().equals(service)).findFirst();
    }

    /// Returns the cells that a goal or an intention requires.
    public List<GoalCell> required() {
        return cells.stream().filter(cell -> cell.verdict().isPresent()).toList();
    }

    /// Returns the open and the accepted counterexamples.
    public List<GoalMiss> misses() {
        return cells.stream().flatMap(cell -> cell.misses().stream()).toList();
    }

    /// Returns the worst verdict of all cells and scenarios; empty if nothing is required.
    public Optional<GoalVerdict> verdict() {
        return Stream.concat(cells.stream().flatMap(cell -> cell.verdict().stream()), scenarios.stream().map(ScenarioVerdict::verdict))
                .min(Comparator.naturalOrder());
    }

    /// Returns the longest automatic recovery, whether or not a goal requires it. Returns and cold starts do not count.
    public Optional<GoalTrial> slowest() {
        return failovers().filter(trial -> trial.effect().downtime().isPresent()).max(GoalTrial.BY_IMPACT);
    }

    /// Returns a sentence with the typical and the worst time of the slowest recovery that has a time limit.
    public Optional<String> timeBasis() {
        List<GoalCell> limited = cells.stream().filter(cell -> cell.requirement().flatMap(Requirement::within).isPresent()).toList();
        // The limit of the intentions also applies to the cells that show a goal instead.
        boolean limitsEveryFailover = limited.stream().anyMatch(cell -> !cell.requirement().orElseThrow().isGoal());
        Stream<GoalTrial> trials =
                Stream.concat(limited.stream().flatMap(cell -> cell.trials().stream()), limitsEveryFailover ? failovers() : Stream.empty());
        return trials.flatMap(trial -> trial.effect().downtime().stream()).reduce(Downtime::max)
                .map(time -> "Time limits apply to typical times (up to %d s%s), not to the worst case (%d s)."
                        .formatted(time.seconds(), time.addition(), time.worstSeconds()));
    }

    /// Returns the trials of all cells, without returns and cold starts.
    public Stream<GoalTrial> failovers() {
        return cells.stream().flatMap(cell -> cell.trials().stream()).filter(trial -> trial.failure().restart().isEmpty());
    }

    /// Counts the services whose worst verdict is the given one.
    public int count(GoalVerdict verdict) {
        return (int) byService().stream()
                .flatMap(own -> own.stream().flatMap(cell -> cell.verdict().stream()).min(Comparator.naturalOrder()).stream())
                .filter(verdict::equals).count();
    }

    /// Returns the verdict without a full stop: `7 of 9 services miss a goal`.
    public String headline() {
        if (emptyGoals.isEmpty()) {
            return ofVerdicts();
        }
        String numbers = Names.listed(emptyGoals.stream().map(entry -> String.valueOf(entry + 1)).toList());
        String empty = (emptyGoals.size() == 1 ? " " + numbers + " covers" : "s " + numbers + " cover") + " no service";
        return verdict().orElse(GoalVerdict.MET) == GoalVerdict.MET && required().isEmpty() ? "Goal" + empty
                : ofVerdicts() + "; goal" + empty;
    }

    private String ofVerdicts() {
        GoalVerdict worst = verdict().orElse(GoalVerdict.MET);
        int count = count(worst);
        int saved = (int) scenarios.stream().filter(each -> each.verdict() == worst).count();
        String ofScenarios = saved + " of " + Count.of(scenarios.size(), "scenario");
        return switch (worst) {
            case NOT_MET -> count > 0 ? share(count) + Count.form(count, " misses a goal", " miss a goal")
                    : ofScenarios + Count.form(saved, " is", " are") + " not as expected";
            case UNKNOWN ->
                    isConditional() ? share(count) + Count.form(count, " meets its goals", " meet their goals") + " only under conditions"
                            : "The verdict is unknown for " + (count > 0 ? share(count) : ofScenarios);
            case ACCEPTED -> "All goals are met, apart from accepted risks" + tightest();
            case MET -> count == 0 ? "No goals are specified" : allMet(count) + tightest();
        };
    }

    /// Whether the verdict is unknown, and only open conditions make it so.
    public boolean isConditional() {
        List<GoalCell> unknown = cells.stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN)).toList();
        return verdict().equals(Optional.of(GoalVerdict.UNKNOWN)) && !unknown.isEmpty()
                && unknown.stream().allMatch(GoalCell::isConditional)
                && scenarios.stream().noneMatch(each -> each.verdict() == GoalVerdict.UNKNOWN);
    }

    private String allMet(int count) {
        String meet = Count.form(count, " meets its goals", " meet their goals");
        int others = services().size() - count;
        return others == 0 ? share(count) + meet
                : "%s%s; %d %s no goal".formatted(Count.of(count, "service"), meet, others, Count.form(others, "has", "have"));
    }

    /// Names the service with the least time to spare, if that is tight.
    private String tightest() {
        return cells.stream().filter(cell -> cell.tightMargin().isPresent())
                .min(Comparator.comparingLong(cell -> cell.tightMargin().orElseThrow().seconds()))
                .map(cell -> "; %s has only %s".formatted(cell.service().name(), cell.tightMargin().orElseThrow().text())).orElse("");
    }

    private String share(int count) {
        return count + " of " + Count.of(services().size(), "service");
    }

    /// Folds alike services whose names differ only in numbers.
    public List<GoalRow> rows() {
        Map<Object, List<List<GoalCell>>> alike = new LinkedHashMap<>();
        for (List<GoalCell> own : byService()) {
            GoalService service = own.getFirst().service();
            Object key = List.of(service.name().replaceAll("\\d+", "0"), service.type(), service.instances(),
                    service.isDisabled(), service.need(),
                    own.stream().map(GoalMatrix::likeness).toList());
            alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(own);
        }
        return alike.values().stream().map(group -> new GoalRow(group.stream().map(own -> own.getFirst().service()).toList(),
                group.stream().flatMap(List::stream).toList())).toList();
    }

    private static Object likeness(GoalCell cell) {
        return List.of(cell.requirement().map(each -> List.of(each.isGoal(), each.text(cell.kind()))), cell.verdict(),
                cell.worst().filter(trial -> trial.effect().isDown()).isPresent(), cell.mayLoseData(), cell.gap().map(GoalGap::label),
                cell.isConditional(), cell.manualSteps().isEmpty(), cell.tightMargin().isPresent(),
                cell.finding().map(GoalFinding::label));
    }

    private Collection<List<GoalCell>> byService() {
        return cells.stream().collect(Collectors.groupingBy(cell -> cell.service().name(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
