package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;
import org.quorate.model.RiskTasks;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Names;

/// Saves what applied advice leaves to the owner as tasks of the design. They are due before the deployment, so they create no stage.
final class OpenWork {

    private OpenWork() {
    }

    /// An open purchase with the same words is for other hardware, unless all other tasks are there too.
    static Design saved(FinalEdit edit, Design design) {
        List<OutsideTask> tasks = new ArrayList<>(design.info().listedTasks());
        List<String> present = tasks.stream().map(OutsideTask::text).toList();
        List<String> texts = texts(edit);
        boolean buysMore = !edit.purchases().isEmpty() && !present.containsAll(texts);
        for (String text : texts) {
            if (!present.contains(text) || (buysMore && text.equals(texts.getFirst()))) {
                tasks.add(OutsideTask.before(text));
            }
        }
        return design.withInfo(design.info().withTasks(tasks));
    }

    private static List<String> texts(FinalEdit edit) {
        List<String> texts = new ArrayList<>();
        if (!edit.purchases().isEmpty()) {
            texts.add("Buy %s.".formatted(Names.listed(edit.purchases())));
        }
        for (FinalEdit.Part part : edit.parts()) {
            if (!part.instructions().hardware().isEmpty()) {
                texts.add(paragraph(part.instructions().hardware()));
            }
            texts.addAll(part.manualWork());
        }
        Assumed.inFull(edit.assumed()).ifPresent(values -> texts.add("Confirm or replace these values. " + values));
        for (FinalEdit.Part part : edit.parts()) {
            List<String> dangers = part.dangers().stream().map(Price::text).toList();
            if (!dangers.isEmpty()) {
                texts.add(RiskTasks.text("%s This unsafe change was applied: %s".formatted(String.join(" ", dangers),
                        paragraph(part.unsafeInstructions()))));
            }
        }
        return texts;
    }

    private static String paragraph(List<String> instructions) {
        return String.join(". ", instructions) + ".";
    }
}
