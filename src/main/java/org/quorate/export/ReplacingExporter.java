package org.quorate.export;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.software.UnknownPlatform;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;

/// Exports a design without copies of what agents write, in a format that replaces a configuration and cannot keep the cluster's values.
///
/// @param comment turns a line into a comment of the format
public record ReplacingExporter(Exporter exporter, UnaryOperator<String> comment) implements Exporter {

    @Override
    public String format() {
        return exporter.format();
    }

    @Override
    public boolean printsVerdict(ExportOptions options) {
        return exporter.printsVerdict(options);
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        ExportResult result = exporter.export(design.withTopology(RuntimeValues.initial(design.topology())), options);
        List<LeftOut> leftOut = Stream.concat(result.leftOut().stream(), RuntimeNotes.leftOut(design.topology()).stream()).toList();
        List<String> platforms = options.target().isPresent() ? List.of() : UnknownPlatform.warnings(design.topology());
        List<String> warnings = Stream.concat(platforms.stream(), result.warnings().stream()).toList();
        return new ExportResult(result.text(), leftOut, result.origins(), warnings)
                .withHeader(result.text().isEmpty() ? List.of() : header(design, options));
    }

    /// One comment for each sentence.
    private List<String> header(Design design, ExportOptions options) {
        return RuntimeNotes.caution(design.topology(), options).stream()
                .flatMap(text -> Stream.of(text.replaceAll("[\\p{C}\\v]", "?").split("(?<=\\.) ", -1))).map(comment).toList();
    }

    @Override
    public Optional<String> caution(ExportOptions options) {
        return exporter.caution(options);
    }

    @Override
    public Optional<String> caution(Design design, ExportOptions options) {
        return Stream.concat(RuntimeNotes.caution(design.topology(), options).stream(), caution(options).stream())
                .reduce((first, second) -> first + " " + second);
    }
}
