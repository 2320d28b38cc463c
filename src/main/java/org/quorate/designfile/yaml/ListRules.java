package org.quorate.designfile.yaml;

import java.util.List;

/// Describes how a merge recognises the items of one list that have no label.
///
/// @param identity  the keys whose values identify an item; an item that is plain text is the value of the first key
/// @param isIndexed whether the position of an item is its meaning, so that two additions at one position conflict
/// @param isBoundToIdentity whether the other values of an item hold only for its identity, so that an edit of them conflicts with a
///                          new identity
/// @param isOrdered whether the order of the items can have a meaning
public record ListRules(List<String> identity, boolean isIndexed, boolean isBoundToIdentity, boolean isOrdered) {

    public ListRules {
        identity = List.copyOf(identity);
    }
}
