package org.quorate.app.panel.quorum;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Votes;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.text.Count;

/// Votes and quorum in words and numbers, without anything visible.
public final class QuorumWords {

    private final Votes votes;
    private final QuorumTable table;
    private final boolean isKnown;

    /// An option and what it does here.
    public record Effect(String option, String effect) {
    }

    public QuorumWords(Facts facts) {
        this.votes = facts.votes();
        this.table = QuorumTable.of(facts);
        this.isKnown = facts.origins().corosync();
    }

    public boolean isQuorate() {
        return table.tolerated().isPresent();
    }

    public Votes votes() {
        return votes;
    }

    /// `Quorate: 7 cluster nodes may fail.`
    public String verdict() {
        if (votes.nodes().isEmpty()) {
            return "There are no cluster nodes yet.";
        }
        return isQuorate() ? "Quorate: " + table.allowance() + (isKnown ? "." : ", assuming default corosync.conf settings.")
                : "No quorum even with all nodes online: %d of the required %s.".formatted(votes.nodeVotes() + votes.device(), Count.of(votes.quorum(), "vote"));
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
        if (effects.isEmpty()) {
            effects.add(new Effect("no options", "Quorum requires more than half of the expected votes."));
        }
        return effects;
    }
}
