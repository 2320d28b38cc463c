package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.Outlets;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.text.Names;

/// Detects changes that weaken the fencing of a node.
final class FencingLoss {

    private static final int NAMED = 4;

    private FencingLoss() {
    }

    /// Finds the devices that helped to fence a remaining node, and no longer do.
    static List<Price> lostMethods(Facts before, Facts after) {
        Map<ElementId, FencingMatrix.ByDevice> rows = new HashMap<>();
        FencingMatrix.of(after).byDevice().forEach(row -> rows.put(row.node().element(), row));
        Set<String> nodes = new LinkedHashSet<>();
        Set<String> devices = new LinkedHashSet<>();
        for (FencingMatrix.ByDevice row : FencingMatrix.of(before).byDevice().toList()) {
            FencingMatrix.ByDevice now = rows.get(row.node().element());
            if (now == null) {
                continue;
            }
            List<FencingMatrix.Way> working = row.possible().stream().filter(way -> !way.verdict().has(Verdict.Cause.PRETENCE)).toList();
            Map<String, String> lost = namesById(before, working);
            lost.keySet().removeAll(namesById(after, now.possible()).keySet());
            if (after.fencing().isByDisk(now.node())) {
                // SBD disks replace diskless SBD, and use the same watchdog.
                lost.remove(Fencing.WATCHDOG);
            }
            lost.values().removeIf(device -> isReplacedPdu(device, now, before, after));
            if (!lost.isEmpty()) {
                nodes.add(row.node().name());
                devices.addAll(lost.values());
            }
        }
        return nodes.isEmpty() ? List.of() : List.of(new Price(Price.Kind.LOST_FENCING, "%s would no longer fence %s."
                .formatted(Names.listed(List.copyOf(devices), NAMED), Names.listed(List.copyOf(nodes), NAMED))));
    }

    /// Whether the host has left the PDU of a device, and its present PDUs fence it.
    private static boolean isReplacedPdu(String device, FencingMatrix.ByDevice now, Facts before, Facts after) {
        Optional<Pdu> left = before.fencing().device(device).flatMap(before.fenceWiring()::pdu);
        List<Pdu> present = after.topology().find(now.node().machine(), Host.class).map(host -> Outlets.pdusOf(host, after.topology()))
                .orElse(List.of());
        if (left.isEmpty() || present.isEmpty() || present.stream().anyMatch(pdu -> pdu.id().equals(left.get().id()))) {
            return false;
        }
        return now.possible().stream().flatMap(way -> way.devices().stream()).flatMap(name -> after.fencing().device(name).stream())
                .anyMatch(each -> each.agent() == FenceAgent.OUTLET);
    }

    /// Identifies devices by id, which a rename keeps. The watchdog needs no device.
    private static Map<String, String> namesById(Facts facts, List<FencingMatrix.Way> ways) {
        Map<String, String> names = new LinkedHashMap<>();
        for (FencingMatrix.Way way : ways) {
            for (String name : way.devices()) {
                names.put(name.equals(Fencing.WATCHDOG) ? name : facts.fencing().device(name).orElseThrow().primitive().id().value(), name);
            }
        }
        return names;
    }

    /// Finds the remote nodes that Pacemaker would begin to assume fenced by their watchdog.
    static List<Price> newRemoteWatchdogs(Facts before, Facts after) {
        Set<ElementId> earlier = RemoteWatchdogs.of(before).stream().map(Node::element).collect(Collectors.toSet());
        List<String> added = RemoteWatchdogs.of(after).stream().filter(node -> !earlier.contains(node.element())).map(Node::name).toList();
        if (added.isEmpty() || !before.fencing().isEnabled()) {
            return List.of();
        }
        return List.of(new Price(Price.Kind.REMOTE_WATCHDOG, "%s would need a watchdog and sbd, and resources can run twice. %s"
                .formatted(Names.listed(added, NAMED), RemoteWatchdogs.LIMIT)));
    }

    static boolean addsFailingMethod(Facts before, Facts after) {
        return !failures(before).containsAll(failures(after));
    }

    private record Failure(String node, Verdict.Reason reason) {}

    private static Set<Failure> failures(Facts facts) {
        Set<Failure> failures = new HashSet<>();
        for (FencingMatrix.ByDevice row : FencingMatrix.of(facts).byDevice().toList()) {
            List<Verdict.Reason> reasons = new ArrayList<>();
            row.ways().forEach(way -> reasons.addAll(way.verdict().reasons()));
            reasons.removeIf(reason -> reason.cause().kind() != Verdict.Kind.IMPOSSIBLE);
            reasons.forEach(reason -> failures.add(new Failure(row.node().name(), reason)));
        }
        return failures;
    }
}
