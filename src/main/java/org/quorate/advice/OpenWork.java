package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diff.instructions.Instructions;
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

    static Design saved(Advice advice, Design design) {
        List<OutsideTask> tasks = new ArrayList<>(design.info().listedTasks());
        for (String text : texts(advice)) {
            if (tasks.stream().noneMatch(task -> task.text().equals(text))) {
                tasks.add(OutsideTask.before(text));
            }
        }
        return design.withInfo(design.info().withTasks(tasks));
    }

    /// A purchase shares a task with its installation, which tells it from an equal purchase of another step.
    private static List<String> texts(Advice advice) {
        List<String> texts = new ArrayList<>();
        Instructions instructions = advice.instructions();
        List<String> purchases = advice.price().purchases();
        if (!purchases.isEmpty()) {
            List<String> use = instructions.hardware().isEmpty() ? instructions.configuration() : instructions.hardware();
            texts.add("Buy %s. %s".formatted(Names.listed(purchases), paragraph(use)));
        } else if (!instructions.hardware().isEmpty()) {
            texts.add(paragraph(instructions.hardware()));
        }
        texts.addAll(advice.price().manualWork());
        Assumed.said(advice.cure().assumed()).ifPresent(values -> texts.add("Confirm or replace these values. " + values));
        List<String> dangers = advice.price().drawbacks().stream().filter(Price::isUnsafe).map(Price::text).toList();
        if (!dangers.isEmpty()) {
            texts.add(RiskTasks.text("%s This unsafe change was applied: %s".formatted(String.join(" ", dangers),
                    paragraph(advice.unsafeInstructions()))));
        }
        return texts;
    }

    private static String paragraph(List<String> instructions) {
        return String.join(". ", instructions) + ".";
    }
}
