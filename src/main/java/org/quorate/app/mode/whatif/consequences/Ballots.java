package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.simulate.quorum.Margin;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Quorum at a moment: a verdict, and for each partition its votes.
final class Ballots {

    /// so many nodes of a partition are named
    private static final int NAMED = 4;

    private Ballots() {
    }

    static List<Verdict> of(Snapshot snapshot) {
        List<Tally> tallies = Tally.of(snapshot.votes());
        if (!snapshot.isCounted()) {
            boolean isKnown = snapshot.isNoticed()
                    || snapshot.outcome().events().stream().allMatch(event -> event instanceof Event.Return || event instanceof Event.Join
                            || event instanceof Event.ColdStart);
            return List.of(new Verdict(Sign.WAITING, isKnown ? "Quorum is being recalculated" : "The failure is not detected yet", List.of(isKnown
                    ? "The previous votes still apply." : "The cluster detects the failure at %s. Until then, the previous votes apply.".formatted(StandingsReading.clock(snapshot.since() + snapshot.noticed()))),
                    tallies.stream().findFirst()));
        }
        boolean quorate = snapshot.outcome().isQuorate();
        Sign sign = quorate ? Sign.OK : Sign.ERROR;
        if (tallies.isEmpty()) {
            return List.of(new Verdict(sign, "Quorum is lost", List.of("All cluster nodes are down.")));
        }
        if (tallies.size() == 1) {
            Tally only = tallies.getFirst();
            String text = !quorate ? "Quorum is lost" : only.down().isEmpty() && only.lacked() == 0 ? "Quorum is kept" : "The remaining nodes keep quorum";
            return List.of(new Verdict(sign, text, lines(snapshot, only), Optional.of(only)));
        }
        List<Verdict> rows = new ArrayList<>();
        rows.add(new Verdict(sign, quorate ? "The cluster is split; one partition keeps quorum" : "The cluster is split; no partition has quorum", List.of()));
        tallies.forEach(tally -> rows.add(new Verdict(acts(snapshot, tally) ? Sign.OK : Sign.ERROR, nodes(tally), lines(snapshot, tally), Optional.of(tally))));
        return rows;
    }

    private static List<String> lines(Snapshot snapshot, Tally tally) {
        List<String> lines = new ArrayList<>();
        QuorumState start = QuorumState.of(snapshot.facts());
        String votes = "%s, %d required%s".formatted(Count.of(tally.votes().votes(), "vote"), tally.votes().quorum(), start.assumedMark());
        OptionalInt margin = Margin.of(snapshot.facts(), snapshot.votes(), tally.votes().nodes().getFirst());
        boolean parted = snapshot.votes().partitions().size() > 1;
        lines.add("%s%s.%s".formatted(parted ? "" : nodes(tally) + ": ", votes, margin.isPresent() ? " " + may(margin.getAsInt()) : ""));
        if (tally.device() > 0) {
            lines.add("The quorum device provides %d of these votes.".formatted(tally.device()));
        }
        Reason reason = tally.votes().reason();
        if (reason.key() != Reason.Key.MAJORITY && reason.key() != Reason.Key.TOO_FEW) {
            lines.add(reason.text());
        }
        if (!tally.votes().quorate() && acts(snapshot, tally)) {
            lines.add("This partition continues without quorum (no-quorum-policy=ignore).");
        } else if (!acts(snapshot, tally)) {
            lines.add("This partition cannot start resources.");
        }
        start.dispute().ifPresent(lines::add);
        return lines;
    }

    private static String may(int margin) {
        return switch (margin) {
            case 0 -> "Another node failure would lose quorum.";
            case 1 -> "Quorum tolerates 1 more node failure.";
            default -> "Quorum tolerates %d more node failures.".formatted(margin);
        };
    }

    private static String nodes(Tally tally) {
        List<String> names = tally.votes().nodes();
        return names.size() <= NAMED ? String.join(" + ", names) : "%s, %d nodes".formatted(Ranges.of(names), names.size());
    }

    private static boolean acts(Snapshot snapshot, Tally tally) {
        return snapshot.outcome().partitions().stream().filter(PartitionOutcome::acts).anyMatch(partition -> partition.nodes().equals(tally.votes().nodes()));
    }
}
