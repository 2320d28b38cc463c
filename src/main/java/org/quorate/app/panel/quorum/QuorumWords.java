package org.quorate.app.panel.quorum;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.simulate.StartState;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.state.QuorumState;

/// Votes and quorum in words and numbers, without anything visible.
public final class QuorumWords {

    private final Votes votes;
    private final QuorumTable table;
    private final QuorumState state;
    private final String stateName;

    /// An option and what it does here.
    public record Effect(String option, String effect) {
    }

    public QuorumWords(Facts facts) {
        votes = facts.votes();
        state = QuorumState.of(facts);
        table = state.table();
        stateName = StartState.of(facts).name();
    }

    public QuorumState state() {
        return state;
    }

    public QuorumTable table() {
        return table;
    }

    public Votes votes() {
        return votes;
    }

    /// `As found. Has quorum: 2 of 3 votes, none spare.`
    ///
    /// @param hasStatus whether there are two states to tell apart
    public String verdict(boolean hasStatus) {
        return (hasStatus ? stateName + ". " : "") + state.headline();
    }

    /// Label and value, line by line.
    public List<List<String>> arithmetic() {
        List<List<String>> lines = new ArrayList<>();
        lines.add(List.of("node votes", Integer.toString(votes.nodeVotes())));
        if (votes.device() > 0) {
            lines.add(List.of("quorum device votes", Integer.toString(votes.device())));
        }
        lines.add(List.of("expected votes", Integer.toString(votes.expected())));
        lines.add(List.of("quorum", votes.twoNode() ? "1 (two_node)" : "floor(%d / 2) + 1 = %d".formatted(votes.expected(), votes.quorum())));
        return lines;
    }

    /// What is left when single things fail, the worst first.
    public List<QuorumTable.Row> losses() {
        return table.byLoss();
    }

    /// What is left when so many cluster nodes fail, until nothing is quorate any more.
    public List<QuorumTable.Row> counts() {
        List<QuorumTable.Row> rows = table.byCount();
        int last = (int) rows.stream().takeWhile(QuorumTable.Row::quorate).count();
        return rows.subList(Math.min(1, rows.size()), Math.min(last + 1, rows.size()));
    }

    public List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        if (votes.twoNode()) {
            effects.add(new Effect("two_node", "One vote is enough for quorum. After a split, fencing decides which node continues."));
        }
        if (votes.waitForAll()) {
            effects.add(new Effect("wait_for_all", "After a full cluster stop, all nodes must be online together once before resources start."));
        }
        if (votes.tieBreaker()) {
            effects.add(new Effect("auto_tie_breaker", "In an even split, quorum goes to the partition with " + votes.tieNode().orElse("the lowest node ID") + "."));
        }
        if (votes.lastManStanding()) {
            effects.add(new Effect("last_man_standing", "Expected votes are reduced when nodes leave one at a time."));
        }
        return effects;
    }
}
