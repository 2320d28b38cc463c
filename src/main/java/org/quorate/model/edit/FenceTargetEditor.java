package org.quorate.model.edit;

import java.util.ServiceLoader;
import java.util.Set;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Updates a fence device when nodes are renamed, deleted or restored.
///
/// The agent catalogue specifies which parameters name nodes. The model cannot depend on it, so the implementation is a service.
public interface FenceTargetEditor {

    FenceTargetEditor INSTANCE =
            ServiceLoader.load(FenceTargetEditor.class, FenceTargetEditor.class.getClassLoader()).findFirst().orElseThrow();

    /// Also renames the node in the lists of other agents, such as pgsql's `node_list`.
    ///
    /// @param topology has the user's descriptions of agents
    Primitive renamed(Topology topology, Primitive resource, String old, String name);

    /// Whether the device has no target without these nodes.
    boolean targetsOnly(Primitive device, Set<String> nodes);

    /// Removes nodes, even the last targets.
    Primitive without(Primitive device, Set<String> nodes);

    /// Restores the entries that a removal took from the device, whatever else has changed since.
    Primitive restored(Primitive before, Primitive after, Primitive now);
}
