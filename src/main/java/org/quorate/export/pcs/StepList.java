package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.OutsideTask.When;
import org.quorate.model.RiskTasks;
import org.quorate.text.Count;

/// Lists the numbered steps of a change, and says each piece of work once.
///
/// A new task of the design can describe the same work as a derived step, but in other words and without the safe procedure. So if a
/// change has derived steps, one step counts the new tasks. Risks, and tasks between stages, remain steps of their own.
public final class StepList {

    public static final StepList NONE = new StepList(List.of(), List.of(), List.of());

    private final List<ChangeStep> steps;
    private final List<ManualStep> manual;
    private final List<OutsideTask> countedTasks;

    private StepList(List<ChangeStep> steps, List<ManualStep> manual, List<OutsideTask> countedTasks) {
        this.steps = steps;
        this.manual = manual;
        this.countedTasks = countedTasks;
    }

    /// @param stepsTo returns the steps that lead to a variant of the later design
    static StepList of(Info before, Design after, Function<Design, ManualSteps> stepsTo) {
        List<OutsideTask> counted = after.info().tasks().stream()
                .filter(task -> !before.listedTasks().contains(task) && task.when() != When.BETWEEN && !RiskTasks.isRisk(task)).toList();
        List<OutsideTask> tasks = new ArrayList<>(after.info().tasks());
        tasks.removeAll(counted);
        if (counted.isEmpty() || stepsTo.apply(after.withInfo(before)).manual().isEmpty()) {
            ManualSteps whole = stepsTo.apply(after);
            return new StepList(whole.all(), whole.manual(), List.of());
        }
        for (When when : List.of(When.BEFORE, When.AFTER)) {
            long count = counted.stream().filter(task -> task.when() == when).count();
            if (count > 0) {
                String text = "Read %s under design.outside in the design file. Do the work that no step %s covers."
                        .formatted(Count.of(count, "new task"), when == When.BEFORE ? "below" : "above");
                tasks.add(new OutsideTask(text, when, List.of()));
            }
        }
        ManualSteps counting = stepsTo.apply(after.withInfo(after.info().withTasks(tasks)));
        return new StepList(counting.all(), counting.manual(), counted);
    }

    List<ChangeStep> all() {
        return steps;
    }

    /// Returns the work that the script leaves to the administrator, in order.
    public List<ManualStep> manual() {
        return manual;
    }

    /// Returns the new tasks that a step counts instead of listing them.
    List<String> countedTasks() {
        return countedTasks.stream().map(OutsideTask::text).toList();
    }

    /// Names the equipment that work in the machine room disconnects or powers off.
    public List<String> outOfService() {
        return steps.stream().flatMap(step -> step.manual().flatMap(ManualStep::hardware).stream())
                .filter(ManualStep.Hardware::causesOutage).flatMap(work -> work.changes().stream())
                .map(change -> change.object().name()).distinct().toList();
    }

    /// Returns the harms and conditions of the manual work. A stop of the cluster is a hazard of the change, and not among them.
    public List<String> cautions() {
        return steps.stream().flatMap(step -> step.manual().stream()).filter(step -> !step.isOfStop())
                .flatMap(step -> step.caution().stream()).distinct().toList();
    }

    /// Returns every step with its commands; none if the script does everything.
    public List<String> texts() {
        return steps.stream().anyMatch(step -> step.manual().isPresent()) ? steps.stream().map(ChangeStep::text).toList() : List.of();
    }

    /// @param isProcedure whether the entry stands for several steps, whose commands it omits
    public record Entry(String text, boolean isProcedure) {}

    /// The same with one entry for a standard procedure. If other work interrupts the procedure, each part has an entry.
    /// A mere stop of the cluster is no standard procedure: its steps are the change itself.
    public List<Entry> outline() {
        List<String> texts = texts();
        List<Entry> entries = new ArrayList<>();
        Map<Procedure, Integer> firstNumbers = new HashMap<>();
        int next = 0;
        while (next < texts.size()) {
            Optional<Procedure> procedure = procedureOf(steps.get(next)).filter(each -> each.kind() != Procedure.Kind.CLUSTER_STOP);
            String start = procedure.map(firstNumbers::get).map("Continue step %d: "::formatted).orElse("");
            procedure.ifPresent(each -> firstNumbers.putIfAbsent(each, entries.size() + 1));
            List<ManualStep> run = steps.stream().skip(next).takeWhile(step -> procedure.isPresent() && procedureOf(step).equals(procedure))
                    .flatMap(step -> step.manual().stream()).toList();
            entries.add(run.size() > 1 ? new Entry(start + new WorkItem(run).summary(), true) : new Entry(texts.get(next), false));
            next += Math.max(1, run.size());
        }
        return entries;
    }

    private static Optional<Procedure> procedureOf(ChangeStep step) {
        return step.manual().flatMap(ManualStep::procedure);
    }
}
