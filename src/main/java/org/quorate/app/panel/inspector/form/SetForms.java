package org.quorate.app.panel.inspector.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.RowEditor;
import org.quorate.app.panel.inspector.parameter.KnownOptions;
import org.quorate.app.panel.inspector.parameter.KnownParameters;
import org.quorate.app.panel.inspector.parameter.OptionsEditor;
import org.quorate.app.panel.inspector.parameter.OptionsEditor.Known;
import org.quorate.app.panel.inspector.parameter.ParameterEditor;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Value;

/// Forms of the parts that many objects of a CIB have: sets of name/value pairs, rules, operations.
final class SetForms {

    static final String ID_HELP = "ID that other parts of the CIB can refer to. If empty, the export generates one.";

    private SetForms() {
    }

    static Form<Nv> pair(String... usual) {
        return Form.of(Nv.class,
                Field.inRow("name", "Name", Editors.suggesting(Codec.TEXT, "name", usual)).help("Attribute name. Leave empty to reuse another attribute's name and value."),
                Field.inRow("value", "Value", ValueForms.line()).help("For a secret, enter QUORATE-SECRET(name)"),
                Field.of("value", "Value type", ValueForms.kinds()).help("Text, a secret stored outside the design, a reference to another name/value pair, or no value"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(ID_HELP));
    }

    static Form<NvSet> set(String... usual) {
        return Form.of(NvSet.class,
                Field.inRow("pairs", "", pairs(usual)),
                Field.of("rule", "", OptionalEditor.of(RuleForms.whenever(), "rule", context -> Optional.of(RuleForms.blank()))),
                Field.of("score", "Precedence over other sets (score)", Editors.suggesting(Codec.TEXT.optional(), "0 (default)", "INFINITY", "100", "-INFINITY"))
                        .help("If several sets define the same attribute, the set with the highest score takes precedence"),
                Field.of("reference", "Attribute set to reuse instead (id-ref)", Editors.naming(Codec.TEXT.optional(), "none", Suggestions::sets))
                        .help("CIB ID of another attribute set to reuse instead of defining this one"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(ID_HELP),
                Field.of("foreign", "Preserved XML", Editors.foreign()).help("XML that Quorate cannot edit. It is exported unchanged."))
                .saying(Summary::of, set -> set.score().isPresent() ? Set.of("score") : Set.of());
    }

    private static EditorType<List<Nv>> pairs(String... usual) {
        return ListEditor.of(new ListEditor.Items<>(ValueForms.masked(RowEditor.of(pair(usual))), "value", context -> Optional.of(Nv.of("", "")),
                pair -> !pair.name().isBlank() || pair.value() instanceof Value.Shared));
    }

    /// Sets of name/value pairs.
    ///
    /// @param usual names that are offered
    static EditorType<List<NvSet>> sets(String... usual) {
        return ListEditor.ofRecords("attribute set", set(usual), context -> Optional.of(NvSet.of()), set -> !set.pairs().isEmpty() || set.reference().isPresent());
    }

    static Form<Operation> operation() {
        Known timeout = known("timeout", "Timeout");
        return Form.of(Operation.class,
                Field.inRow("name", "Operation", Editors.suggesting(Codec.required("A name"), "operation", "monitor", "start", "stop", "promote", "demote",
                        "migrate_to", "migrate_from", "notify", "reload-agent", "validate-all")).help("Agent action to run"),
                Field.inRow("interval", "Interval", Editors.line(ParameterEditor.INTERVAL, "10s")).help("Time between runs. 0s: the operation does not recur."),
                Field.inRow("options", "Timeout", OptionsEditor.alone(timeout)).help("The operation fails if it takes longer than this"),
                Field.of("options", "", OptionsEditor.besides(timeout,
                        Known.of(operationOption("on-fail"), "Action on failure", "restart; fence for stop"),
                        Known.of(operationOption("role"), "Only in role", "any"), known("start-delay", "Start delay"), known("enabled", "Enabled"),
                        Known.of(operationOption("interval-origin"), "Time from which intervals are counted", "resource start"), known("record-pending", "Show in status while running (record-pending)"),
                        known("description", "Description"))),
                Field.of("attributes", "Parameters", sets("OCF_CHECK_LEVEL")).help("Passed to the agent for this operation only"),
                Field.of("meta", "Meta attributes", KnownParameters.of("meta attribute", KnownOptions::ofOperations, sets())).help("Options that control how Pacemaker runs this operation"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(ID_HELP),
                Field.of("foreign", "Preserved XML", Editors.foreign()).help("XML that Quorate cannot edit. It is exported unchanged."))
                .saying(SetForms::words, operation -> operation.options().keySet());
    }

    /// The options that have no field in the row.
    private static String words(Operation operation) {
        Map<String, String> options = new LinkedHashMap<>(operation.options());
        options.remove("timeout");
        return options.isEmpty() ? "" : Summary.of(options) + ":";
    }

    private static Known known(String name, String label) {
        return Known.of(operationOption(name), label);
    }

    private static Parameter operationOption(String name) {
        return OptionCatalogue.OPERATION.find(name).orElseThrow();
    }

    static EditorType<Operations> operations() {
        return RecordEditor.of(operationSet());
    }

    static Form<Operations> operationSet() {
        return new Form<>(Operations.class, List.of(Form.section("", Field.of("list", "", operationList())),
                Form.section("Shared with other resources",
                        Field.of("reference", "Operations to reuse instead (id-ref)", Editors.naming(Codec.TEXT.optional(), "none", Suggestions::operations))
                                .help("CIB ID of another resource's operations, to reuse instead of defining them here"),
                        Field.of("id", "CIB ID", Editors.optionalText("none")).help("ID that other resources can refer to, to reuse these operations")).folded()));
    }

    private static EditorType<List<Operation>> operationList() {
        return ListEditor.ofRecords("operation", operation(), context -> Optional.of(Operation.of("", "10s", java.util.Map.of())), operation -> !operation.name().isBlank());
    }
}
