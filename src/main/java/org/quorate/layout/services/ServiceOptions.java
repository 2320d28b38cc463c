package org.quorate.layout.services;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.ElementId;

/// The user's choices in the Services view.
///
/// @param related   the objects to which [Show#RELATED] refers
/// @param collapsed whether lanes are collapsed unless toggled; empty: only in a large design
/// @param toggled   the resources of the lanes that differ from that default
/// @param expanded  the resources of expanded folds, and the cloned groups that list their members
public record ServiceOptions(Show show, Set<ElementId> related, Optional<Boolean> collapsed, Set<ElementId> toggled,
        Set<ElementId> expanded) {

    /// the choices for a design that has just been opened
    public static final ServiceOptions INITIAL = new ServiceOptions(Show.ALL, Set.of(), Optional.empty(), Set.of(), Set.of());
    /// all lanes expanded, whatever their size
    public static final ServiceOptions WHOLE = INITIAL.withLanes(false);

    /// Selects the resources that get boxes.
    public enum Show {
        /// all except fence devices and connection resources
        ALL, INFRASTRUCTURE, RELATED, FINDINGS
    }

    public ServiceOptions {
        related = Set.copyOf(related);
        toggled = Set.copyOf(toggled);
        expanded = Set.copyOf(expanded);
    }

    public ServiceOptions showing(Show newShow, Set<ElementId> newRelated) {
        return new ServiceOptions(newShow, newRelated, collapsed, toggled, expanded);
    }

    /// Collapses or expands all lanes.
    public ServiceOptions withLanes(boolean collapse) {
        return new ServiceOptions(show, related, Optional.of(collapse), Set.of(), expanded);
    }

    /// Collapses or expands one lane.
    public ServiceOptions withLane(Lane lane, boolean collapse) {
        return new ServiceOptions(show, related, collapsed, with(toggled, lane.ids(), collapse != collapsed.orElse(false)), expanded);
    }

    /// Expands or folds the stacks with the given resources, or a cloned group.
    public ServiceOptions withExpanded(Collection<ElementId> ids, boolean expand) {
        return new ServiceOptions(show, related, collapsed, toggled, with(expanded, ids, expand));
    }

    public boolean isCollapsed(Lane lane) {
        boolean differs = lane.ids().stream().anyMatch(toggled::contains);
        return collapsed.orElse(false) != differs;
    }

    private static Set<ElementId> with(Set<ElementId> set, Collection<ElementId> ids, boolean add) {
        Set<ElementId> changed = new HashSet<>(set);
        ids.forEach(add ? changed::add : changed::remove);
        return changed;
    }
}
