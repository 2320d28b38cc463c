package org.quorate.rules.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.model.ClusterNode;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Nod06OnePlatform extends BuiltInRule {

    Nod06OnePlatform() {
        super(declare("NOD-06"));
    }

    /// Nodes whose platform nobody states are left out.
    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<RemoteNodeEntry>> remotes = new LinkedHashMap<>();
        for (RemoteNodeEntry entry : facts.topology().all(RemoteNodeEntry.class).toList()) {
            if (entry.platform().isPresent() && facts.nodes().find(entry.name()).filter(node -> !node.isClusterNode()).isPresent()) {
                remotes.computeIfAbsent(entry.platform().get().strip(), _ -> new ArrayList<>()).add(entry);
            }
        }
        return Stream.concat(differences(facts), remotes.entrySet().stream()
                .flatMap(each -> tooNew(facts, ClusterSoftware.ofPlatform(each.getKey()), each.getValue())));
    }

    private static Stream<Problem> tooNew(Facts facts, PacemakerVersion version, List<RemoteNodeEntry> remotes) {
        Optional<String> supported = RemoteVersions.supportedFrom(version).filter(release -> !olderThan(release, facts).isEmpty());
        Optional<String> needed = supported.or(() -> RemoteVersions.sameProtocolFrom(version));
        List<String> older = needed.map(release -> olderThan(release, facts)).orElse(List.of());
        if (older.isEmpty()) {
            return Stream.empty();
        }
        return Problem.byCause(remotes, _ -> version, alike -> Problem
                .of("%s %s Pacemaker %s, which expects %s or later on the cluster nodes. %s %s older.".formatted(
                        Names.listed(alike.stream().map(RemoteNodeEntry::name).toList(), 4), Count.form(alike.size(), "runs", "run"),
                        version, needed.orElseThrow(), Names.listed(older, 4), Count.form(older.size(), "is", "are")),
                        alike.stream().map(RemoteNodeEntry::id).toList())
                .at("platform").withCase(supported.isPresent() ? "unsupported" : "protocol")
                .because(supported.isPresent() ? "Pacemaker does not support this connection."
                        : "A node with a newer Pacemaker Remote protocol can refuse the connection."));
    }

    /// A cluster node without a known platform has the version of the cluster.
    private static List<String> olderThan(String release, Facts facts) {
        List<String> older = new ArrayList<>();
        for (ClusterNode node : facts.topology().all(ClusterNode.class).toList()) {
            PacemakerVersion own = ClusterSoftware.ofPlatform(node.platform().orElse(""));
            if ((own.isKnown() ? own : facts.version()).isBefore(release)) {
                older.add(node.name());
            }
        }
        return older;
    }

    private static Stream<Problem> differences(Facts facts) {
        Map<String, List<ClusterNode>> platforms = new LinkedHashMap<>();
        facts.topology().all(ClusterNode.class).forEach(node -> node.platform().map(String::strip)
                .ifPresent(platform -> platforms.computeIfAbsent(platform, _ -> new ArrayList<>()).add(node)));
        if (platforms.size() < 2) {
            return Stream.empty();
        }
        Problem problem = Problem.of("The cluster nodes run %s.".formatted(Count.of(platforms.size(), "different platform")),
                platforms.values().stream().flatMap(List::stream).map(ClusterNode::id).toList())
                .because("A service that starts on one node can fail on another.");
        return Stream.of(platforms.entrySet().stream().map(each -> "%s: %s.".formatted(
                Names.listed(each.getValue().stream().map(ClusterNode::name).toList(), 4), each.getKey()))
                .reduce(problem, Problem::because, (first, _) -> first));
    }
}
