package org.quorate.export.flows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.FirewallSheet;
import org.quorate.analysis.firewall.FirewallSheet.Entry;
import org.quorate.analysis.firewall.FirewallSheet.Party;
import org.quorate.analysis.firewall.MissingData;
import org.quorate.analysis.firewall.MissingData.Kind;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.finding.LeftOut;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.spreadsheet.CsvText;
import org.quorate.text.Ranges;

/// Writes the firewall rules of a design as CSV, with the data that each rule lacks.
public final class FirewallExporter implements Exporter {

    private static final List<String> HEADER = List.of("purpose", "source", "source address", "destination", "destination address",
            "protocol", "port", "network", "site link", "for", "missing");
    private static final String NOT_LISTED = "Not listed";

    @Override
    public String format() {
        return "firewall";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        if (options.section().isPresent() || !options.select().isEmpty()) {
            throw new IllegalArgumentException("The firewall sheet lists all rules. Remove --section and --select.");
        }
        List<Entry> entries = FirewallSheet.of(Facts.of(design.topology()));
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        entries.forEach(entry -> rows.add(cells(entry)));

        List<MissingData> missing = entries.stream().flatMap(entry -> entry.missing().stream()).distinct().toList();
        MissingData.completePhrases(missing).forEach(phrase -> rows.add(remark("Missing", phrase)));
        List<String> bundles = design.topology().all(Bundle.class).map(Bundle::name).toList();
        List<LeftOut> leftOut = bundles.isEmpty() ? List.of()
                : List.of(
                        LeftOut.of("Client traffic to the containers of %s. Add these rules manually.".formatted(Ranges.sorted(bundles))));
        leftOut.forEach(each -> rows.add(remark(NOT_LISTED, each.message())));
        rows.add(remark(NOT_LISTED, "Replies, DNS, NTP, logins, package updates and the cloud API calls of resource agents."));
        List<String> warnings = MissingData.phrases(missing).stream().map("Missing data: "::concat).toList();
        return new ExportResult(CsvText.of(rows), leftOut, List.of(), warnings);
    }

    private static List<String> cells(Entry entry) {
        boolean lacksLink = entry.missing().stream().anyMatch(each -> each.kind() == Kind.SITE || each.kind() == Kind.SITE_LINK);
        Stream<String> links = Stream.concat(entry.siteLinks().stream(), lacksLink ? Stream.of(Traffic.UNKNOWN) : Stream.empty());
        return List.of(entry.purpose().label(), names(entry.sources()), addresses(entry.sources()), names(entry.destinations()),
                addresses(entry.destinations()), entry.protocol(), listed(entry.ports().stream()),
                entry.network().isEmpty() ? Traffic.UNKNOWN : entry.network(), listed(links), Ranges.sorted(entry.subjects()),
                String.join(" ", MissingData.phrases(entry.missing())));
    }

    private static List<String> remark(String purpose, String text) {
        return List.of(purpose, "", "", "", "", "", "", "", "", "", text);
    }

    private static String names(List<Party> parties) {
        return listed(parties.stream().map(Party::name));
    }

    /// An empty cell could be read as "any address".
    private static String addresses(List<Party> parties) {
        Stream<String> unknown = parties.stream().filter(party -> party.address().isEmpty()).map(_ -> Traffic.UNKNOWN);
        return listed(Stream.concat(parties.stream().flatMap(party -> party.address().stream()), unknown));
    }

    private static String listed(Stream<String> values) {
        return values.distinct().collect(Collectors.joining(", "));
    }
}
