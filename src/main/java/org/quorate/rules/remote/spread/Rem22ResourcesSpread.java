package org.quorate.rules.remote.spread;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Rem22ResourcesSpread extends BuiltInRule {

    private static final int NAMED = 3;

    Rem22ResourcesSpread() {
        super(declare("REM-22").coverage(Coverage.NOT_EVEN_INFO));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> remotes = facts.nodes().all().stream().filter(node -> !node.isClusterNode()).toList();
        PlacementTrials trials = PlacementTrials.of(facts);
        Lazy<GuestOwners> owners = new Lazy<>(() -> new GuestOwners(facts));
        return remotes.isEmpty() || !facts.locations().isSymmetric() ? Stream.empty() : facts.resources().topLevel()
                .filter(resource -> !isOnEveryNode(facts, resource) && facts.resources().primitives(resource)
                        .noneMatch(facts::runsOnClusterNodesOnly))
                .flatMap(resource -> problem(facts, resource).filter(_ -> trials.mayRunOnAny(resource, remotes))
                        .or(() -> intoOtherGuests(facts, trials, resource, owners)).stream());
    }

    /// A clone without roles and without a lower limit is meant for all nodes. Other clones leave the choice of nodes to Pacemaker.
    private static boolean isOnEveryNode(Facts facts, Resource resource) {
        return resource instanceof Clone clone && !clone.isPromotable()
                && clone.meta("clone-max").flatMap(Numbers::integer).filter(most -> most < facts.nodes().all().size()).isEmpty();
    }

    private static Optional<Problem> problem(Facts facts, Resource resource) {
        List<LocationConstraint> stated =
                facts.locations().of(resource).stream().filter(location -> !testsOnlyConnectivity(facts, location)).toList();
        if (!stated.stream().allMatch(location -> leavesOthersOpen(facts, location)) || followsAnother(facts, resource)) {
            return Optional.empty();
        }
        // RES-67 reports the same as a warning
        if (!stated.isEmpty() && !StorageUse.of(facts).withoutAccess(resource, facts.locations().allowed(resource)).isEmpty()) {
            return Optional.empty();
        }
        String open = resource.name() + " can start on any remote or guest node: ";
        String cause = facts.locations().of(resource).isEmpty() ? "it has no location constraint." : "its rules test only connectivity.";
        return Optional.of(stated.isEmpty()
                ? ClusterNodesOnly.offer(facts, Problem.of(open + cause, resource.id())
                        .because("Those nodes may lack its software and storage."), resource)
                : ClusterNodesOnly.ask(facts, Problem.of(open + "it prefers cluster nodes but is not restricted to them.", resource.id())
                        .because("Remote and guest nodes may lack its software and storage.")
                        .as(Severity.INFO), resource));
    }

    /// REM-21 reports a resource that prefers only guest nodes.
    private static Optional<Problem> intoOtherGuests(Facts facts, PlacementTrials trials, Resource resource, Lazy<GuestOwners> owners) {
        List<Node> preferred = facts.locations().preferred(resource);
        if (preferred.stream().allMatch(Node::isClusterNode) || preferred.stream().allMatch(GuestOwners::isGuest)
                || followsAnother(facts, resource)) {
            return Optional.empty();
        }
        List<Node> guests = facts.locations().allowed(resource).stream().filter(GuestOwners::isGuest).toList();
        List<Node> foreign = guests.stream()
                .filter(node -> !preferred.contains(node) && !isAdmitted(facts, resource, node) && owners.get().of(node).isPresent())
                .filter(node -> trials.mayRunOn(resource, node)).toList();
        // RES-67 reports the same as a warning
        if (foreign.isEmpty() || !StorageUse.of(facts).withoutAccess(resource, foreign).isEmpty()) {
            return Optional.empty();
        }
        List<String> services = foreign.stream().flatMap(node -> owners.get().of(node).stream()).distinct().toList();
        Problem problem = Problem.of("%s prefers %s, but can fail over to %s, the guest %s of %s.".formatted(resource.name(),
                names(preferred), names(foreign), Count.form(foreign.size(), "node", "nodes"), Names.listed(services, NAMED)), resource.id())
                .withCase("other-guest").as(Severity.INFO)
                .because("Pacemaker can choose a guest node although cluster nodes are free. It may lack the software and storage.");
        boolean usesGuests = guests.stream().anyMatch(node -> preferred.contains(node) || isAdmitted(facts, resource, node));
        return Optional.of(usesGuests ? problem : problem.choice(ResourceRemedy.notOnGuestNodes(resource.name())));
    }

    /// A constraint that names a node, or an exclusive one, allows it on purpose.
    private static boolean isAdmitted(Facts facts, Resource resource, Node node) {
        return facts.locations().of(resource).stream().anyMatch(location -> location.discovery().equals(Optional.of("exclusive"))
                || (location.place() instanceof LocationConstraint.OnNode on && on.node().equals(node.name())));
    }

    private static String names(List<Node> nodes) {
        return Names.listed(nodes.stream().map(Node::name).toList(), NAMED);
    }

    /// Such a rule admits remote and guest nodes if its monitor also runs there.
    private static boolean testsOnlyConnectivity(Facts facts, LocationConstraint location) {
        List<String> attributes = ToldAttributes.asked(location).toList();
        return !attributes.isEmpty() && facts.primitives(AgentTrait.CONNECTIVITY)
                .filter(monitor -> facts.agent(monitor).attributes().keySet().containsAll(attributes))
                .anyMatch(monitor -> !facts.locations().allowed(monitor).stream().allMatch(Node::isClusterNode));
    }

    /// a mere preference for a cluster node
    private static boolean leavesOthersOpen(Facts facts, LocationConstraint location) {
        return location.place() instanceof LocationConstraint.OnNode on && on.score().orZero() > 0
                && !location.discovery().equals(Optional.of("exclusive"))
                && facts.nodes().find(on.node()).filter(Node::isClusterNode).isPresent();
    }

    /// a mandatory colocation says where it runs
    private static boolean followsAnother(Facts facts, Resource resource) {
        return facts.colocations().all().stream()
                .anyMatch(colocation -> colocation.resource().equals(resource.name()) && colocation.weight() >= Score.LIMIT
                        && colocation.nodeAttribute().isEmpty());
    }
}
