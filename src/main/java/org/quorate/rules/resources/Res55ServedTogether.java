package org.quorate.rules.resources;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.trial.PlacementTrials;

/// RES-38 and RES-44 speak of services whose parameters say which files and addresses are theirs.
final class Res55ServedTogether extends BuiltInRule {

    Res55ServedTogether() {
        super(declare("RES-55").warnsOfFailedRecovery().goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Lazy<List<Stack>> stacks = new Lazy<>(() -> Stack.all(facts));
        Set<Primitive> named = Prerequisite.all(facts).map(Prerequisite::bringer).collect(Collectors.toSet());
        Set<String> spoken = facts.topology().all(Primitive.class).filter(each -> FloatingAddress.of(facts, each).isEmpty())
                .flatMap(Res44WhereItsAddressIs::ownAddresses).collect(Collectors.toSet());
        PlacementTrials trials = PlacementTrials.of(facts);
        return Stream.of(
                unused(facts, stacks, each -> facts.agent(each).is(AgentTrait.ADDRESS),
                        each -> FloatingAddress.of(facts, each).filter(address -> !spoken.contains(address)).isPresent(), _ -> true),
                unused(facts, stacks, each -> facts.agent(each).is(AgentTrait.STORAGE),
                        each -> facts.agent(each).is(AgentTrait.LOCAL_MOUNT) && !named.contains(each), each -> isSingle(facts, each)),
                facts.colocations().constraints().stream().flatMap(each -> weak(facts, trials, each).stream()))
                .flatMap(each -> each);
    }

    /// What serves nothing, while a service has none of its kind.
    private static Stream<Problem> unused(Facts facts, Lazy<List<Stack>> stacks, Predicate<Primitive> kind, Predicate<Primitive> offered,
            Predicate<Primitive> mayUse) {
        if (facts.topology().all(Primitive.class).noneMatch(offered)) {
            return Stream.empty();
        }
        List<Primitive> services = stacks.get().stream().filter(stack -> !stack.has(kind)).flatMap(stack -> stack.parts().stream())
                .filter(each -> isService(facts, each) && mayUse.test(each)).toList();
        return stacks.get().stream().filter(stack -> stack.isBare(facts))
                .flatMap(stack -> stack.parts().stream().filter(each -> offered.test(each) && isFree(facts, each)).limit(1))
                .flatMap(offer -> services.stream()
                        .filter(each -> !Collections.disjoint(facts.locations().allowed(each), meantFor(facts, offer))).limit(1)
                        .map(service -> problem(facts, offer, service)));
    }

    /// A file system belongs to a service on the nodes that it prefers, and only on those that can reach its disk.
    private static List<Node> meantFor(Facts facts, Primitive offer) {
        List<Node> allowed = facts.locations().allowed(offer);
        if (!facts.agent(offer).is(AgentTrait.LOCAL_MOUNT)) {
            return allowed;
        }
        List<Node> preferred = facts.locations().preferred(offer);
        List<Node> blind = StorageUse.of(facts).withoutAccess(facts.resources().outermost(offer), allowed);
        return (preferred.isEmpty() ? allowed : preferred).stream().filter(node -> !blind.contains(node)).toList();
    }

    /// A program of one's own that runs once is taken for a server.
    private static boolean isService(Facts facts, Primitive primitive) {
        return !(facts.resources().outermost(primitive) instanceof Bundle) && (facts.agent(primitive).is(AgentTrait.SERVER)
                || Set.of("systemd", "service", "lsb").contains(primitive.agent().standard())
                        && !facts.agent(primitive).mayBe(AgentTrait.WATCHER)
                        && isSingle(facts, primitive));
    }

    private static boolean isSingle(Facts facts, Primitive primitive) {
        Resource whole = facts.resources().outermost(primitive);
        return whole instanceof Primitive || whole instanceof Group;
    }

    /// Whether it has a choice of nodes, and no attribute that a service may set makes it.
    private static boolean isFree(Facts facts, Primitive primitive) {
        return isSingle(facts, primitive) && facts.locations().allowed(primitive).size() > 1
                && facts.locations().of(facts.resources().outermost(primitive)).stream().flatMap(ToldAttributes::asked)
                        .allMatch(attribute -> attribute.startsWith("#") || attribute.contains("ping"));
    }

    private static Problem problem(Facts facts, Primitive offer, Primitive service) {
        Resource whole = facts.resources().outermost(service);
        String text = !(whole instanceof Clone clone) ? "%s is not colocated with %s."
                : clone.isPromotable() ? "%s is not colocated with the promoted instance of %s."
                : "%s is not colocated with clone %s, so it stays on a node whose instance has failed.";
        return Problem.of(text.formatted(offer.name(), whole.name()), offer.id(), whole.id())
                .withCase(!(whole instanceof Clone cloned) ? "primitive" : cloned.isPromotable() ? "promotable" : "clone")
                .because((facts.agent(offer).is(AgentTrait.LOCAL_MOUNT) ? "%s may start on a node without its data."
                        : "Clients may not reach %s, because the address can run on another node.").formatted(whole.name()))
                .choice(joining(facts, offer, whole));
    }

    /// Only the owner knows whether the two belong together.
    private static Edit joining(Facts facts, Primitive offer, Resource service) {
        String offered = facts.resources().outermost(offer).name();
        if (facts.agent(offer).is(AgentTrait.LOCAL_MOUNT)) {
            return colocating(service.name(), offered).and(ResourceRemedy.startAfter(service.name(), offered));
        }
        return service instanceof Clone clone && clone.isPromotable() ? ResourceRemedy.runBesidePromoted(offered, service.name())
                : colocating(offered, service.name());
    }

    private static Edit colocating(String resource, String with) {
        return ResourceRemedy.colocate("Colocate %s with %s".formatted(resource, with), resource, with, Score.INFINITY);
    }

    /// A wish that is weaker than the one to stay.
    private static Optional<Problem> weak(Facts facts, PlacementTrials trials, ColocationConstraint colocation) {
        if (colocation.weight() <= 0 || facts.colocations().areTied(colocation.resource(), colocation.with())) {
            return Optional.empty();
        }
        Resources resources = facts.resources();
        return resources.find(colocation.resource()).map(resources::outermost)
                .filter(follower -> Stickiness.of(facts, follower) > colocation.weight())
                .filter(_ -> colocation.resources().stream().flatMap(name -> resources.find(name).stream()).map(resources::primitives)
                        .anyMatch(parts -> parts.allMatch(
                                each -> facts.agent(each).is(AgentTrait.ADDRESS) || facts.agent(each).is(AgentTrait.LOCAL_MOUNT))))
                .filter(follower -> resources.find(colocation.with())
                        .filter(primary -> trials.staysBehind(follower, primary, false).orElse(true)).isPresent())
                .map(follower -> Problem.of("%s stays behind when %s moves: the score of %s is %d, below the stickiness of %d.".formatted(
                        follower.name(), colocation.with(), colocation.name(), colocation.weight(), Stickiness.of(facts, follower)),
                        colocation.id(), follower.id()).withCase("low-score").at("score"));
    }
}
