package org.quorate.app.panel.inspector.form;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.model.Scenario;

/// The forms of scenarios: events, and what is to come of them.
final class ScenarioForms {

    /// the events of one instant, with commas between
    private static final Codec<List<String>> STEP = new Codec<>(
            text -> Arrays.stream(text.split(",")).map(String::strip).filter(event -> !event.isEmpty()).toList(),
            events -> String.join(", ", events), "");

    private ScenarioForms() {
    }

    static List<Form<?>> all() {
        return List.of(scenario(), expectation());
    }

    static EditorType<List<Scenario>> list() {
        return ListEditor.ofRecords("scenario", scenario(),
                context -> Optional.of(new Scenario("", "", List.of(), Scenario.Expectation.NONE)), scenario -> !scenario.name().isBlank());
    }

    private static Form<Scenario> scenario() {
        return Form.of(Scenario.class,
                Field.inRow("name", "Name", Editors.line(Codec.required("A name"), "scenario")),
                Field.of("description", "Description", Editors.text("none")),
                Field.of("steps", "Events", ListEditor.ofPlain("step", Editors.line(STEP, "fail:rack-a, standby:node1"), step -> !step.isEmpty()))
                        .help("Steps run in order. The events of one step happen simultaneously."),
                Field.of("expected", "Expected result", RecordEditor.of(expectation())));
    }

    private static Form<Scenario.Expectation> expectation() {
        return Form.of(Scenario.Expectation.class,
                Field.of("quorate", "Quorum is kept", Controls.answer()).help("Whether a partition is expected to keep quorum"),
                Field.of("runs", "Running resources", Editors.options()).help("Resource instances expected to run, each with its node. Use \"any\" for any node."),
                Field.of("promoted", "Promoted resources", Editors.options()).help("Promotable resources, each with a node, \"any\" or \"none\""),
                Field.of("stopped", "Stopped resources", Editors.texts("resource")).help("Resource instances expected to be stopped"),
                Field.of("fenced", "Fenced nodes", Editors.texts("node")).help("Nodes expected to be fenced in the last step"),
                Field.of("unfenceable", "Cannot be fenced", Editors.texts("node")).help("Nodes whose fencing is expected to fail in the last step"),
                Field.of("nobodyFenced", "No node is fenced", Controls.flag("in the last step")),
                Field.of("within", "Recovery time limit", Editors.optional(Codec.number(0, 1_000_000, "s"), "none"))
                        .help("Maximum time until the cluster is stable after the last step, based on typical timings"));
    }
}
