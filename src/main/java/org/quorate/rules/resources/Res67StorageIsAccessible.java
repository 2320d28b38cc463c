package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Compares the eligible nodes of a resource with the nodes that can reach its disks.
final class Res67StorageIsAccessible extends BuiltInRule {

    private static final int NAMED = 3;

    Res67StorageIsAccessible() {
        super(declare("RES-67").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART).caseImpact(GoalImpact.KNOWN_FAULT, "volume"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.resources().topLevel().flatMap(resource -> problem(facts, trials, resource).stream());
    }

    private static Optional<Problem> problem(Facts facts, PlacementTrials trials, Resource resource) {
        StorageUse storage = StorageUse.of(facts);
        List<Node> places = facts.colocations().places(resource, facts.locations());
        List<Node> blind = storage.withoutAccess(resource, places);
        List<String> reached = blind.stream().filter(node -> trials.mayRunOn(resource, node)).map(Node::name).toList();
        if (reached.isEmpty()) {
            return Optional.empty();
        }
        String nodes = Names.listed(reached, NAMED);
        Optional<StorageUse.Volume> volume = storage.restrictedVolume(resource);
        if (volume.isPresent()) {
            List<String> others = places.stream().filter(node -> !blind.contains(node)).map(Node::name).toList();
            Problem problem = Problem.of("%s can run on %s, which %s no access to volume %s of %s.".formatted(resource.name(), nodes,
                    Count.form(reached.size(), "has", "have"), volume.get().lun().name(), volume.get().storage().name()), resource.id(),
                    volume.get().storage().id()).withCase("volume")
                    .because("The resource fails to start there, which delays its recovery.");
            Problem mapped = blind.stream().allMatch(node -> isLikeUser(node, places, blind)) ? problem.choice(mapping(volume.get(), blind))
                    : problem;
            return Optional.of(others.isEmpty() ? mapped : mapped.choice(ResourceRemedy.onlyOn(resource.name(), others)));
        }
        // REM-22 reports a resource without location constraints.
        return Optional.of(Problem.of("%s uses a disk of the hosts, but can also run on guest %s %s.".formatted(resource.name(),
                Count.form(reached.size(), "node", "nodes"), nodes), resource.id()).withCase("guest")
                .because("In a virtual machine, the device is missing or is a different disk.")
                .choice(ResourceRemedy.notOnGuestNodes(resource.name()))).filter(_ -> !facts.locations().of(resource).isEmpty());
    }

    /// A volume of two remote nodes is not meant for the cluster nodes that are eligible by accident.
    private static boolean isLikeUser(Node node, List<Node> places, List<Node> blind) {
        return blind.containsAll(places) || places.stream().anyMatch(other -> !blind.contains(other) && other.kind() == node.kind());
    }

    private static Edit mapping(StorageUse.Volume volume, List<Node> nodes) {
        List<ElementId> users =
                Stream.concat(volume.lun().users().stream(), nodes.stream().flatMap(node -> node.machine().stream())).distinct().toList();
        String label = "Map volume %s of %s to %s".formatted(volume.lun().name(), volume.storage().name(),
                Names.listed(nodes.stream().map(Node::name).toList(), NAMED));
        return Remedy.change(label, volume.storage().id(), SharedStorage.class, storage -> storage
                .withLuns(
                        storage.luns().stream().map(lun -> lun.name().equals(volume.lun().name()) ? lun.withUsers(users) : lun).toList()));
    }
}
