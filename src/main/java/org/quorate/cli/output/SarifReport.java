package org.quorate.cli.output;

import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ElementId;
import org.quorate.platform.FileNames;
import org.quorate.rules.RulePage;
import tools.jackson.core.JsonGenerator;

/// Findings in SARIF 2.1.0, which code review tools read.
public final class SarifReport implements CheckReport {

    @Override
    public void write(List<Checked> designs, PrintStream out) {
        write(designs, List.of(), out);
    }

    @Override
    public void write(List<Checked> designs, List<UnusableFileException> unusable, PrintStream out) {
        List<Result> results = results(designs, unusable);
        Json.write(out, json -> {
            json.writeStartObject();
            json.writeStringProperty("$schema", "https://json.schemastore.org/sarif-2.1.0.json");
            json.writeStringProperty("version", "2.1.0");
            json.writeArrayPropertyStart("runs");
            json.writeStartObject();
            tool(json, designs, results);
            json.writeArrayPropertyStart("invocations");
            json.writeStartObject();
            json.writeBooleanProperty("executionSuccessful", unusable.isEmpty());
            json.writeEndObject();
            json.writeEndArray();
            json.writeArrayPropertyStart("results");
            Map<String, Integer> occurrences = new HashMap<>();
            for (Result result : results) {
                String hash = hash(result.rule() + "\n" + result.identity());
                result(json, result, hash + ":" + occurrences.merge(result.place().file() + hash, 1, Integer::sum));
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// @param place line 0: the file as a whole
    /// @param identity what stays the same when lines move
    private record Result(Location place, String rule, Severity severity, String message, String identity) {
    }

    private static List<Result> results(List<Checked> designs, List<UnusableFileException> unusable) {
        List<Result> results = new ArrayList<>();
        for (Checked design : designs) {
            for (Finding finding : design.deciding()) {
                results.add(new Result(place(design, finding), finding.rule(), finding.severity(), finding.message(),
                        finding.subjects().stream().map(ElementId::value).collect(Collectors.joining(" "))));
            }
            design.unknownGoals().forEach(each ->
                    results.add(new Result(new Location(design.name(), 0, 0), each.rule(), Severity.WARNING, each.reason(), each.reason())));
            for (ToolVerdict verdict : design.verdicts()) {
                results.add(new Result(new Location(design.name(), 0, 0), verdict.tool(), verdict.severity(), verdict.message(),
                        verdict.message()));
            }
        }
        for (UnusableFileException file : unusable) {
            for (FileProblem problem : file.problems()) {
                results.add(new Result(new Location(problem.file().isEmpty() ? file.file() : problem.file(), problem.line(), problem.column()),
                        GithubReport.NOT_READABLE, problem.severity(), problem.message(), problem.message()));
            }
        }
        return results;
    }

    private static void tool(JsonGenerator json, List<Checked> designs, List<Result> results) {
        Map<String, RulePage> pages = new LinkedHashMap<>();
        designs.forEach(design -> design.rules().pages().forEach(page -> pages.putIfAbsent(page.id(), page)));
        json.writeObjectPropertyStart("tool");
        json.writeObjectPropertyStart("driver");
        json.writeStringProperty("name", "Quorate");
        json.writeStringProperty("version", Version.text());
        json.writeArrayPropertyStart("rules");
        for (RulePage page : pages.values()) {
            json.writeStartObject();
            describe(json, page.id(), page.title(), page.severity());
            text(json, "fullDescription", page.why());
            json.writeObjectPropertyStart("help");
            json.writeStringProperty("text", page.fix());
            json.writeStringProperty("markdown", page.markdown());
            json.writeEndObject();
            json.writeEndObject();
        }
        for (String id : results.stream().map(Result::rule).distinct().filter(rule -> !pages.containsKey(rule)).toList()) {
            json.writeStartObject();
            describe(json, id, id.equals(GithubReport.NOT_READABLE) ? "The input cannot be read" : id + " reports a problem in the configuration",
                    Severity.ERROR);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void describe(JsonGenerator json, String id, String title, Severity severity) {
        json.writeStringProperty("id", id);
        text(json, "shortDescription", title);
        json.writeObjectPropertyStart("defaultConfiguration");
        json.writeStringProperty("level", level(severity));
        json.writeEndObject();
    }

    private static String level(Severity severity) {
        return severity == Severity.INFO ? "note" : severity.word();
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static Location place(Checked design, Finding finding) {
        return design.places().of(finding).orElseGet(() -> new Location(design.name(), 0, 0));
    }

    private static void result(JsonGenerator json, Result result, String fingerprint) {
        Location place = result.place();
        json.writeStartObject();
        json.writeStringProperty("ruleId", result.rule());
        json.writeStringProperty("level", level(result.severity()));
        text(json, "message", result.message());
        json.writeObjectPropertyStart("partialFingerprints");
        json.writeStringProperty("ruleAndObjects/v1", fingerprint);
        json.writeEndObject();
        json.writeArrayPropertyStart("locations");
        json.writeStartObject();
        json.writeObjectPropertyStart("physicalLocation");
        json.writeObjectPropertyStart("artifactLocation");
        json.writeStringProperty("uri", uri(place.file()));
        json.writeEndObject();
        if (place.line() > 0) {
            json.writeObjectPropertyStart("region");
            json.writeNumberProperty("startLine", place.line());
            if (place.column() > 0) {
                json.writeNumberProperty("startColumn", place.column());
            }
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    /// relative to where the command runs, as long as the name is
    private static String uri(String file) {
        return FileNames.path(file).filter(path -> path.getRoot() != null).map(path -> path.toUri().toString())
                .orElseGet(() -> relativeUri(file));
    }

    private static String relativeUri(String name) {
        try {
            return new URI(null, null, "/" + name, null).toASCIIString().substring(1);
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void text(JsonGenerator json, String field, String text) {
        json.writeObjectPropertyStart(field);
        json.writeStringProperty("text", text);
        json.writeEndObject();
    }
}
