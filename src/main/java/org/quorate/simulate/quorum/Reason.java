package org.quorate.simulate.quorum;

import java.util.List;
import java.util.Optional;
import org.quorate.text.Count;

/// Why a partition is quorate or is not.
///
/// @param arguments numbers and names that the sentence needs
public record Reason(Key key, List<String> arguments) {

    static final Reason NONE = new Reason(Key.TOO_FEW, List.of());

    /// The rule that decides.
    public enum Key {
        MAJORITY("%s, %s required"),
        TWO_NODE("two_node: one vote is enough"),
        TIE_BREAKER("auto_tie_breaker: half of the votes, including %s"),
        DEVICE("%s, %s required"),
        LAST_MAN_STANDING("last_man_standing: expected votes reduced to %s, %s present"),
        TOO_FEW("%s, %s required%s"),
        LAST_MAN_STOPPED("last_man_standing stops at two nodes without auto_tie_breaker: %s, %s required"),
        TIE_LOST("auto_tie_breaker: half of the votes, without %s"),
        WAIT_FOR_ALL("wait_for_all: %s, all %s required at the same time"),
        DISAGREEMENT("quorate only according to %s"),
        REFUSED("%s");

        private final String text;

        Key(String text) {
            this.text = text;
        }
    }

    public Reason {
        arguments = List.copyOf(arguments);
    }

    /// The reason as a sentence without its full stop.
    public String text() {
        return key.text.formatted(arguments.toArray());
    }

    static Reason of(Key key, Object... arguments) {
        return new Reason(key, List.of(arguments).stream().map(String::valueOf).toList());
    }

    static Reason of(VoteRules rules, NodeVotes votes, int deviceVotes, boolean waiting) {
        int total = votes.total();
        if (votes.quorate()) {
            return quorate(rules, votes, deviceVotes);
        }
        boolean none = rules.tieBreak() instanceof TieBreak.None;
        if (none && rules.lastManStanding() && total == 1 && votes.expected() == 2 && votes.expected() < rules.expectedAtStart()) {
            return of(Key.LAST_MAN_STOPPED, Count.of(total, "vote"), votes.quorum());
        }
        boolean awaitsAll = waiting && total != votes.expected();
        if (awaitsAll && total >= votes.quorum()) {
            return of(Key.WAIT_FOR_ALL, count(votes, deviceVotes), votes.expected());
        }
        boolean tie = !awaitsAll && total == votes.expected() / 2 && !none;
        return tie ? of(Key.TIE_LOST, rules.tieBreak().words()) : of(Key.TOO_FEW, count(votes, deviceVotes), votes.quorum(),
                awaitsAll ? "; wait_for_all requires all %d to regain quorum".formatted(votes.expected()) : "");
    }

    /// Names the quorum device's share, without which the votes would not match the nodes.
    private static String count(NodeVotes votes, int deviceVotes) {
        if (deviceVotes <= 0) {
            return Count.of(votes.total(), "vote");
        }
        String share = votes.total() < votes.expected() ? votes.total() + " of " + Count.of(votes.expected(), "vote")
                : Count.of(votes.total(), "vote");
        return "%s including %d from the quorum device".formatted(share, deviceVotes);
    }

    private static Reason quorate(VoteRules rules, NodeVotes votes, int deviceVotes) {
        int total = votes.total();
        if (total < votes.quorum()) {
            return of(Key.TIE_BREAKER, rules.tieBreak().words());
        }
        if (rules.twoNode() && votes.quorum() == 1 && total < votes.expected() / 2 + 1) {
            return of(Key.TWO_NODE);
        }
        if (deviceVotes > 0 && total - deviceVotes < votes.quorum()) {
            return of(Key.DEVICE, count(votes, deviceVotes), votes.quorum());
        }
        boolean shrunk = rules.lastManStanding() && total < rules.expectedAtStart() / 2 + 1;
        return shrunk ? of(Key.LAST_MAN_STANDING, votes.expected(), total) : of(Key.MAJORITY, count(votes, deviceVotes), votes.quorum());
    }

    static Optional<Reason> refusal(VoteRules rules) {
        return rules.refusal().map(text -> of(Key.REFUSED, text));
    }
}
