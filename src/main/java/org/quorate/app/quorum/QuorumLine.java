package org.quorate.app.quorum;

import java.util.OptionalInt;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Votes;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.text.Count;

/// What the status bar says of quorum.
///
/// @param text    `Quorum needs 2 of 3 votes · 1 node may fail`
/// @param isKnown whether corosync's options are known
public record QuorumLine(String text, boolean isKnown, boolean isQuorate) {

    public static QuorumLine of(Facts facts) {
        Votes votes = facts.votes();
        boolean isKnown = facts.origins().corosync();
        OptionalInt tolerated = QuorumTable.toleratedWithSbd(facts);
        String text = votes.nodes().isEmpty() ? "No cluster nodes" : !isKnown ? "Quorum unknown: corosync.conf is missing"
                : "Quorum needs %d of %s · %s".formatted(votes.quorum(), Count.of(votes.expected(), "vote"),
                        tolerated.isPresent() ? nodes(tolerated.getAsInt()) + " may fail" : "never quorate");
        return new QuorumLine(text, isKnown, tolerated.isPresent());
    }

    private static String nodes(int count) {
        return count == 0 ? "no node" : Count.of(count, "node");
    }
}
