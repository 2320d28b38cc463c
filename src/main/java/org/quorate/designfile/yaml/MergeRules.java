package org.quorate.designfile.yaml;

/// Supplies what a merge must know about a file format.
public interface MergeRules {

    ListRules listAt(MergePath path);

    /// Whether a collection is omitted when it is empty. Removing it then removes only the entries that it had.
    boolean isOmittedIfEmpty(MergePath path, boolean isList);
}
