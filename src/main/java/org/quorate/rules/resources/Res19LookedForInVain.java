package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Remote and guest nodes often lack the software of services that are kept off them, and so do cluster nodes that only vote.
final class Res19LookedForInVain extends BuiltInRule {

    private static final int NAMED = 3;

    Res19LookedForInVain() {
        super(declare("RES-19"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Resource> demanding = facts.resources().topLevel()
                .filter(resource -> facts.resources().primitives(resource).anyMatch(each -> needsSoftware(facts, each))).toList();
        List<Node> remotes =
                facts.nodes().all().stream().filter(node -> !node.isClusterNode() || onlyVotes(facts, node, demanding)).toList();
        List<Resource> services = demanding.stream()
                .filter(resource -> facts.resources().primitives(resource).noneMatch(facts::runsOnClusterNodesOnly))
                .filter(resource -> remotes.stream().anyMatch(keptOff(facts, resource)))
                .filter(facts.locations()::isLookedForEverywhere).toList();
        return services.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(services, some -> problem(facts, remotes, some)));
    }

    /// By its own constraints, or by those of a resource that it must run with.
    private static Predicate<Node> keptOff(Facts facts, Resource resource) {
        List<Resource> followed = facts.colocations().followed(resource);
        return node -> !facts.locations().allows(resource, node)
                || (!followed.isEmpty() && followed.stream().anyMatch(with -> !facts.locations().allows(with, node)));
    }

    /// Whether all services whose software it would need are kept off one of three or more cluster nodes.
    private static boolean onlyVotes(Facts facts, Node node, List<Resource> services) {
        return facts.nodes().clusterNodes().size() > 2 && !services.isEmpty()
                && services.stream().noneMatch(resource -> facts.locations().allows(resource, node))
                && services.stream().allMatch(resource -> facts.locations().allowedClusterNodes(resource).size() > 1);
    }

    private static Problem problem(Facts facts, List<Node> remotes, List<Resource> services) {
        List<Predicate<Node>> exclusions = services.stream().map(resource -> keptOff(facts, resource)).toList();
        List<Node> closed = remotes.stream().filter(node -> exclusions.stream().anyMatch(each -> each.test(node))).toList();
        Problem problem = Problem.of("Pacemaker probes %s on %s, where %s."
                .formatted(Names.listed(services.stream().map(Element::name).toList(), NAMED),
                        Names.listed(closed.stream().map(Node::name).toList(), NAMED),
                        Count.form(services.size(), "the resource cannot run", "these resources cannot run")),
                Stream.concat(services.stream().map(Resource::id), closed.stream().map(Node::element)).toList())
                .because("If the software is missing there, the probe can fail. If the following stop also fails, %s."
                        .formatted(facts.fencing().isEnabled() ? "the node is fenced" : "the resource is blocked"));
        List<List<LocationConstraint>> bans = services.stream().map(resource -> bans(facts, resource)).toList();
        return bans.stream().anyMatch(List::isEmpty) ? problem
                : problem.choice(notLooking(bans.stream().flatMap(List::stream).distinct().toList()));
    }

    /// The constraints that do nothing but keep a service away; none in an opt-in cluster.
    private static List<LocationConstraint> bans(Facts facts, Resource resource) {
        return facts.locations().of(resource).stream().flatMap(each -> facts.topology().find(each.id(), LocationConstraint.class).stream())
                .filter(each -> each.role().isEmpty() && switch (each.place()) {
                    case LocationConstraint.OnNode(var _, Score score) -> isBan(score);
                    case LocationConstraint.ByRules(var rules) -> !rules.isEmpty()
                            && rules.stream().allMatch(rule -> rule.role().isEmpty()
                                    && rule.score().map(Score::new).filter(Res19LookedForInVain::isBan).isPresent());
                }).toList();
    }

    private static boolean isBan(Score score) {
        return score.value().filter(value -> value == -Score.LIMIT).isPresent();
    }

    private static Edit notLooking(List<LocationConstraint> bans) {
        return Edit.put("Set resource-discovery=never in " + Names.listed(bans.stream().map(Element::name).toList(), NAMED),
                bans.stream().map(ban -> ban.withDiscovery(Optional.of("never"))).toList());
    }

    /// More than the agents themselves, and what every system has.
    private static boolean needsSoftware(Facts facts, Primitive primitive) {
        return !facts.isFenceDevice(primitive) && primitive.agent().provider().filter("pacemaker"::equals).isEmpty()
                && !facts.agent(primitive).mayBe(AgentTrait.ADDRESS);
    }
}
