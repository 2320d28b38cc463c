package org.quorate.simulate.schedule;

/// A location constraint that has reached one resource: the nodes it names and their scores.
///
/// @param constraint the name of the constraint; empty: it is none
/// @param role      UNKNOWN: always; PROMOTED: only where the role is chosen
/// @param scores    by node index; [Scores#ABSENT]: not named
record Location(String constraint, Item item, Role role, Discovery discovery, int[] scores) {

    /// The values of `resource-discovery`. On one node, a later value overrides an earlier one.
    enum Discovery {
        ALWAYS, NEVER, EXCLUSIVE;

        static Discovery of(String value) {
            return value.equalsIgnoreCase("exclusive") ? EXCLUSIVE : value.equalsIgnoreCase("never") ? NEVER : ALWAYS;
        }
    }

    /// Whether the resource is probed, and runs, only on the nodes of such constraints.
    boolean exclusive() {
        return discovery == Discovery.EXCLUSIVE;
    }
}
