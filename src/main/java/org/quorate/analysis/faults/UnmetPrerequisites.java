package org.quorate.analysis.faults;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds the resources that use what another one provides, but lack the constraint with it.
public final class UnmetPrerequisites {

    /// A server whose parameters name none of its files, and the file systems that are colocated with it.
    public record UnorderedServer(Primitive server, List<Primitive> mounts) {
    }

    private final Facts facts;

    public UnmetPrerequisites(Facts facts) {
        this.facts = facts;
    }

    /// Returns one need for each object that a resource can use before it is provided.
    public Stream<Prerequisite> unordered() {
        return Prerequisite.unmet(Prerequisite.all(facts), need -> need.isOrdered(facts))
                .flatMap(same -> same.stream().filter(this::isMeant).limit(1));
    }

    /// A clone does not rely on what one node has, a path in a container is not the host's, and a link can precede its target.
    private boolean isMeant(Prerequisite need) {
        Resource user = facts.resources().outermost(need.user());
        return !facts.agent(need.user()).mayBe(AgentTrait.LINK) && !(user instanceof Bundle)
                && (!(user instanceof Clone) || facts.resources().outermost(need.bringer()) instanceof Clone) && shareNodes(need);
    }

    boolean shareNodes(Prerequisite need) {
        return !Collections.disjoint(facts.locations().allowed(need.user()), facts.locations().allowed(need.bringer()));
    }

    /// Returns the servers that are ordered after none of their file systems. The design does not show which of several they need.
    public Stream<UnorderedServer> unorderedServers() {
        Map<String, List<Primitive>> mounts = facts.primitives(AgentTrait.LOCAL_MOUNT)
                .collect(Collectors.groupingBy(mount -> facts.colocations().leader(mount.name())));
        if (mounts.isEmpty()) {
            return Stream.empty();
        }
        Set<Primitive> withKnownFiles =
                Prerequisite.all(facts).filter(need -> isMount(need.bringer())).map(Prerequisite::user).collect(Collectors.toSet());
        return facts.primitives(AgentTrait.SERVER).filter(server -> !withKnownFiles.contains(server))
                .map(server -> new UnorderedServer(server, mounts.getOrDefault(facts.colocations().leader(server.name()), List.of())))
                .filter(this::waitsForNone);
    }

    private boolean waitsForNone(UnorderedServer each) {
        return !each.mounts().isEmpty() && each.mounts().stream().noneMatch(mount -> facts.startOrder().isBefore(mount, each.server()));
    }

    /// Returns the needs of resources that can run on a node without their file system, or without the volume that they mount.
    /// Each list has the resources that provide one object.
    public Stream<List<Prerequisite>> uncolocated() {
        return Prerequisite.unmet(Prerequisite.all(facts), need -> need.isColocated(facts))
                .map(same -> same.stream().filter(this::canBeMissing).toList()).filter(same -> !same.isEmpty());
    }

    private boolean canBeMissing(Prerequisite need) {
        Primitive provider = need.bringer();
        if (isMount(need.user())) {
            return facts.agent(provider).is(AgentTrait.STORAGE) && !isMount(provider) && !isCloned(provider) && canPart(need);
        }
        return isMount(provider) && !isCloned(need.user()) && (isCloned(provider) || canPart(need));
    }

    /// Location constraints can restrict both to the same node.
    private boolean canPart(Prerequisite need) {
        List<Node> nodes = facts.locations().allowed(need.user());
        return nodes.size() != 1 || !nodes.equals(facts.locations().allowed(need.bringer()));
    }

    private boolean isMount(Primitive primitive) {
        return facts.agent(primitive).is(AgentTrait.MOUNT);
    }

    private boolean isCloned(Primitive primitive) {
        return facts.resources().cloneOf(primitive.name()).isPresent();
    }
}
