package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

/// RES-46 speaks of the clones in which an agent refuses to start.
final class Res57ClonesFitTheirUse extends BuiltInRule {

    Res57ClonesFitTheirUse() {
        super(declare("RES-57"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(
                facts.topology().all(Primitive.class).filter(each -> each.agent().standard().equals("ocf"))
                        .flatMap(each -> switch (facts.resources().outermost(each)) {
                            case Clone clone -> cloned(facts, each, clone).stream();
                            case Bundle _ -> Stream.empty();
                            default -> single(facts, each).stream();
                        }),
                facts.colocations().all().stream().flatMap(each -> onDrbd(facts, each)).distinct());
    }

    private static Optional<Problem> single(Facts facts, Primitive primitive) {
        return !facts.agent(primitive).is(AgentTrait.NEEDED_EVERYWHERE) || facts.locations().allowed(primitive).size() < 2
                ? Optional.empty()
                : Optional.of(Problem.of("%s is not cloned, but %s must run on every node."
                        .formatted(primitive.name(), primitive.agent().type()), primitive.id()).withCase("not-cloned"));
    }

    private static Optional<Problem> cloned(Facts facts, Primitive primitive, Clone clone) {
        AgentBehaviour agent = facts.agent(primitive);
        int nodes = facts.locations().allowed(clone).size();
        boolean isOnce = clone.meta("clone-max").flatMap(Numbers::integer).equals(Optional.of(1));
        boolean isUnique = clone.meta("globally-unique").filter(CibBoolean::isTrue).isPresent();
        String text = "";
        String caseId = "";
        String option = "clone-max";
        if (isUnique && agent.is(AgentTrait.ANONYMOUS)) {
            caseId = "unique";
            option = "globally-unique";
            text = "has globally-unique=true, but %s cannot distinguish its instances, so each appears to run on every node"
                    .formatted(primitive.agent().type());
        } else if (isOnce) {
            caseId = "one-instance";
            text = clone.isPromotable() && agent.is(AgentTrait.ANONYMOUS) && !hasPeerElsewhere(facts, agent, clone)
                    ? "has clone-max=1, so no replica can take over" : "";
        } else if (agent.is(AgentTrait.MULTI_PRIMARY) && clone.isPromotable() && clone.promotedMax() == 1) {
            caseId = "multi-primary";
            option = "promoted-max";
            text = "promotes only one instance, but Galera runs only on promoted instances";
        } else if (agent.is(AgentTrait.VOLUME_GROUP) && agent.claims(Asset.POOL)) {
            caseId = "volume-group";
            text = "activates a volume group on every node, but %s is configured for exclusive activation".formatted(primitive.name());
        } else if (agent.claims(Asset.POOL)) {
            caseId = "pool";
            text = "imports the pool of %s on every node, which corrupts a pool on shared disks".formatted(primitive.name());
        } else if (agent.claims(Asset.ADDRESS) && !isUnique) {
            caseId = "address";
            text = "starts the IP address of %s on every node, which causes an address conflict".formatted(primitive.name());
        }
        return text.isEmpty() || nodes < 2 ? Optional.empty()
                : Optional.of(Problem.of("%s %s.".formatted(clone.name(), text), clone.id(), primitive.id()).withCase(caseId).at(option));
    }

    /// A DRBD device that is stacked on another, or moves with an address, replicates to a peer outside the cluster.
    ///
    /// Source: DRBD User's Guide, "Using stacked DRBD resources in Pacemaker clusters"
    private static boolean hasPeerElsewhere(Facts facts, AgentBehaviour agent, Clone clone) {
        return agent.is(AgentTrait.REPLICATED_DISK) && facts.colocations().followed(clone).stream().flatMap(facts.resources()::primitives)
                .map(facts::agent).anyMatch(below -> below.is(AgentTrait.REPLICATED_DISK) || below.is(AgentTrait.ADDRESS));
    }

    /// What runs where DRBD is promoted needs as many promoted instances as it has writers.
    private static Stream<Problem> onDrbd(Facts facts, ColocationConstraint colocation) {
        Resources resources = facts.resources();
        if (colocation.weight() <= 0 || colocation.withRole().filter(Actions::isPromoted).isEmpty()
                || !(resources.find(colocation.with()).map(resources::outermost).orElse(null) instanceof Clone drbd)
                || !new Promotion(facts, drbd).isOfDrbd()) {
            return Stream.empty();
        }
        return resources.find(colocation.resource()).stream().flatMap(resources::primitives)
                .flatMap(user -> misfit(facts, user, drbd.promotedMax()).stream().map(text -> Problem
                        .of("%s %s, but %s has promoted-max=%d.".formatted(user.name(), text, drbd.name(), drbd.promotedMax()),
                                drbd.id(), user.id())
                        .withCase(drbd.promotedMax() == 1 ? "one-promoted" : "several-promoted").at("promoted-max")));
    }

    private static Optional<String> misfit(Facts facts, Primitive user, int promoted) {
        if (promoted != 1) {
            return Optional.of("mounts a file system that supports only one writer")
                    .filter(_ -> promoted > 1 && facts.agent(user).is(AgentTrait.LOCAL_MOUNT));
        }
        if (facts.agent(user).is(AgentTrait.CLUSTER_MOUNT) && facts.resources().cloneOf(user.name()).isPresent()) {
            return Optional.of("must be mounted on several nodes");
        }
        return Optional.of("needs its disk on two nodes to migrate live")
                .filter(_ -> user.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent());
    }
}
