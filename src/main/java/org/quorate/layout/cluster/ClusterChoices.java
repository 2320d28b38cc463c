package org.quorate.layout.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.quorate.model.ElementId;

/// The user's choices in the Cluster view.
///
/// @param expanded the keys of the expanded folds
/// @param revealed objects whose nodes stay outside their folds
public record ClusterChoices(GroupBy groupBy, Set<String> expanded, Set<ElementId> revealed) {

    public static final ClusterChoices INITIAL = new ClusterChoices(GroupBy.RACK, Set.of(), Set.of());

    public enum GroupBy {
        NONE, RACK, SITE
    }

    public ClusterChoices {
        expanded = Set.copyOf(expanded);
        revealed = Set.copyOf(revealed);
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
