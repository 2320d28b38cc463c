package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.services.Location;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.VirtualMachine;

/// Creates the objects that give machines their roles, as the palette does, but for many machines at once and without guessed addresses.
public final class NewRoles {

    private final Draft draft;
    private final Fresh fresh;

    public NewRoles(Design design, Facts facts) {
        draft = new Draft(design, facts);
        fresh = draft.fresh();
    }

    /// An id that is not in use and was not returned before.
    public ElementId id(Class<? extends Element> kind, String name) {
        return fresh.id(kind, name);
    }

    /// A valid CIB id that is not in use and was not returned before.
    public String resourceName(String wanted) {
        return fresh.wanted(wanted.replaceAll("[^A-Za-z0-9._-]", "-"));
    }

    /// The name that continues the numbering of some names.
    public String nextName(Stream<String> names, String first) {
        return fresh.next(names, first);
    }

    public ClusterNode clusterNode(String name, ElementId machine) {
        ClusterNode node = new ClusterNode(fresh.id(ClusterNode.class, name), name, Optional.of(fresh.nodeId()), Optional.of(machine),
                List.of(), Optional.empty(), List.of(), List.of(), Foreign.NONE);
        return NewMachine.withCommonPlatform(node, draft.design().topology());
    }

    public Primitive connection(String name, ElementId machine, long clusterNodes) {
        fresh.reserve(List.of(name));
        return NewMachine.connection(fresh.id(Primitive.class, name), name, machine, Optional.empty(), clusterNodes);
    }

    public QuorumDevice quorumDevice(String name, Optional<ElementId> place, long clusterNodes) {
        return NewPlace.quorumDevice(fresh.id(QuorumDevice.class, name), name, place, clusterNodes);
    }

    /// The resource that starts a VM, and the constraint that keeps it on cluster nodes.
    public List<Element> management(VirtualMachine vm) {
        Primitive resource = new NewVirtualMachine(draft).resource(fresh, resourceName("vm-" + vm.name()), vm, List.of());
        return List.of(resource, new Location(draft, resource.name(), fresh).onClusterNodes());
    }

    /// The constraint that dropping a resource on a node creates.
    public LocationConstraint preference(String resource, String node) {
        return new Location(draft, resource, fresh).preference(node);
    }
}
