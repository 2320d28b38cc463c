package org.quorate.app.panel.inspector.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FoldedEditor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.TextEditor;
import org.quorate.app.panel.inspector.editor.VariantEditor;
import org.quorate.app.panel.inspector.parameter.OptionsEditor;
import org.quorate.app.panel.inspector.rule.RuleEditor;
import org.quorate.app.widget.words.RuleWords;
import org.quorate.model.CibRule;
import org.quorate.model.Components;

/// Forms of rules and their conditions. A rule is one line in words until it is unfolded.
final class RuleForms {

    private RuleForms() {
    }

    static List<Form<?>> all() {
        return List.of(rule(), nodeExpression(), dateExpression(), time(), resourceExpression(), agent(), operationExpression(), nestedRule(),
                foreignExpression());
    }

    static CibRule blank() {
        return new CibRule(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(CibRule.NodeExpression.of("#uname", "defined")));
    }

    /// A rule that gives a score to nodes. Made when asked for, because a rule may hold rules.
    static EditorType<CibRule> scored() {
        return RuleEditor.above(folded());
    }

    private static EditorType<CibRule> folded() {
        return FoldedEditor.of((context, changed) -> RecordEditor.of(rule()).create(context, changed), RuleWords::of);
    }

    /// A rule that says when something applies.
    static EditorType<CibRule> whenever() {
        return FoldedEditor.of((context, changed) -> RecordEditor.of(rule()).create(context, changed), rule -> "applies where " + RuleWords.conditions(rule));
    }

    private static Form<CibRule> rule() {
        return Form.of(CibRule.class,
                Field.of("expressions", "Conditions", ListEditor.of(new ListEditor.Items<>(condition(), "condition",
                        context -> Optional.of(CibRule.NodeExpression.of("#kind", "eq", "cluster")), expression -> true))).help("Conditions under which the rule applies"),
                Field.of("booleanOp", "Combine the conditions with", Editors.suggesting(Codec.TEXT.optional(), "and (default)", "and", "or"))
                        .help("and: all conditions must be true. or: at least one must be true."),
                Field.of("score", "Score", Editors.suggesting(Codec.TEXT.optional(), "none", "INFINITY", "-INFINITY", "100"))
                        .help("Location constraints only: score for each node that matches the conditions"),
                Field.of("scoreAttribute", "Node attribute to use as the score", Editors.optionalText("none"))
                        .help("Location constraints only: node attribute whose value is used as the score"),
                Field.of("role", "Only in role", Editors.suggesting(Codec.TEXT.optional(), "any", "Started", "Promoted", "Unpromoted"))
                        .help("Location constraints only: the rule applies only when the resource has this role"),
                Field.of("reference", "Rule to reuse instead (id-ref)", Editors.naming(Codec.TEXT.optional(), "none", Suggestions::rules))
                        .help("CIB ID of another rule to reuse instead of defining this one"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static EditorType<CibRule.Expression> condition() {
        return FoldedEditor.of((context, changed) -> kinds().create(context, changed), RuleWords::of);
    }

    private static EditorType<CibRule.Expression> kinds() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("node attribute", CibRule.NodeExpression.class, RecordEditor.of(nodeExpression()).as(RuleForms::withoutUnusedValue, test -> test),
                        context -> CibRule.NodeExpression.of("#kind", "eq", "cluster")),
                new VariantEditor.Variant<>("date", CibRule.DateExpression.class, RecordEditor.of(dateExpression()), context -> workingHours()),
                new VariantEditor.Variant<>("resource agent", CibRule.ResourceExpression.class, RecordEditor.of(resourceExpression()),
                        context -> new CibRule.ResourceExpression(Optional.empty(),
                                new CibRule.AgentPattern(Optional.of("ocf"), Optional.of("heartbeat"), Optional.of("IPaddr2")))),
                new VariantEditor.Variant<>("operation", CibRule.OperationExpression.class, RecordEditor.of(operationExpression()),
                        context -> new CibRule.OperationExpression(Optional.empty(), "monitor", Optional.empty())),
                new VariantEditor.Variant<>("nested rule", CibRule.NestedRule.class, RecordEditor.of(nestedRule()),
                        context -> new CibRule.NestedRule(blank())),
                new VariantEditor.Variant<>("other condition (XML)", CibRule.ForeignExpression.class, RecordEditor.of(foreignExpression()),
                        context -> new CibRule.ForeignExpression("<expression/>"))));
    }

    /// `defined` and `not_defined` compare nothing, and pcs refuses them with a value.
    private static CibRule.NodeExpression withoutUnusedValue(CibRule.NodeExpression test) {
        return test.operation().matches("(not_)?defined")
                ? Components.with(CibRule.NodeExpression.of(test.attribute(), test.operation()), "id", test.id()) : test;
    }

    private static CibRule.DateExpression workingHours() {
        Map<String, String> parts = new java.util.LinkedHashMap<>();
        parts.put("hours", "9-16");
        parts.put("weekdays", "1-5");
        return new CibRule.DateExpression(Optional.empty(), "date_spec", Optional.empty(), Optional.empty(),
                Optional.of(new CibRule.TimeParts(Optional.empty(), parts)), Optional.empty());
    }

