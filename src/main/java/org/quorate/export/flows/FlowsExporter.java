package org.quorate.export.flows;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.FlowSheet;
import org.quorate.analysis.paths.Flows;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.spreadsheet.CsvText;

/// Writes who must reach what, as CSV.
public final class FlowsExporter implements Exporter {

    private static final List<String> HEADER =
            List.of("purpose", "source", "source address", "destination", "destination address", "protocol", "port", "network");

    @Override
    public String format() {
        return "flows";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        if (options.section().isPresent() || !options.select().isEmpty()) {
            throw new IllegalArgumentException("The flow sheet lists all flows. Remove --section and --select.");
        }
        Facts facts = Facts.of(design.topology());
        List<List<String>> rows = Stream.concat(Stream.of(HEADER), new FlowSheet(facts).rows().stream().map(FlowsExporter::cells)).toList();
        List<LeftOut> missing = Flows.of(facts).withUnknownPeers().stream().map(resource -> LeftOut.of(resource.id(),
                "Traffic between the nodes of %s: its addresses are not in the design. Add these flows manually."
                        .formatted(resource.name())))
                .toList();
        return new ExportResult(CsvText.of(rows), missing, List.of());
    }

    @Override
    public Optional<String> caution(ExportOptions options) {
        return Optional.of("For the network team, export the firewall sheet (--format firewall). "
                + "It groups these rows, adds addresses, clients and replication, and lists what is missing.");
    }

    private static List<String> cells(FlowSheet.Row row) {
        int slash = row.port().indexOf('/');
        String protocol = row.port().substring(slash + 1);
        String port = row.port().equals(Traffic.UNKNOWN) ? Traffic.UNKNOWN : row.port().substring(0, Math.max(0, slash));
        return List.of(row.purpose().label(), row.source(), row.sourceAddress(), row.destination(), row.destinationAddress(), protocol,
                port, row.network());
    }
}
