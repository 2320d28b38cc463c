package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.FlowSheet;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.Primitive;
import org.quorate.text.Ranges;

/// Report section that lists the flows, with alike rows folded.
final class FlowsSection {

    private static final String BMC = "/bmc";
    /// More letters need a second line.
    private static final int LONG = 30;

    private record Pair(Purpose purpose, String source, String destination, String network) {}

    private record Kind(Purpose purpose, Set<String> ports, String network) {}

    private FlowsSection() {
    }

    static List<Html> of(Facts facts) {
        Table table = new Table().column("Purpose", 17).column("From", 25).column("To", 26).column("Ports", 20).column("Network", 12);
        folded(facts).forEach((kind, pairs) -> table.row(kind.purpose().label(), nodes(pairs.stream().map(Pair::source).toList(), facts),
                destinations(pairs, facts), String.join(", ", kind.ports()), kind.network().isEmpty() ? Table.unknown("networks") : kind
                        .network()));
        List<String> missing = Flows.of(facts).withUnknownPeers().stream().map(Primitive::name).toList();
        Table.Answered answered = table.answered();
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", "Network flows"), answered.table().html("inventory")));
        answered.line("The design does not specify the %s of these flows.").ifPresent(line -> section.add(Html.of("p", line).styled(
                "small")));
        if (!missing.isEmpty()) {
            section.add(Html.of("p",
                    "Also allow the traffic between the nodes of %s, whose addresses are not in the design."
                            .formatted(Ranges.of(missing))));
        }
        return table.isEmpty() ? List.of() : section;
    }

    private static Map<Kind, List<Pair>> folded(Facts facts) {
        Map<Pair, Set<String>> ports = new LinkedHashMap<>();
        for (FlowSheet.Row row : new FlowSheet(facts).rows()) {
            Pair pair = new Pair(row.purpose(), row.source(), row.destination(), row.network());
            ports.computeIfAbsent(pair, _ -> new LinkedHashSet<>()).add(port(row.port()));
        }
        Map<Kind, List<Pair>> folded = new LinkedHashMap<>();
        ports.forEach(
                (pair, used) -> folded.computeIfAbsent(new Kind(pair.purpose(), used, pair.network()), _ -> new ArrayList<>()).add(pair));
        return folded;
    }

    /// `unknown/tcp` becomes `an unknown TCP port`.
    static String port(String port) {
        String unknown = Traffic.UNKNOWN + "/";
        return port.startsWith(unknown) ? "an unknown %s port".formatted(port.substring(unknown.length()).toUpperCase(Locale.ROOT)) : port;
    }

    private static String destinations(List<Pair> pairs, Facts facts) {
        List<String> all = pairs.stream().map(Pair::destination).toList();
        return all.stream().allMatch(name -> name.endsWith(BMC)) ? "BMC of " + names(all.stream().map(name -> name.replace(BMC, "")))
                : nodes(all, facts);
    }

    /// Describes all cluster nodes, or all but one, in words if that is shorter than their names.
    private static String nodes(List<String> names, Facts facts) {
        List<String> members = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        List<String> missing = members.stream().filter(member -> !names.contains(member)).toList();
        String listed = names(names.stream());
        String described = missing.isEmpty() ? "all cluster nodes" : "cluster nodes but " + missing.getFirst();
        return members.containsAll(names) && missing.size() < 2 && listed.length() > Math.max(LONG, described.length()) ? described
                : listed;
    }

    private static String names(Stream<String> names) {
        return Ranges.sorted(names.toList());
    }
}
