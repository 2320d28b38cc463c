package org.quorate.cli.output;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.ResourceMove;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ValueChange;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.text.Identifiers;
import tools.jackson.core.JsonGenerator;

/// What a comparison has found, for people and for programs.
public final class DiffReport {

    private final Comparison comparison;
    private final Map<Consequence, List<ObjectChange>> reasons;

    public DiffReport(Comparison comparison, Map<Consequence, List<ObjectChange>> reasons) {
        this.comparison = comparison;
        this.reasons = reasons;
    }

    public void print(TextOutput out) {
        new DiffText(comparison, reasons, out).print();
    }

    /// Returns the text for a file, which never has colour.
    public String text(Display display) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        print(new TextOutput(new LfPrintStream(text), display.withoutColour()));
        return text.toString(StandardCharsets.UTF_8);
    }

    /// An object, and its old and new values below it.
    public static List<String> lines(ObjectChange change) {
        return Stream.concat(Stream.of(change.kind().sign() + " " + change.title()),
                change.values().stream().flatMap(value -> lines(change, value)).map("    "::concat)).toList();
    }

    /// Returns one line for a value, or one for each changed item of a list.
    static Stream<String> lines(ObjectChange change, ValueChange value) {
        return (value.items().isEmpty() ? List.of(value) : value.items()).stream().map(each -> told(change, each));
    }

    private static String told(ObjectChange change, ValueChange value) {
        String sign = value.before().isEmpty() ? "+" : value.after().isEmpty() ? "-" : "~";
        List<String> sides = Stream.concat(value.before().stream(), value.after().stream())
                .map(each -> each.isEmpty() ? "(none)" : each).toList();
        String text = value.isBareOperation() ? value.key().scope().strip() : value.name() + ": " + String.join(" -> ", sides);
        return change.kind() == Kind.CHANGED ? sign + " " + text : text;
    }

    public String json() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        Json.write(new LfPrintStream(text), json -> {
            json.writeStartObject();
            json.writeBooleanProperty("same", comparison.isSame());
            json.writeNumberProperty("elsewhere", comparison.elsewhere());
            list(json, "changes", comparison.changes(), this::change);
            list(json, "kept", comparison.keptSettings(), DiffReport::setting);
            list(json, "besides", comparison.paperwork(), this::change);
            list(json, "resources", moves(false), DiffReport::move);
            list(json, "reloads", moves(true), DiffReport::reload);
            list(json, "consequences", comparison.consequences(), this::consequence);
            OutcomeJson.texts(json, "cutShort", comparison.cutShort());
            OutcomeJson.texts(json, "unknownImpact", comparison.unknownImpact().settings());
            list(json, "unsafe", comparison.hazards(), DiffReport::hazard);
            OutcomeJson.texts(json, "steps", comparison.manualSteps());
            json.writeEndObject();
        });
        return text.toString(StandardCharsets.UTF_8);
    }

    private interface Writing<T> {
        void write(JsonGenerator json, T value);
    }

    private static <T> void list(JsonGenerator json, String name, List<T> values, Writing<T> each) {
        json.writeArrayPropertyStart(name);
        for (T value : values) {
            json.writeStartObject();
            each.write(json, value);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void change(JsonGenerator json, ObjectChange change) {
        json.writeStringProperty("object", change.title());
        json.writeStringProperty("id", change.element().map(ElementId::value).orElse(null));
        json.writeStringProperty("kind", Identifiers.of(change.kind()));
        json.writeStringProperty("part", Identifiers.of(change.part()));
        list(json, "values", change.values(), (into, value) -> {
            into.writeStringProperty("name", value.name());
            into.writeStringProperty("before", value.before().orElse(null));
            into.writeStringProperty("after", value.after().orElse(null));
        });
    }

    private static void setting(JsonGenerator json, OperatorSetting setting) {
        json.writeStringProperty("setting", setting.description());
        json.writeStringProperty("endWith", setting.command());
    }

    /// The values of `action` are released, so reloads have a list of their own, and a live migration is a `move`.
    private List<ResourceMove> moves(boolean reloads) {
        return comparison.moves().stream().filter(move -> (move.kind() == ResourceMove.Kind.RELOAD) == reloads).toList();
    }

    private static void reload(JsonGenerator json, ResourceMove reload) {
        json.writeStringProperty("resource", reload.resource());
        OutcomeJson.texts(json, "nodes", reload.to());
    }

    private static void move(JsonGenerator json, ResourceMove move) {
        json.writeStringProperty("resource", move.resource());
        json.writeStringProperty("action", Identifiers.of(move.kind() == ResourceMove.Kind.MIGRATE ? ResourceMove.Kind.MOVE : move.kind()));
        json.writeBooleanProperty("interrupts", move.interrupts());
        OutcomeJson.texts(json, "from", move.from());
        OutcomeJson.texts(json, "to", move.to());
        json.writeStringProperty("after", move.why().orElse(null));
    }

    private void consequence(JsonGenerator json, Consequence consequence) {
        json.writeStringProperty("topic", consequence.topic());
        json.writeStringProperty("severity", consequence.severity().map(Severity::word).orElse("gain"));
        json.writeStringProperty("before", Optional.of(consequence.before()).filter(text -> !text.isEmpty()).orElse(null));
        json.writeStringProperty("now", Optional.of(consequence.now()).filter(text -> !text.isEmpty()).orElse(null));
        OutcomeJson.texts(json, "because", reasons.getOrDefault(consequence, List.of()).stream().map(ObjectChange::title).toList());
    }

    private static void hazard(JsonGenerator json, Hazard hazard) {
        json.writeStringProperty("what", hazard.what());
        json.writeStringProperty("instead", hazard.instead().isEmpty() ? null : hazard.instead());
        OutcomeJson.texts(json, "nodes", hazard.nodes());
    }
}
