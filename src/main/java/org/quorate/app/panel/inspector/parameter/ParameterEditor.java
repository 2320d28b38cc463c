package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.TextEditor;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// The field for the value of a parameter, by its type. What a configuration has already is shown as it is, whatever it is;
/// what is typed has to fit the type.
public final class ParameterEditor {

    /// Source: Pacemaker lib/common/strings.c (crm_get_msec), iso8601.c
    private static final Predicate<String> TIME = Pattern.compile("-?[0-9]+ *(us|usec|ms|msec|s|sec|m|min|h|hr|d)?|P[0-9A-Z.,]+").asMatchPredicate();
    private static final String TIME_EXPECTED = "Enter a duration, such as 30s or 5min.";
    private static final Predicate<String> WHOLE = Pattern.compile("[+-]?[0-9]+").asMatchPredicate();
    private static final Predicate<String> SCORE = Pattern.compile("[+-]?([0-9]+|INFINITY)").asMatchPredicate();
    private static final Predicate<String> PERCENTAGE = Pattern.compile("[0-9]+%?").asMatchPredicate();

    /// Names the secret. A secret that stands in the design in the open is not shown, and stays until a name is given.
    private static final Codec<Optional<Value>> SECRET = new Codec<>(
            text -> text.isBlank() || text.equals(ValueText.MASK) ? Optional.empty() : Optional.of(new Value.Secret(text.strip())),
            value -> value.map(present -> present instanceof Value.Secret(String name) ? name : ValueText.MASK).orElse(""), "");

    /// A time that has to be there.
    public static final Codec<String> INTERVAL = new Codec<>(text -> {
        if (!TIME.test(text.strip())) {
            throw new IllegalArgumentException(TIME_EXPECTED);
        }
        return text.strip();
    }, text -> text, "");

    private ParameterEditor() {
    }

    public static EditorType<Optional<Value>> of(Parameter parameter) {
        return of(parameter, prompt(parameter));
    }

    public static String prompt(Parameter parameter) {
        if (parameter.isSecret()) {
            return "secret name";
        }
        return parameter.preset().map(preset -> preset + " (default)").orElse(parameter.required() ? "required" : "not set");
    }

    /// @param prompt what is so when it is not set
    public static EditorType<Optional<Value>> of(Parameter parameter, String prompt) {
        if (parameter.isSecret()) {
            return Editors.line(SECRET, prompt);
        }
        return switch (parameter.type()) {
            case BOOLEAN -> choice(List.of("true", "false"), prompt);
            case SELECT -> choice(parameter.choices(), prompt);
            case INTEGER -> Editors.line(codec(WHOLE, "Enter a whole number."), prompt);
            case TIME -> Editors.line(codec(TIME, TIME_EXPECTED), prompt);
            case PERCENTAGE -> Editors.line(codec(PERCENTAGE, "Enter a percentage, such as 80%."), prompt);
            case SCORE -> Editors.line(codec(SCORE, "Enter a score: a whole number, INFINITY or -INFINITY."), prompt);
            case STRING -> parameter.name().equals(FenceTargets.HOST_LIST) ? Editors.naming(codec(_ -> true, ""), prompt, ParameterEditor::nodes)
                    : parameter.required() ? TextEditor.needed(codec(_ -> true, ""), prompt) : Editors.line(codec(_ -> true, ""), prompt);
        };
    }

    /// What it means and what is to be known of it, for a tooltip.
    static String meaning(Parameter parameter) {
        List<String> lines = new ArrayList<>();
        lines.add(parameter.text().isEmpty() ? parameter.name() + ": no description available." : parameter.text());
        lines.add(Stream.of(Optional.of(parameter.type().word()), parameter.required() ? Optional.of(parameter.releases().optional()
                        .map(version -> "required before %s %s".formatted(parameter.releases().product(), version)).orElse("required")) : Optional.<String>empty(),
                parameter.unique() ? Optional.of("unique") : Optional.<String>empty(), parameter.preset().map(preset -> "default " + preset),
                parameter.deprecated() ? Optional.of("deprecated") : Optional.<String>empty(), parameter.since().map(version -> "since %s %s".formatted(parameter.releases().product(), version)),
                parameter.removed().map(version -> "ignored since %s %s".formatted(parameter.releases().product(), version))).flatMap(Optional::stream).reduce((a, b) -> a + " · " + b).orElse(""));
        return String.join("\n", lines);
    }

    /// those that a device can fence
    private static List<String> nodes(Topology topology) {
        return Facts.of(topology).nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).map(Node::name).distinct().toList();
    }

    private static Codec<Optional<Value>> codec(Predicate<String> fits, String otherwise) {
        return new Codec<>(text -> {
            if (text.isEmpty()) {
                return Optional.empty();
            }
            if (!fits.test(text.strip())) {
                throw new IllegalArgumentException(otherwise);
            }
            return Optional.of(ValueText.CODEC.read().apply(text));
        }, value -> value.map(ValueText.CODEC.write()).orElse(""), "");
    }

    private static EditorType<Optional<Value>> choice(List<String> choices, String unset) {
        List<Optional<Value>> values = new ArrayList<>();
        values.add(Optional.empty());
        choices.forEach(choice -> values.add(Optional.of(Value.of(choice))));
        return Controls.choice(values, value -> value.map(ValueText.CODEC.write()).orElse(unset));
    }
}
