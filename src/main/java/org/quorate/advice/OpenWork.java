package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;
import org.quorate.model.RiskTasks;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Names;

/// Saves what applied advice leaves to the owner as tasks of the design. They block no resource, so they create no stage.
final class OpenWork {

    private OpenWork() {
    }

    /// An open purchase with the same words is for other hardware, unless all other tasks are there too.
    static Design saved(FinalEdit edit, Design design) {
        List<OutsideTask> tasks = new ArrayList<>(design.info().listedTasks());
        List<String> present = tasks.stream().map(OutsideTask::text).toList();
        List<OutsideTask> added = tasks(edit);
        boolean buysMore = !edit.purchases().isEmpty() && !added.stream().map(OutsideTask::text).allMatch(present::contains);
        for (OutsideTask task : added) {
            if (!present.contains(task.text()) || (buysMore && task.equals(added.getFirst()))) {
                tasks.add(task);
            }
        }
        return design.withInfo(design.info().withTasks(tasks));
    }

    private static List<OutsideTask> tasks(FinalEdit edit) {
        List<OutsideTask> tasks = new ArrayList<>();
        if (!edit.purchases().isEmpty()) {
            tasks.add(OutsideTask.before("Buy %s.".formatted(Names.listed(edit.purchases()))));
        }
        // A stop of the cluster is left to the change script: a new cluster needs none, and a later edit changes its commands.
        for (ManualStep step : edit.manualSteps().stream().filter(each -> !each.isOfStop()).toList()) {
            OutsideTask.When when = step.moment() == Moment.AFTER ? OutsideTask.When.AFTER : OutsideTask.When.BEFORE;
            tasks.add(new OutsideTask(step.text(), when, List.of()));
        }
        remarks(edit).forEach(text -> tasks.add(OutsideTask.before(text)));
        return tasks;
    }

    private static List<String> remarks(FinalEdit edit) {
        List<String> texts = new ArrayList<>();
        edit.parts().forEach(part -> texts.addAll(part.notes()));
        Assumed.inFull(edit.assumed()).ifPresent(values -> texts.add("Confirm or replace these values. " + values));
        for (FinalEdit.Part part : edit.parts()) {
            List<String> dangers = part.dangers().stream().map(Price::text).toList();
            if (!dangers.isEmpty()) {
                texts.add(RiskTasks.text("%s This unsafe change was applied: %s".formatted(String.join(" ", dangers),
                        String.join(" ", part.unsafeInstructions()))));
            }
        }
        return texts;
    }
}
