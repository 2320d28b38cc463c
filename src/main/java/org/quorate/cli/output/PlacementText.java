package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.found.BlockedResource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;

/// Prints where resources run when `simulate` has no event.
record PlacementText(WhatIf whatIf, Outcome outcome, Optional<Beginning> start, TextOutput out) {

    private static final int NAMED = 3;

    void printVerdict() {
        ActiveMembers active = ActiveMembers.in(outcome.after());
        List<Services.Unit> services = Services.of(whatIf.facts()).units();
        List<String> members = services.stream().flatMap(unit -> unit.members().stream()).toList();
        List<String> blocked = blocked().stream().map(BlockedResource::resource).distinct().toList();
        List<String> idle = members.stream().filter(name -> !active.runs(name) && !blocked.contains(name)).toList();
        List<String> stopped = idle.stream().filter(name -> !DisabledResources.of(whatIf.facts()).contains(name)).toList();
        List<String> results = new ArrayList<>();
        if (!blocked.isEmpty()) {
            results.add(Names.listed(blocked, NAMED) + Count.form(blocked.size(), " stays blocked", " stay blocked"));
        }
        List<String> unpromoted = start.filter(Beginning::isAsFound).map(each -> each.found().recovery().unpromoted()).orElse(List.of());
        if (!unpromoted.isEmpty()) {
            results.add(Names.listed(unpromoted, NAMED) + " " + ServiceEffect.State.UNPROMOTED.text(unpromoted.size()));
        }
        if (!stopped.isEmpty()) {
            results.add(Names.listed(stopped, NAMED) + Count.form(stopped.size(), " stays stopped", " stay stopped"));
        }
        boolean isRecovering = start.filter(Beginning::isRecovering).isPresent();
        List<String> reduced = start.filter(each -> each.isAsFound() && !isRecovering)
                .map(each -> List.copyOf(each.found().missingInstances().keySet())).orElse(List.of());
        Style style = !results.isEmpty() || !outcome.isQuorate() ? Style.BAD
                : isRecovering || !reduced.isEmpty() ? Style.WARNING : Style.GOOD;
        if (results.isEmpty()) {
            results.add(reduced.isEmpty() ? withoutTrouble(members.size(), idle.size(), isRecovering)
                    : "some instances of %s stay stopped".formatted(Names.listed(reduced, NAMED)));
        }
        out.line(style, "%s, %s%s.".formatted(start.map(Beginning::condition).orElse("Without any event"),
                outcome.isQuorate() ? "" : "the cluster has no quorum and ", String.join("; ", results)));
    }

    private static String withoutTrouble(int services, int disabled, boolean isRecovering) {
        if (services == disabled) {
            return services == 0 ? "no services are configured" : "all services are disabled";
        }
        return (isRecovering ? "no %sservice stays stopped" : "all %sservices run").formatted(disabled == 0 ? "" : "enabled ");
    }

    /// Those of the status that the prediction does not recover either.
    private List<BlockedResource> blocked() {
        return start.filter(Beginning::isAsFound).stream().flatMap(beginning -> beginning.found().blocked().stream())
                .filter(each -> each.cause() == BlockedResource.Cause.FAILURE || !outcome.after().stuck().isEmpty()).toList();
    }

    /// A prediction forgets where a resource was when its node could not be fenced. The status shows it.
    private static Optional<String> whereBlocked(Fate fate, List<BlockedResource> blocked) {
        List<String> nodes = blocked.stream()
                .filter(each -> each.cause() == BlockedResource.Cause.FENCING && each.resource().equals(fate.resource()))
                .map(BlockedResource::node).toList();
        return nodes.isEmpty() ? Optional.empty()
                : Optional.of("Blocked on %s until fencing succeeds".formatted(Names.listed(nodes, NAMED)));
    }

    /// Running fence devices and remote connections are details.
    void printTables() {
        Map<String, List<String>> byNode = new LinkedHashMap<>();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        Map<String, List<Object>> agents = new HashMap<>();
        List<BlockedResource> blocked = blocked();
        DisabledResources disabled = DisabledResources.of(whatIf.facts());
        Set<String> disabledNames = new LinkedHashSet<>();
        outcome.partitions().forEach(partition -> partition.nodes().forEach(node -> byNode.put(node, new ArrayList<>())));
        for (Fate fate : outcome.fates()) {
            if (fate.to().isEmpty() && disabled.contains(fate.resource())) {
                disabledNames.add(fate.resource());
            } else if (fate.to().isEmpty()) {
                String reason = whereBlocked(fate, blocked)
                        .or(() -> disabled.neededBy(fate.resource()).map("Needs %s, which is disabled"::formatted))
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
