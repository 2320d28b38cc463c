package org.quorate.e2e;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.e2e.CorosyncHosts.Seen;
import org.quorate.simulate.quorum.Partitioning;
import org.quorate.simulate.quorum.Partitioning.Partition;

/// Performs events on [CorosyncHosts], and reads the votes once they are stable. It has no access to the prediction.
final class StableVotes {

    static final Duration LAST_MAN_WINDOW = Duration.ofSeconds(1);
    static final Duration DEVICE_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration MARGIN = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Pattern MEMBERSHIP = Pattern.compile("Members\\[\\d+]: ([\\d ]+)");
    private static final Pattern CLIENT = Pattern.compile("Node ID (\\d+):");

    private final CorosyncHosts hosts;
    private final boolean withDevice;
    private Reading previous = new Reading(Map.of(), Map.of(), Set.of(), Set.of());

    /// The daemons did not experience the event as it was specified, so their votes cannot be compared.
    static final class SetUpFailure extends Exception {

        SetUpFailure(String message) {
            super(message);
        }
    }

    /// @param memberships of each node since its start, in order
    /// @param connected   the ids of the nodes whose qdevice reports a connection to qnetd
    /// @param clients     the ids of the nodes that qnetd lists
    private record Reading(Map<String, Seen> votes, Map<String, List<Set<Integer>>> memberships, Set<Integer> connected,
            Set<Integer> clients) {
    }

    /// @param hosts on which no node runs yet
    StableVotes(CorosyncHosts hosts, boolean withDevice) {
        this.hosts = hosts;
        this.withDevice = withDevice;
    }

    Map<String, Seen> after(Partitioning event) throws SetUpFailure {
        hosts.make(previous.votes().keySet(), event, withDevice);
        Reading stable = awaitStable(event);
        // Nodes that start together join in any order, and the prediction must hold for each order.
        if (!previous.votes().isEmpty()) {
            Optional<String> detour = intermediateMembership(stable);
            if (detour.isPresent()) {
                throw new SetUpFailure(detour.get());
            }
        }
        previous = stable;
        return stable.votes();
    }

    /// Waits until the daemons have detected the event, and then report the same for longer than any timer that can change a vote.
    private Reading awaitStable(Partitioning event) throws SetUpFailure {
        Duration quiet = (withDevice ? DEVICE_TIMEOUT : LAST_MAN_WINDOW).plus(MARGIN);
        long start = System.nanoTime();
        Reading reading = read(event);
        long lastChange = System.nanoTime();
        while (System.nanoTime() - start < PATIENCE.toNanos()) {
            hosts.pause();
            long asked = System.nanoTime();
            Reading next = read(event);
            if (!next.equals(reading)) {
                reading = next;
                lastChange = System.nanoTime();
            } else if (asked - lastChange > quiet.toNanos() && hasDetected(event, reading)) {
                return reading;
            }
        }
        throw new SetUpFailure("no stable state after " + event + ": " + reading);
    }

    private boolean hasDetected(Partitioning event, Reading reading) {
        Set<Integer> reachingQnetd = new TreeSet<>();
        for (Partition partition : event.partitions()) {
            for (String node : partition.nodes()) {
                Seen seen = reading.votes().get(node);
                if (seen == null || !seen.members().equals(ids(partition.nodes()))) {
                    return false;
                }
            }
            reachingQnetd.addAll(ids(partition.toQnetd()));
        }
        return !withDevice || (reading.connected().equals(reachingQnetd) && reading.clients().equals(reachingQnetd));
    }

    /// A membership that forms in two steps is two events for the vote count.
    private Optional<String> intermediateMembership(Reading stable) {
        for (Map.Entry<String, Seen> entry : stable.votes().entrySet()) {
            String node = entry.getKey();
            List<Set<Integer>> all = stable.memberships().getOrDefault(node, List.of());
            // A node that starts is first a member of its own partition.
            List<Set<Integer>> earlier = previous.memberships().getOrDefault(node, List.of(Set.of(id(node))));
            List<Set<Integer>> formed = all.subList(earlier.size(), all.size());
            if (!formed.stream().allMatch(entry.getValue().members()::equals)) {
                return Optional.of(node + " went from " + earlier.getLast() + " through " + formed);
            }
        }
        return Optional.empty();
    }

    private Reading read(Partitioning event) {
        Map<String, String> commands = new TreeMap<>();
        for (String node : CorosyncHosts.up(event)) {
            commands.put(node, "grep -F 'Members[' /tmp/corosync" + (withDevice ? "; corosync-qdevice-tool -s" : ""));
        }
        Map<String, List<Set<Integer>>> memberships = new TreeMap<>();
        Set<Integer> connected = new TreeSet<>();
        for (Map.Entry<String, String> answer : hosts.all(commands).entrySet()) {
            memberships.put(answer.getKey(), memberships(answer.getValue()));
            if (answer.getValue().matches("(?s).*State:\\s+Connected.*")) {
                connected.add(id(answer.getKey()));
            }
        }
        return new Reading(hosts.look(event), memberships, connected, withDevice ? clients() : Set.of());
    }

    private static List<Set<Integer>> memberships(String log) {
        List<Set<Integer>> memberships = new ArrayList<>();
        Matcher line = MEMBERSHIP.matcher(log);
        while (line.find()) {
            Set<Integer> members = new TreeSet<>();
            for (String id : line.group(1).split(" ")) {
                members.add(Integer.valueOf(id));
            }
            memberships.add(members);
        }
        return memberships;
    }

    private Set<Integer> clients() {
        String listing = hosts.all(Map.of("qnetd", "corosync-qnetd-tool -l")).getOrDefault("qnetd", "");
        Set<Integer> clients = new TreeSet<>();
        Matcher client = CLIENT.matcher(listing);
        while (client.find()) {
            clients.add(Integer.valueOf(client.group(1)));
        }
        return clients;
    }

    private static Set<Integer> ids(Set<String> nodes) {
        Set<Integer> ids = new TreeSet<>();
        for (String node : nodes) {
            ids.add(id(node));
        }
        return ids;
    }

    private static int id(String node) {
        return Integer.parseInt(node.substring("pine".length()));
    }
}
