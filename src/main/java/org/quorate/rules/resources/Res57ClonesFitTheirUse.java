package org.quorate.rules.resources;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentPurpose;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

/// RES-46 speaks of the clones in which an agent refuses to start.
final class Res57ClonesFitTheirUse implements Rule {

    /// they look for the same thing whatever the number of the instance is
    static final Set<String> ALIKE = Set.of("drbd", "pgsql", "pgsqlms", "mysql", "mariadb", "galera", "redis", "SAPHana",
            "apache", "nginx", "Filesystem");

    @Override
    public String id() {
        return "RES-57";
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
        return !AgentPurpose.isNeededOnEachNode(primitive) || facts.locations().allowed(primitive).size() < 2 ? Optional.empty()
                : Optional.of(Problem.of("%s runs on one node, and %s is needed on each: it is in no clone."
                        .formatted(primitive.name(), primitive.agent().type()), primitive.id()).withCase("not-cloned"));
    }

    private static Optional<Problem> cloned(Facts facts, Primitive primitive, Clone clone) {
        String agent = primitive.agent().type();
        int nodes = facts.locations().allowed(clone).size();
        boolean isOnce = clone.meta("clone-max").flatMap(Numbers::integer).equals(Optional.of(1));
        boolean isUnique = clone.meta("globally-unique").filter(CibBoolean::isTrue).isPresent();
        String text = "";
        String caseId = "";
        String option = "clone-max";
        if (isUnique && ALIKE.contains(agent)) {
            caseId = "unique";
            option = "globally-unique";
            text = "is globally-unique, and %s cannot tell its instances apart: each is found running on every node".formatted(agent);
        } else if (isOnce) {
            caseId = "one-instance";
            text = clone.isPromotable() && ALIKE.contains(agent) ? "has clone-max=1: there is no replica that could take over" : "";
        } else if (agent.equals("galera") && clone.isPromotable() && clone.promotedMax() == 1) {
            caseId = "galera";
            option = "promoted-max";
            text = "promotes one instance, and Galera runs only where it is promoted";
        } else if (agent.equals("LVM-activate") && !primitive.parameter("activation_mode").equals(Optional.of("shared"))
                && primitive.parameter("vg_access_mode").filter(mode -> mode.equals("lvmlockd") || mode.equals("system_id")).isPresent()) {
            caseId = "volume-group";
            text = "activates a volume group on each node, and %s takes it for one node alone".formatted(primitive.name());
        } else if (agent.equals("ZFS")) {
            caseId = "pool";
            text = "imports the pool of %s on each node, which destroys it on shared disks".formatted(primitive.name());
        } else if (agent.equals("IPaddr2") && !isUnique && !primitive.parameter("nic").orElse("").startsWith("lo")) {
            caseId = "address";
            text = "brings up the address of %s on each node".formatted(primitive.name());
        }
        return text.isEmpty() || nodes < 2 ? Optional.empty()
                : Optional.of(Problem.of("%s %s.".formatted(clone.name(), text), clone.id(), primitive.id()).withCase(caseId).at(option));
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
                        .of("%s %s, and %s has promoted-max=%d.".formatted(user.name(), text, drbd.name(), drbd.promotedMax()),
                                drbd.id(), user.id())
                        .withCase(drbd.promotedMax() == 1 ? "one-promoted" : "several-promoted").at("promoted-max")));
    }

    private static Optional<String> misfit(Facts facts, Primitive user, int promoted) {
        if (promoted != 1) {
            return Optional.of("mounts a file system for one writer").filter(_ -> promoted > 1 && Mounts.isLocal(user));
        }
        if (Mounts.isShared(user) && facts.resources().cloneOf(user.name()).isPresent()) {
            return Optional.of("is to be mounted on several nodes");
        }
        return Optional.of("needs its disk on two nodes to migrate live")
                .filter(_ -> user.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent());
    }
}
