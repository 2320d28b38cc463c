package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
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

/// Findings for programs, in the documented form.
public final class JsonReport implements CheckReport {

    private final Optional<String> shortfall;

    /// @param shortfall why the input was not read completely
    public JsonReport(Optional<String> shortfall) {
        this.shortfall = shortfall;
    }

    @Override
    public void write(List<Checked> designs, PrintStream out) throws IOException {
        Json.write(out, json -> {
            json.writeStartObject();
            if (shortfall.isPresent()) {
                json.writeStringField("incomplete", shortfall.get());
            }
            findings(json, "findings", designs, designs.size() > 1);
            List<Checked> wholes = designs.stream().flatMap(design -> design.ifNothingElse().stream()).toList();
            if (!wholes.isEmpty()) {
                findings(json, "ifNothingElse", wholes, designs.size() > 1);
            }
            accepted(json, designs);
            unjudged(json, designs);
            GoalsJson.write(json, designs);
            json.writeObjectFieldStart("summary");
            for (Severity severity : Severity.values()) {
                json.writeNumberField(severity.word(), designs.stream().mapToLong(design -> design.count(severity)).sum());
            }
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    private void findings(JsonGenerator json, String field, List<Checked> designs, boolean several) throws IOException {
        json.writeArrayFieldStart(field);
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

    private void write(JsonGenerator json, Checked design, Finding finding, Names names, int correction, boolean several) throws IOException {
        RulePage page = design.rules().page(finding.rule()).orElseThrow();
        start(json, design, several);
        field(json, finding.rule(), finding.severity(), page.title(), finding.message(), objects(finding, names));
        place(json, design.places().of(finding));
        json.writeArrayFieldStart("because");
        for (String fact : finding.because()) {
            json.writeString(fact);
        }
        json.writeEndArray();
        if (page.harm().isPresent()) {
            json.writeStringField("harm", page.harm().get().word());
        }
        json.writeNumberField("correction", correction);
        end(json, page.why(finding), finding.fixes().isEmpty() ? page.fix(finding) : finding.fixes().getFirst().label(), finding.fixes().stream().limit(1).anyMatch(fix -> !fix.choice()), page.source());
    }

    private static void place(JsonGenerator json, Optional<Location> place) throws IOException {
        json.writeStringField("file", place.map(Location::file).orElse(null));
        number(json, "line", place.map(Location::line));
        number(json, "column", place.map(Location::column).filter(column -> column > 0));
    }

    static void number(JsonGenerator json, String field, Optional<Integer> number) throws IOException {
        if (number.isPresent()) {
            json.writeNumberField(field, number.get());
        } else {
            json.writeNullField(field);
        }
    }

    private static List<String> objects(Finding finding, Names names) {
        return finding.subjects().stream().map(names::of).toList();
    }

    private void accepted(JsonGenerator json, List<Checked> designs) throws IOException {
        json.writeArrayFieldStart("accepted");
        for (Checked design : designs) {
            Names names = Names.of(design.design().topology().elements());
            for (CheckResult.Muted muted : design.result().muted()) {
                start(json, design, designs.size() > 1);
                Finding finding = muted.finding();
                field(json, finding.rule(), finding.severity(), design.rules().page(finding.rule()).orElseThrow().title(), finding.message(), objects(finding, names));
                json.writeStringField("reason", muted.reason());
                json.writeStringField("by", muted.waiver().map(Settings.Waiver::by).filter(by -> !by.isEmpty()).orElse(null));
                json.writeStringField("until", muted.waiver().flatMap(Settings.Waiver::until).map(LocalDate::toString).orElse(null));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private void unjudged(JsonGenerator json, List<Checked> designs) throws IOException {
        json.writeArrayFieldStart("unjudged");
        for (Checked design : designs) {
            for (CheckResult.Unjudged rule : design.result().unjudged()) {
                start(json, design, designs.size() > 1);
                json.writeStringField("rule", rule.rule());
                json.writeStringField("title", design.rules().page(rule.rule()).orElseThrow().title());
                json.writeStringField("reason", rule.reason());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, Checked design, ToolVerdict verdict, boolean several) throws IOException {
        start(json, design, several);
        field(json, verdict.tool(), verdict.severity(), verdict.tool() + " on the exported configuration", verdict.message(), List.of());
        end(json, "", "", false, verdict.tool());
    }

    static void start(JsonGenerator json, Checked design, boolean several) throws IOException {
        json.writeStartObject();
        if (several) {
            json.writeStringField("design", design.name());
        }
    }

    private static void field(JsonGenerator json, String rule, Severity severity, String title, String message, List<String> objects) throws IOException {
        json.writeStringField("rule", rule);
        json.writeStringField("severity", severity.word());
        json.writeStringField("title", title);
        json.writeStringField("message", message);
        json.writeArrayFieldStart("objects");
        for (String object : objects) {
            json.writeString(object);
        }
        json.writeEndArray();
    }

    private static void end(JsonGenerator json, String why, String fix, boolean fixable, String source) throws IOException {
        json.writeStringField("why", why);
        json.writeStringField("fix", fix);
        json.writeBooleanField("fixable", fixable);
        json.writeStringField("source", source);
        json.writeEndObject();
    }
}
