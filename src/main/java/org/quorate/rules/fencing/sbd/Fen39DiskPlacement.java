package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Fen39DiskPlacement extends BuiltInRule {

    Fen39DiskPlacement() {
        super(declare("FEN-39").missingData(MissingData.SBD_DEVICE).goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return SbdGap.disks(facts);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<String> disks = facts.sbd().disks().value().orElse(List.of());
        return Stream.concat(disks.stream().flatMap(disk -> Stream.concat(unsuitable(disk).stream(), hidden(facts, disk))),
                disks.isEmpty() ? Stream.empty() : Stream.concat(servedByCluster(facts, disks), mounted(facts, disks)));
    }

    private static Stream<Problem> mounted(Facts facts, List<String> disks) {
        return facts.topology().all(Primitive.class).filter(resource -> facts.agent(resource).is(AgentTrait.MOUNT))
                .flatMap(mount -> mount.parameter("device").filter(disks::contains).stream()
                        .map(disk -> Problem.of("%s mounts SBD disk %s.".formatted(mount.name(), disk), mount.id()).withCase("mounted")
                                .atValue(disk).because("sbd and the file system overwrite each other.")));
    }

    private static Stream<Problem> servedByCluster(Facts facts, List<String> disks) {
        Outage healthy = FaultTree.of(facts).outage(List.of());
        FenceAvailability coldStart = FenceAvailability.of(facts).withPlacement(Map.of());
        return facts.nodes().clusterNodes().stream()
                .filter(node -> !coldStart.keepsUp(node, healthy) && FenceAvailability.of(facts).keepsUp(node, healthy)).limit(1)
                .flatMap(node -> disks.stream().flatMap(disk -> Flows.of(facts).sbd(node, disk).destinations().stream()))
                .flatMap(storage -> storage.resource().stream()).distinct()
                .map(server -> Problem.of("An SBD disk is served by %s, which this cluster runs.".formatted(server.name()), server.id())
                        .withCase("loop").because("sbd needs its disks before Pacemaker starts, so a cold start fails."));
    }

    private static Optional<Problem> unsuitable(String disk) {
        if (!disk.startsWith("/dev/")) {
            return Optional.of(problem(disk, "no-block-device", "not a block device"));
        }
        if (disk.matches("/dev/(md|drbd).*")) {
            return Optional.of(problem(disk, "mirror", "a mirrored device"));
        }
        return disk.matches("/dev/(?!disk/|mapper/|block/|shm/)[^/]+/[^/]+")
                ? Optional.of(problem(disk, "logical-volume", "a logical volume")) : Optional.empty();
    }

    private static Problem problem(String disk, String caseId, String kind) {
        return Problem.of("SBD disk " + disk + " is " + kind + "; expected a raw shared disk.").withCase(caseId).atValue(disk)
                .because("sbd may not start, or a node may miss its fencing message and keep running.");
    }

    private static Stream<Problem> hidden(Facts facts, String disk) {
        List<Node> blind = facts.nodes().clusterNodes().stream()
                .filter(node -> FencePaths.of(facts).disksHiddenFrom(node).contains(disk)).toList();
        return blind.isEmpty() ? Stream.empty() : Stream.of(Problem.of("SBD disk " + disk + " is not accessible from "
                + blind.stream().map(Node::name).collect(Collectors.joining(", ")) + ".", blind.stream().map(Node::element).toList())
                .because("A node that cannot read the disk never receives a fencing message through it."));
    }
}
