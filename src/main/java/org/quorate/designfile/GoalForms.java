package org.quorate.designfile;

import java.util.List;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;

/// The form of an entry of `goals`.
final class GoalForms {

    private static final List<String> KINDS = FailureKind.OF_GOALS.stream().map(FailureKind::word).toList();

    private static final Form<FailureKind> KIND = Forms.scalar("one of " + String.join(", ", KINDS),
            word -> FailureKind.OF_GOALS.stream().filter(kind -> kind.word().equals(word)).findFirst(), kind -> Scalar.bare(kind.word()),
            Schema.of("enum", KINDS));

    static final RecordForm<ServiceGoal> GOAL = RecordForm.of(ServiceGoal.class, "a goal", "The failures that some services must survive.",
            Field.list("services", Forms.TEXT, "Resources or tags. Default: all services that no other goal names."),
            Field.required("survive", Forms.list(KIND), "The kinds of failure."),
            Field.optional("within", Forms.WHOLE_NUMBER, "The longest typical downtime, in seconds."),
            Field.optional("instances", Forms.WHOLE_NUMBER, "The number of instances that a clone needs. Default: 1."),
            Field.flag("duringMaintenance",
                    "Whether the goal also applies while any one other cluster node or remote node is out of service."),
            Field.withDefault("loseData", Forms.FLAG, true, "If false, a failure that may lose committed data misses the goal."));

    private GoalForms() {
    }
}
