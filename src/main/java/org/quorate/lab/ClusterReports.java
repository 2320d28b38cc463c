package org.quorate.lab;

import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps the latest reports of corosync and Pacemaker, and records their changes in the journal.
final class ClusterReports {

    private static final int SAME_FENCING_SECONDS = 10;
    private static final int AWAITED_ATTEMPTS = 3;
    private static final Pattern VOTES =
            Pattern.compile("Quorate: (Yes|No) .*Total votes: (\\d+) Quorum: (\\d+) .*Membership information (.*)");

    private final List<LabMachine> machines;
    private final Journal journal;
    private final Map<String, LabState.Partition> votes = new TreeMap<>();
    private final Map<List<String>, LocalDateTime> lastFencing = new HashMap<>();
    private final Set<LabMachine> members = new HashSet<>();
    private List<ClusterStatus> statuses = List.of();

    ClusterReports(List<LabMachine> machines, Journal journal) {
        this.machines = machines;
        this.journal = journal;
    }

    /// @param output of corosync-quorumtool, on one line
    void recordVotes(String node, String output) {
        Matcher found = VOTES.matcher(output);
        if (found.find()) {
            List<String> words = List.of(found.group(4).split(" ", -1));
            boolean quorate = found.group(1).equals("Yes");
            if (quorate != partition(node).filter(LabState.Partition::quorate).isPresent()) {
                journal.add(quorate ? Observation.Kind.QUORUM_GAINED : Observation.Kind.QUORUM_LOST, node);
            }
            votes.put(node, new LabState.Partition(machines.stream().map(LabMachine::name).filter(words::contains).sorted().toList(),
                    Integer.parseInt(found.group(2)), Integer.parseInt(found.group(3)), quorate));
        }
    }

    void retain(List<LabMachine> running) {
        votes.keySet().retainAll(running.stream().map(LabMachine::name).toList());
    }

    Optional<LabState.Partition> partition(String node) {
        return Optional.ofNullable(votes.get(node));
    }

    /// Lists the partitions, the one with quorum or the most votes first.
    List<LabState.Partition> partitions() {
        return votes.values().stream().distinct()
                .sorted(Comparator.comparing(LabState.Partition::quorate).thenComparingInt(LabState.Partition::votes).reversed()).toList();
    }

    /// Returns one running node of each partition.
    List<String> representatives() {
        return partitions().stream().flatMap(each -> each.nodes().stream().filter(node -> each.equals(votes.get(node))).limit(1)).toList();
    }

    /// @param latest in the order of the partitions
    void recordStatuses(List<ClusterStatus> latest) {
        statuses = latest;
        for (LabMachine machine : machines) {
            LabState.NodeStatus status = status(machine);
            if (status != LabState.NodeStatus.UNKNOWN && (status.isMember() ? members.add(machine) : members.remove(machine))) {
                journal.add(status.isMember() ? Observation.Kind.JOINED : Observation.Kind.LEFT, machine.name());
            }
        }
        latest.stream().flatMap(ClusterStatus::fencing).forEach(this::recordFencing);
    }

    /// Entries of the history have no ID. Each node gives them its own time, and may list them twice.
    private void recordFencing(ClusterStatus.FenceEvent event) {
        String target = event.target();
        List<String> key = List.of(target, event.status());
        if (event.completed().isEmpty()) {
            if (journal.subjects(Observation.Kind.FENCED, target).size()
                    + journal.subjects(Observation.Kind.FENCING_FAILED, target).size() < AWAITED_ATTEMPTS) {
                journal.expectActivity(0);
            }
        } else if (event.completed().get().isAfter(lastFencing.getOrDefault(key, LocalDateTime.MIN).plusSeconds(SAME_FENCING_SECONDS))) {
            lastFencing.put(key, event.completed().get());
            journal.add(event.status().equals("success") ? Observation.Kind.FENCED : Observation.Kind.FENCING_FAILED, target);
        }
    }

    LabState.NodeStatus status(LabMachine machine) {
        return statuses.isEmpty() ? LabState.NodeStatus.UNKNOWN : statuses.getFirst().status(machine);
    }

    Stream<LabState.Instance> instances() {
        return statuses.stream().limit(1).flatMap(ClusterStatus::instances).filter(each -> votes.containsKey(each.node()));
    }

    List<LabState.Pending> pending() {
        return statuses.stream().flatMap(ClusterStatus::pending).distinct().toList();
    }

    boolean isIdle() {
        return statuses.size() == partitions().size() && statuses.stream().allMatch(ClusterStatus::isIdle);
    }
}
