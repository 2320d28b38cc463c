package org.quorate.layout.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.quorate.model.ElementId;

/// The user's choices in the Cluster view.
///
/// @param expanded the keys of the expanded folds
/// @param revealed objects whose nodes stay outside their folds
/// @param isCompact whether all nodes in normal operation are folded, however few a member holds
/// @param only      if not empty, only the members that are or hold one of these objects are drawn
public record ClusterChoices(GroupBy groupBy, Set<String> expanded, Set<ElementId> revealed, boolean isCompact, Set<ElementId> only) {

    public static final ClusterChoices INITIAL = new ClusterChoices(GroupBy.RACK, Set.of(), Set.of());

    public enum GroupBy {
        NONE, RACK, SITE
    }

    public ClusterChoices {
        expanded = Set.copyOf(expanded);
        revealed = Set.copyOf(revealed);
        only = Set.copyOf(only);
    }

    public ClusterChoices(GroupBy groupBy, Set<String> expanded, Set<ElementId> revealed) {
        this(groupBy, expanded, revealed, false, Set.of());
    }

    /// Returns choices for a picture with little room.
    public ClusterChoices reduced(Set<ElementId> objects) {
        return new ClusterChoices(groupBy, Set.of(), revealed, true, objects);
    }

    public ClusterChoices withGroupBy(GroupBy next) {
        return new ClusterChoices(next, expanded, revealed);
    }

    public ClusterChoices withRevealed(Collection<ElementId> ids) {
        return new ClusterChoices(groupBy, expanded, Set.copyOf(ids));
    }

    /// Expands a collapsed fold, or collapses an expanded one.
    public ClusterChoices toggling(String fold) {
        Set<String> next = new HashSet<>(expanded);
        if (!next.remove(fold)) {
            next.add(fold);
        }
        return new ClusterChoices(groupBy, next, Set.of());
    }
}
