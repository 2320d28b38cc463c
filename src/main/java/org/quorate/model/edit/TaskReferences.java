package org.quorate.model.edit;

import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.OutsideTask;
import org.quorate.model.Resource;

/// Updates the resources that tasks block when objects are renamed or deleted.
final class TaskReferences {

    private TaskReferences() {
    }

    static Design renamed(Design after, Element element, String name) {
        return element instanceof Resource ? replaced(after, each -> List.of(each.equals(element.name()) ? name : each)) : after;
    }

    /// The members of a deleted group or clone stay blocked.
    static Design removed(Elements before, Design after) {
        return replaced(after, name -> GoalReferences.heirs(name, before, after.topology().elements(), new HashSet<>()));
    }

    private static Design replaced(Design design, Function<String, List<String>> successors) {
        List<OutsideTask> tasks = design.info().listedTasks().stream()
                .map(task -> task.withBlocks(task.blocks().stream().map(successors).flatMap(List::stream).toList())).toList();
        return tasks.equals(design.info().listedTasks()) ? design : design.withInfo(design.info().withTasks(tasks));
    }
}
