package org.quorate.simulate.headroom;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Design;
import org.quorate.model.Intentions;
import org.quorate.simulate.goal.Requirements;

/// How many more guests fit in each situation.
///
/// @param demand   the utilization of a new guest
/// @param limit    the attribute that runs out first; all amounts are of this attribute
/// @param heeded   false: the result assumes `placement-strategy=balanced`
/// @param reserved the memory in MiB that each host keeps for itself
/// @param guests   the existing VM resources
/// @param excluded the cluster nodes that take no new guest
/// @param rows     normal operation comes first; empty: headroom is unknown
public record Headroom(GuestSize size, Map<String, Integer> demand, String limit, boolean byUtilization, boolean heeded,
        Optional<Integer> reserved, List<String> guests, List<String> unsizedGuests, List<String> unsizedNodes, List<String> excluded,
        List<Row> rows) {

    public enum Accuracy {
        EXACT,
        /// Some guests have no size, or not every combination of failures was tried.
        AT_MOST,
        /// The trial design is too large to simulate, so free places were only counted.
        ABOUT
    }

    /// A reason other than capacity why nothing can start.
    public enum Obstacle {
        QUORUM, FENCING
    }

    /// @param worst   the failure that leaves the least room
    /// @param room    how many guests can be added now, so that they and the present ones run after any of the failures
    /// @param stopped the existing resources that cannot start in the worst case
    public record Row(Loss loss, boolean goal, Loss.Case worst, long room, Accuracy accuracy, List<String> stopped,
            Optional<Obstacle> obstacle, long needed, long offered, List<NodeLoad> nodes) {}

    /// @param place     its rack or site; empty: unknown
    /// @param recovered the part of the used amount that came from other nodes
    /// @param free      a number of new guests
    public record NodeLoad(String node, Optional<String> place, boolean up, long offered, long used, long recovered, long free) {}

    public static Headroom of(Design design, Facts facts, GuestSize size) {
        return new HeadroomSearch(facts, new Requirements(facts, design), size, () -> false).all();
    }

    /// Whether a design has guests or plans to have some.
    public static boolean appliesTo(Facts facts) {
        Intentions goals = facts.topology().intentions();
        return Capacity.of(facts).vms().findAny().isPresent() || goals.guestMemory().isPresent() || goals.guestCpus().isPresent();
    }

    /// The failure to name first: the strictest design goal, or else the loss of a node.
    public Optional<Row> leading() {
        return rows.stream().filter(Row::goal).min(Comparator.comparingLong(Row::room)).or(() -> rows.stream().skip(1).findFirst());
    }
}