    private static Form<CibRule.NodeExpression> nodeExpression() {
        return Form.of(CibRule.NodeExpression.class,
                Field.of("attribute", "Node attribute", Editors.suggesting(Codec.required("An attribute"), "", "#kind", "#uname"))
                        .help("Node attribute to test. #uname is the node name; #kind is cluster, remote or container"),
                Field.of("operation", "Comparison", Editors.suggesting(Codec.required("A comparison"), "", "eq", "ne", "lt", "lte", "gt", "gte", "defined", "not_defined"))
                        .help("eq: equal. ne: not equal. lt, lte: less than, at most. gt, gte: greater than, at least. defined: the attribute is set."),
                Field.of("value", "Value", Editors.optionalText("")).help("Value to compare with. Leave empty for defined and not_defined."),
                Field.of("type", "Data type for the comparison",
                        Editors.suggesting(Codec.TEXT.optional(), "number for lt, lte, gt, gte; else string", "string", "integer", "number", "version"))
                        .help("Compare the values as text, numbers or versions"),
                Field.of("valueSource", "Read Value as text or as a parameter name", Editors.suggesting(Codec.TEXT.optional(), "literal: as text (default)", "literal", "param", "meta"))
                        .help("With param or meta, Value is the name of a parameter or meta attribute of the resource"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<CibRule.DateExpression> dateExpression() {
        return Form.of(CibRule.DateExpression.class,
                Field.of("operation", "Comparison", Editors.suggesting(Codec.required("A comparison"), "", "in_range", "date_spec", "gt", "lt"))
                        .help("in_range: between Start and End. date_spec: matches the date specification. gt: after Start. lt: before End."),
                Field.of("start", "Start date", Editors.optionalText("none")).help("ISO 8601 date, such as 2026-12-24 or 2026-12-24 18:00:00Z"),
                Field.of("end", "End date", Editors.optionalText("none")).help("ISO 8601 date. With in_range, you can set a duration instead."),
                Field.of("spec", "Recurring times (date_spec)", OptionalEditor.of(RecordEditor.of(time()), "date specification",
                        context -> workingHours().spec())).help("For date_spec: a number or a range, such as 1-5, for each field"),
                Field.of("duration", "Duration", OptionalEditor.of(RecordEditor.of(duration()), "duration",
                        context -> Optional.of(new CibRule.TimeParts(Optional.empty(), Map.of("hours", "1"))))).help("For in_range: length of the period after Start"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<CibRule.TimeParts> time() {
        return Form.of(CibRule.TimeParts.class,
                Field.of("parts", "", OptionsEditor.of(
                        known("weekdays", "Weekdays", "1 is Monday, 7 Sunday", "1-5", "6-7"),
                        known("hours", "Hours", "From 0 to 23; 9-16 is from 9:00 until just before 17:00", "9-16", "0-5"),
                        known("minutes", "Minutes", "Matching values, from 0 to 59"),
                        known("seconds", "Seconds", "Matching values, from 0 to 59"),
                        known("monthdays", "Days of the month", "Matching days, from 1 to 31", "1"),
                        known("months", "Months", "Matching months, from 1 to 12", "1-3"),
                        known("years", "Years", "Calendar years"),
                        known("yeardays", "Days of the year", "Matching days, from 1 to 366"),
                        known("weeks", "Weeks", "ISO 8601 week numbers, from 1 to 53"),
                        known("weekyears", "ISO week years", "ISO 8601 week years, which can differ from calendar years around 1 January"),
                        known("moon", "Moon phase", "Moon phase: 0 is new, 4 is full. Pacemaker 3.0 does not support it."))),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<CibRule.TimeParts> duration() {
        return Form.of(CibRule.TimeParts.class,
                Field.of("parts", "", OptionsEditor.of(
                        known("years", "Years", "Part of the duration, counted from Start"), known("months", "Months", "Part of the duration, counted from Start"),
                        known("weeks", "Weeks", "Part of the duration, counted from Start"), known("days", "Days", "Part of the duration, counted from Start"),
                        known("hours", "Hours", "Part of the duration, counted from Start", "1", "12"), known("minutes", "Minutes", "Part of the duration, counted from Start", "30"),
                        known("seconds", "Seconds", "Part of the duration, counted from Start"))),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static OptionsEditor.Known known(String key, String label, String help, String... usual) {
        return OptionsEditor.Known.of(key, label, "any", help, usual);
    }

    private static Form<CibRule.ResourceExpression> resourceExpression() {
        return Form.of(CibRule.ResourceExpression.class,
                Field.of("agent", "", RecordEditor.of(agent())),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<CibRule.AgentPattern> agent() {
        return Form.of(CibRule.AgentPattern.class,
                Field.of("standard", "Agent class", Editors.suggesting(Codec.TEXT.optional(), "any", "ocf", "systemd", "stonith", "lsb", "service"))
                        .help("Resource agent standard"),
                Field.of("provider", "Agent provider", Editors.suggesting(Codec.TEXT.optional(), "any", "heartbeat", "pacemaker")).help("Provider of an OCF agent"),
                Field.of("type", "Agent name", Editors.optionalText("any")).help("Agent name, such as IPaddr2"));
    }

    private static Form<CibRule.OperationExpression> operationExpression() {
        return Form.of(CibRule.OperationExpression.class,
                Field.of("name", "Operation", Editors.suggesting(Codec.required("An operation"), "", "monitor", "start", "stop", "promote", "demote"))
                        .help("The defaults apply to operations with this name"),
                Field.of("interval", "Interval", Editors.optionalText("any")).help("The defaults apply only to operations with this interval, such as 10s"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<CibRule.NestedRule> nestedRule() {
        return Form.of(CibRule.NestedRule.class, Field.of("rule", "", whenever()));
    }

    private static Form<CibRule.ForeignExpression> foreignExpression() {
        return Form.of(CibRule.ForeignExpression.class, Field.of("xml", "XML", TextEditor.area("<expression .../>"))
                .help("Imported condition of a type that Pacemaker does not recognise. It is exported unchanged."));
    }
}
