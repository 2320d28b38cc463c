package org.quorate.cli.output;

import java.io.PrintStream;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Names;
import org.quorate.model.Settings;
import org.quorate.rules.CheckResult;
import org.quorate.rules.RulePage;
import tools.jackson.core.JsonGenerator;

/// Findings for programs, in the documented form.
public final class JsonReport implements CheckReport {

    private final Optional<String> shortfall;

    /// @param shortfall why the input was not read completely
    public JsonReport(Optional<String> shortfall) {
        this.shortfall = shortfall;
    }

    @Override
    public void write(List<Checked> designs, PrintStream out) {
        Json.write(out, json -> {
            json.writeStartObject();
            if (shortfall.isPresent()) {
                json.writeStringProperty("incomplete", shortfall.get());
            }
            findings(json, "findings", designs, designs.size() > 1);
            List<Checked> wholes = designs.stream().flatMap(design -> design.ifNothingElse().stream()).toList();
            if (!wholes.isEmpty()) {
                findings(json, "ifNothingElse", wholes, designs.size() > 1);
            }
            accepted(json, designs);
            unjudged(json, designs);
            GoalsJson.write(json, designs);
            json.writeObjectPropertyStart("summary");
            for (Severity severity : Severity.values()) {
                json.writeNumberProperty(severity.word(), designs.stream().mapToLong(design -> design.count(severity)).sum());
            }
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    private void findings(JsonGenerator json, String field, List<Checked> designs, boolean several) {
        json.writeArrayPropertyStart(field);
        for (Checked design : designs) {
            Names names = Names.of(design.design().topology().elements());
            Map<Finding, Integer> corrections = design.corrections();
            for (Finding finding : design.result().findings()) {
                write(json, design, finding, names, Objects.requireNonNull(corrections.get(finding)), several);
            }
            for (ToolVerdict verdict : design.verdicts()) {
                write(json, design, verdict, several);
            }
        }
        json.writeEndArray();
    }

    private void write(JsonGenerator json, Checked design, Finding finding, Names names, int correction, boolean several) {
        RulePage page = design.rules().page(finding.rule()).orElseThrow();
        start(json, design, several);
        field(json, finding.rule(), finding.severity(), page.title(), finding.message(), objects(finding, names));
        place(json, design.places().of(finding));
        json.writeArrayPropertyStart("because");
        for (String fact : finding.because()) {
            json.writeString(fact);
        }
        json.writeEndArray();
        if (page.harm().isPresent()) {
            json.writeStringProperty("harm", page.harm().get().word());
        }
        json.writeNumberProperty("correction", correction);
        end(json, page.why(finding), finding.fixes().isEmpty() ? page.fix(finding) : finding.fixes().getFirst().label(), finding.fixes().stream().limit(1).anyMatch(fix -> !fix.choice()), page.source());
    }

    private static void place(JsonGenerator json, Optional<Location> place) {
        json.writeStringProperty("file", place.map(Location::file).orElse(null));
        number(json, "line", place.map(Location::line));
        number(json, "column", place.map(Location::column).filter(column -> column > 0));
    }

    static void number(JsonGenerator json, String field, Optional<Integer> number) {
        if (number.isPresent()) {
            json.writeNumberProperty(field, number.get());
        } else {
            json.writeNullProperty(field);
        }
    }

    private static List<String> objects(Finding finding, Names names) {
        return finding.subjects().stream().map(names::of).toList();
    }

    private void accepted(JsonGenerator json, List<Checked> designs) {
        json.writeArrayPropertyStart("accepted");
        for (Checked design : designs) {
            Names names = Names.of(design.design().topology().elements());
            for (CheckResult.Muted muted : design.result().muted()) {
                start(json, design, designs.size() > 1);
                Finding finding = muted.finding();
                field(json, finding.rule(), finding.severity(), design.rules().page(finding.rule()).orElseThrow().title(), finding.message(), objects(finding, names));
                json.writeStringProperty("reason", muted.reason());
                json.writeStringProperty("by", muted.waiver().map(Settings.Waiver::by).filter(by -> !by.isEmpty()).orElse(null));
                json.writeStringProperty("until", muted.waiver().flatMap(Settings.Waiver::until).map(LocalDate::toString).orElse(null));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private void unjudged(JsonGenerator json, List<Checked> designs) {
        json.writeArrayPropertyStart("unjudged");
        for (Checked design : designs) {
            for (CheckResult.Unjudged rule : design.result().unjudged()) {
                start(json, design, designs.size() > 1);
                json.writeStringProperty("rule", rule.rule());
                json.writeStringProperty("title", design.rules().page(rule.rule()).orElseThrow().title());
                json.writeStringProperty("reason", rule.reason());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, Checked design, ToolVerdict verdict, boolean several) {
        start(json, design, several);
        field(json, verdict.tool(), verdict.severity(), verdict.tool() + " on the exported configuration", verdict.message(), List.of());
        end(json, "", "", false, verdict.tool());
    }

    static void start(JsonGenerator json, Checked design, boolean several) {
        json.writeStartObject();
        if (several) {
            json.writeStringProperty("design", design.name());
        }
    }

    private static void field(JsonGenerator json, String rule, Severity severity, String title, String message, List<String> objects) {
        json.writeStringProperty("rule", rule);
        json.writeStringProperty("severity", severity.word());
        json.writeStringProperty("title", title);
        json.writeStringProperty("message", message);
        json.writeArrayPropertyStart("objects");
        for (String object : objects) {
            json.writeString(object);
        }
        json.writeEndArray();
    }

    private static void end(JsonGenerator json, String why, String fix, boolean fixable, String source) {
        json.writeStringProperty("why", why);
        json.writeStringProperty("fix", fix);
        json.writeBooleanProperty("fixable", fixable);
        json.writeStringProperty("source", source);
        json.writeEndObject();
    }
}
