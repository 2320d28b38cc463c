package org.quorate.analysis.agents;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds conflicts between resources that own the same local object, such as a systemd unit, so that advice can avoid them.
public final class OwnerConflicts {

    private final Facts facts;
    private final List<Ownership> shared;

    private OwnerConflicts(Facts facts) {
        this.facts = facts;
        shared = Ownership.of(facts, kind -> !Ownership.isClusterWide(kind)).filter(owned -> owned.owners().size() > 1).toList();
    }

    public static OwnerConflicts of(Facts facts) {
        return facts.keep(OwnerConflicts.class, "", () -> new OwnerConflicts(facts));
    }

    /// Counts the resources that conflict with the first owner of an object.
    public long count() {
        return shared.stream().flatMap(owned -> owned.rivals(facts)).count();
    }

    /// Returns the nodes on which an outermost resource would conflict with another resource, if it were allowed there.
    public Set<Node> nodes(Resource resource) {
        return shared.stream().flatMap(owned -> otherOwners(owned, resource))
                .flatMap(other -> facts.locations().allowed(other).stream()).collect(Collectors.toSet());
    }

    private Stream<Primitive> otherOwners(Ownership owned, Resource resource) {
        List<Primitive> own = facts.resources().primitives(resource).filter(owned.owners()::contains).toList();
        return own.stream()
                .flatMap(one -> owned.owners().stream().filter(other -> !own.contains(other) && owned.collide(facts, one, other)));
    }
}
