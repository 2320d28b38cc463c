package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Prints where resources run when `simulate` has no event.
record PlacementText(WhatIf whatIf, Outcome outcome, TextOutput out) {

    private static final int NAMED = 3;

    void printVerdict() {
        ActiveMembers active = ActiveMembers.in(outcome.after());
        List<Services.Unit> services = Services.of(whatIf.facts()).units();
        List<String> stopped = services.stream().flatMap(unit -> unit.members().stream()).filter(name -> !active.runs(name)).toList();
        String result = services.isEmpty() ? "no services are configured" : stopped.isEmpty() ? "all services run"
                : Names.listed(stopped, NAMED) + Count.form(stopped.size(), " stays stopped", " stay stopped");
        out.line(stopped.isEmpty() && outcome.isQuorate() ? Style.GOOD : Style.BAD,
                "Without any event, %s%s.".formatted(outcome.isQuorate() ? "" : "the cluster has no quorum and ", result));
    }

    /// Running fence devices and remote connections are details.
    void printTables() {
        Map<String, List<String>> byNode = new LinkedHashMap<>();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        outcome.partitions().forEach(partition -> partition.nodes().forEach(node -> byNode.put(node, new ArrayList<>())));
        for (Fate fate : outcome.fates()) {
            if (fate.to().isEmpty()) {
                byReason.computeIfAbsent(fate.reason().map(FateReason::capitalised).orElse("-"), _ -> new ArrayList<>())
                        .add(fate.instance());
            } else if (out.isVerbose() || whatIf.isTabulated(fate)) {
                byNode.computeIfAbsent(fate.to().get(), _ -> new ArrayList<>())
                        .add(fate.instance() + (fate.role().after() ? " (promoted)" : ""));
            }
        }
        TextTable nodes = new TextTable("NODE", out.isVerbose() ? "RESOURCES" : "SERVICES");
        byNode.forEach((node, names) -> nodes.row(node, names.isEmpty() ? "-" : String.join(", ", names)));
        out.paragraph();
        nodes.print(out);
        TextTable stopped = new TextTable("STOPPED", "REASON");
        byReason.forEach((reason, names) -> stopped.row(String.join(", ", names), reason));
        out.paragraph();
        stopped.print(out);
    }
}
