package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// External dependencies of the cluster that a sweep never fails, one sentence each.
///
/// @param quorum  the heuristics of the quorum device
/// @param fencing the tests that a way to fence depends on
/// @param storage what file systems are mounted from, where the design has no storage
/// @param hosts   the hypervisors of nodes that are virtual machines, where the design has none
///
/// Source: corosync-qdevice(8), "heuristics"; fence_heuristics_ping(8)
public record SweepAssumptions(List<String> quorum, List<String> fencing, List<String> storage, List<String> hosts) {

    private static final int NAMED = 3;
    private static final Pattern ADDRESS =
            Pattern.compile("(?i)[a-z0-9][a-z0-9-]*(\\.[a-z0-9-]+)+|[0-9a-f]*(:[0-9a-f]*){2,}|[a-z][a-z0-9-]*");

    public SweepAssumptions {
        quorum = List.copyOf(quorum);
        fencing = List.copyOf(fencing);
        storage = List.copyOf(storage);
        hosts = List.copyOf(hosts);
    }

    public static SweepAssumptions of(Facts facts) {
        return new SweepAssumptions(ofQuorum(facts).stream().toList(),
                Stream.of(ofFencing(facts), ofZones(facts), ofWatchdogs(facts), FencingMatrix.of(facts).unconfirmed(_ -> true).stream())
                        .flatMap(each -> each).toList(),
                ofStorage(facts).stream().toList(), ofHosts(facts).stream().toList());
    }

    /// Returns a sentence that names the simulated failures that must not count as harmless; empty: there are none.
    public static Optional<String> unknownImpact(Facts facts) {
        return Optional.of(StorageUse.of(facts).withUnknownImpact().stream().map(SharedStorage::name).toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "The impact of a failure of %s is unknown.".formatted(Names.listed(names, NAMED)));
    }

    private static Optional<String> ofHosts(Facts facts) {
        List<String> nodes = facts.nodes().clusterNodes().stream()
                .filter(node -> facts.topology().find(node.machine(), VirtualMachine.class).isEmpty()).map(Node::name)
                .filter(node -> facts.fencing().covering(node).anyMatch(device -> device.agent() == FenceAgent.HYPERVISOR)).toList();
        return nodes.size() < 2 ? Optional.empty()
                : Optional.of(("%s are fenced as virtual machines, but the design does not specify their hypervisors. "
                        + "Hypervisor failure was not simulated. It stops all nodes on that hypervisor and may prevent their fencing.")
                        .formatted(Ranges.of(nodes)));
    }

    private static Optional<String> ofStorage(Facts facts) {
        List<String> devices = StorageUse.of(facts).unlinked().stream().filter(each -> facts.agent(each).is(AgentTrait.MOUNT))
                .flatMap(service -> service.parameter("device").stream()).distinct()
                .toList();
        if (facts.topology().all(SharedStorage.class).findAny().isPresent()) {
            List<String> unlinked = StorageUse.of(facts).unlinked().stream().map(Primitive::name).toList();
            return unlinked.isEmpty() ? unknownImpact(facts).map(sentence -> "No resource is linked to the storage. " + sentence)
                    : Optional.of("The impact of a storage failure on %s is unknown: no volume is linked to %s.".formatted(
                            Names.listed(unlinked, NAMED), Count.form(unlinked.size(), "this resource", "these resources")));
        }
        return devices.isEmpty() ? Optional.empty()
                : Optional.of(("The storage behind %s is not in the design, so its failure was not simulated. "
                        + "That failure stops the file systems mounted from it.")
                        .formatted(Names.listed(devices, NAMED)));
    }

    private static Optional<String> ofQuorum(Facts facts) {
        List<String> tests = facts.topology().quorumDevice()
                .filter(device -> !device.heuristics().getOrDefault("mode", "off").equals("off"))
                .stream().flatMap(device -> device.heuristics().entrySet().stream()).filter(each -> each.getKey().startsWith("exec_"))
                .map(each -> "%s (%s)".formatted(each.getKey(), command(each.getValue()))).toList();
        return tests.isEmpty() ? Optional.empty()
                : Optional.of(("After a split, the quorum device prefers the partition whose nodes pass the %s %s. "
                        + "The predictions assume that all nodes pass.")
                        .formatted(Count.form(tests.size(), "heuristic", "heuristics"), Names.listed(tests)));
    }

    /// The program, and whom a ping asks. Other arguments can hold passwords.
    private static String command(String line) {
        List<String> words = List.of(line.strip().split("\\s+"));
        List<String> asked = words.stream().skip(1).filter(word -> ADDRESS.matcher(word).matches())
                .filter(word -> !words.get(words.indexOf(word) - 1).equals("-I") && !word.matches("\\d+\\.\\d+")).toList();
        return words.getFirst().matches("(.*/)?f?ping6?") && !asked.isEmpty() ? "a ping of " + Names.listed(asked) : words.getFirst();
    }

    private static Stream<String> ofFencing(Facts facts) {
        Map<List<String>, List<String>> devicesByTargets = new LinkedHashMap<>();
        for (Primitive device : facts.topology().fenceDevices().toList()) {
            facts.agent(device).value(Verb.PINGS).map(targets -> List.of(targets.strip().split("\\s*,\\s*")))
                    .ifPresent(targets -> devicesByTargets.computeIfAbsent(targets, _ -> new ArrayList<>()).add(device.name()));
        }
        return devicesByTargets.entrySet().stream().map(each -> pingAssumption(each.getValue(), each.getKey()));
    }

    private static String pingAssumption(List<String> devices, List<String> targets) {
        return Count.form(devices.size(), "%s does not power off a node. Its fencing level continues only if its ping of %s succeeds. ",
                "%s do not power off a node. Their fencing levels continue only if their ping of %s succeeds. ")
                .formatted(Names.listed(devices, NAMED), Names.listed(targets)) + "The predictions assume an answer while a path exists.";
    }

    private static Stream<String> ofWatchdogs(Facts facts) {
        return RemoteWatchdogs.assumption(facts, RemoteWatchdogs.of(facts).stream().map(Node::name).toList()).stream()
                .map(gap -> gap.text() + ".");
    }

    private static Stream<String> ofZones(Facts facts) {
        return facts.platform().isEmpty() ? Stream.empty()
                : facts.nodes().all().stream().flatMap(node -> facts.fencing().covering(node.name())
                        .flatMap(device -> CloudZones.assumption(facts, device, node, _ -> true).stream()))
                        .map(gap -> gap.text() + ".").distinct();
    }
}
