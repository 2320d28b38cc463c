package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;

/// Prints where resources run when `simulate` has no event.
record PlacementText(WhatIf whatIf, Outcome outcome, TextOutput out) {

    private static final int NAMED = 3;

    void printVerdict() {
        ActiveMembers active = ActiveMembers.in(outcome.after());
        List<Services.Unit> services = Services.of(whatIf.facts()).units();
        List<String> idle = services.stream().flatMap(unit -> unit.members().stream()).filter(name -> !active.runs(name)).toList();
        List<String> stopped = idle.stream().filter(name -> !DisabledResources.of(whatIf.facts()).contains(name)).toList();
        String running = idle.isEmpty() ? "all services run"
                : services.stream().flatMap(unit -> unit.members().stream()).anyMatch(active::runs) ? "all enabled services run"
                : "all services are disabled";
        String result = services.isEmpty() ? "no services are configured" : stopped.isEmpty() ? running
                : Names.listed(stopped, NAMED) + Count.form(stopped.size(), " stays stopped", " stay stopped");
        out.line(stopped.isEmpty() && outcome.isQuorate() ? Style.GOOD : Style.BAD,
                "Without any event, %s%s.".formatted(outcome.isQuorate() ? "" : "the cluster has no quorum and ", result));
    }

    /// Running fence devices and remote connections are details.
    void printTables() {
        Map<String, List<String>> byNode = new LinkedHashMap<>();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        Map<String, List<Object>> agents = new HashMap<>();
        DisabledResources disabled = DisabledResources.of(whatIf.facts());
        Set<String> disabledNames = new LinkedHashSet<>();
        outcome.partitions().forEach(partition -> partition.nodes().forEach(node -> byNode.put(node, new ArrayList<>())));
        for (Fate fate : outcome.fates()) {
            if (fate.to().isEmpty() && disabled.contains(fate.resource())) {
                disabledNames.add(fate.resource());
            } else if (fate.to().isEmpty()) {
                String reason = disabled.neededBy(fate.resource()).map("Needs %s, which is disabled"::formatted)
                        .or(() -> fate.reason().map(FateReason::capitalised)).orElse("-");
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(fate.instance());
            } else if (out.isVerbose() || whatIf.isTabulated(fate)) {
                byNode.computeIfAbsent(fate.to().get(), _ -> new ArrayList<>())
                        .add(fate.instance() + (fate.role().after() ? " (promoted)" : ""));
                agents.computeIfAbsent(fate.to().get(), _ -> new ArrayList<>()).add(
                        List.of(whatIf.facts().topology().named(Primitive.class, fate.resource()).map(Primitive::agent), fate.role()));
            }
        }
        TextTable nodes = new TextTable("NODE", out.isVerbose() ? "RESOURCES" : "SERVICES");
        for (var similar : out.folded(List.copyOf(byNode.entrySet()), each -> workload(each.getKey(), agents))) {
            List<String> names = similar.getFirst().getValue();
            nodes.row(similar.getFirst().getKey(), names.isEmpty() ? "-" : out.names(names));
            Folds.others(similar, "node", Map.Entry::getKey).ifPresent(nodes::more);
        }
        out.paragraph();
        nodes.print(out);
        TextTable stopped = new TextTable("STOPPED", "REASON");
        byReason.forEach((reason, names) -> stopped.row(out.names(names), reason));
        out.paragraph();
        stopped.print(out);
        if (!disabledNames.isEmpty()) {
            out.paragraph();
            out.line("Disabled (target-role=Stopped): " + out.names(List.copyOf(disabledNames)));
        }
    }

    /// Each cluster node has its own row.
    private Object workload(String node, Map<String, List<Object>> agents) {
        return whatIf.facts().nodes().find(node).filter(Node::isClusterNode).isPresent() ? node : agents.getOrDefault(node, List.of());
    }
}
