package org.quorate.designfile;

import java.util.Optional;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.model.OutsideTask;
import org.quorate.model.OutsideTask.When;

/// Reads and writes an entry of `outside`. A task before the deployment is plain text, which format 3 can hold.
final class TaskForm implements Form<OutsideTask> {

    private static final RecordForm<OutsideTask> TIMED = RecordForm.of(OutsideTask.class, "a task", "A task outside the cluster.",
            Field.required("text", Forms.TEXT, "The instruction.").as("task"),
            Field.withDefault("when", Forms.word(When.class), When.BEFORE, "Before the deployment, between its stages, or after it."),
            Field.list("blocks", Forms.TEXT, "The resources that cannot start until the task is done. Implies `when: between`."));

    @Override
    public Optional<OutsideTask> read(Node node, String what, Reading reading) {
        if (!(node instanceof Node.Mapping mapping)) {
            return Forms.TEXT.read(node, what, reading).map(OutsideTask::before);
        }
        if (mapping.value("task").isEmpty()) {
            reading.problem(node, "A task must be text, or have the key task. Put text in quotes if it contains ': '.");
            return Optional.empty();
        }
        return TIMED.read(node, what, reading);
    }

    @Override
    public Node write(OutsideTask task) {
        return task.when() == When.BEFORE ? Forms.TEXT.write(task.text()) : TIMED.write(task);
    }

    @Override
    public Schema schema(Definitions definitions) {
        return Schema.oneOf(Forms.TEXT.schema(definitions), TIMED.schema(definitions));
    }
}
