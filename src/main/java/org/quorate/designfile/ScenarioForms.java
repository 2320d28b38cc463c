package org.quorate.designfile;

import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.model.Scenario;

/// The form of scenarios, in designs and in lessons.
public final class ScenarioForms {

    private static final RecordForm<Scenario.Expectation> EXPECTATION = RecordForm.of(Scenario.Expectation.class, "an expectation",
            "The expected result of a scenario. Only the specified keys are tested.",
            Field.optional("quorate", Forms.FLAG, "Whether a partition keeps quorum."),
            Field.texts("runs", "Resource instances that must be running afterwards, each with its node, or `any` for any node."),
            Field.texts("promoted", "Promotable resources, each with the node on which it must be promoted, `any` or `none`."),
            Field.list("stopped", Forms.TEXT, "Resource instances that must be stopped afterwards."),
            Field.list("fenced", Forms.TEXT, "Nodes that are fenced in the last step."),
            Field.list("unfenceable", Forms.TEXT, "Nodes that need fencing in the last step but cannot be fenced."),
            Field.withDefault("nobodyFenced", Forms.FLAG, false, "Whether the last step requires no fencing."),
            Field.optional("within", Forms.WHOLE_NUMBER,
                    "The limit, in seconds, for the typical time until the cluster is stable after the last step."));

    public static final RecordForm<Scenario> SCENARIO = RecordForm.of(Scenario.class, "a scenario",
            "A test of the design: events and their expected result.",
            Field.required("name", Forms.TEXT, "The scenario name, as used by `quorate simulate --scenario`.").as("scenario"),
            Field.withDefault("description", Forms.TEXT, "", "A free-text description."),
            Field.list("steps", Forms.list(Forms.TEXT),
                    "The steps. Each lists simultaneous events in the syntax of `quorate simulate --do`: "
                            + "`fail:NAME` (or `NAME` alone), `crash:`, `return:`, `standby:`, `shutdown:`, `split:A+B/C` and others. "
                            + "Since format version 4: `unreachable:ADDRESS[@NODE]`."),
            Field.withDefault("expected", EXPECTATION, Scenario.Expectation.NONE, "The expected result.").as("expect"));

    private ScenarioForms() {
    }
}
