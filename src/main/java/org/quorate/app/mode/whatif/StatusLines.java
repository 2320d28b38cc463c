package org.quorate.app.mode.whatif;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.app.panel.status.StatusItems.Line;
import org.quorate.app.widget.finding.Mark;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.GuestTarget;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.playback.Snapshot.Target;
import org.quorate.text.Count;

/// How a playthrough stands at a moment, for the status bar.
final class StatusLines {

    private final Optional<Runnable> leads;

    private StatusLines(Optional<Runnable> leads) {
        this.leads = leads;
    }

    /// @param snapshot empty: nothing has happened
    /// @param leads    shows more of votes and fencing
    /// @return that nothing is changed, votes, fencing
    static List<Line> of(Facts facts, Optional<Snapshot> snapshot, Runnable leads) {
        StatusLines lines = new StatusLines(Optional.of(leads));
        return List.of(new Line("What-if: the design is not changed", "mdi2f-flask-outline", "warning-icon", Optional.empty()),
                snapshot.map(now -> lines.votes(facts.votes(), now.votes(), QuorumState.of(facts).assumedMark()))
                        .orElseGet(() -> lines.votes(QuorumState.of(facts))),
                snapshot.map(lines::fencing).orElseGet(() -> lines.pending(FoundState.shown(facts).map(FoundState::fencing).orElse(List.of()))));
    }

    /// @param snapshot of a lab; empty while it boots
    static List<Line> observed(Optional<Snapshot> snapshot) {
        StatusLines lines = new StatusLines(Optional.empty());
        Line none = lines.line("", "", "unknown-icon");
        return List.of(lines.line(snapshot.isPresent() ? "Observed on real Pacemaker" : "The lab is starting", "mdi2s-server", "warning-icon"),
                snapshot.map(now -> lines.votes(now.facts().votes(), now.votes(), "")).orElse(none),
                snapshot.filter(now -> !now.targets().isEmpty()).map(lines::fencing).orElse(none));
    }

    private Line line(String text, String icon, String style) {
        return new Line(text, icon, style, leads);
    }

    private Line votes(QuorumState quorum) {
        return line((quorum.isQuorate() ? "Has quorum: " : "Quorum lost: ") + quorum.brief(), "mdi2s-scale-balance", Mark.of(quorum).style() + "-icon");
    }

    private Line pending(List<PendingFencing> fencing) {
        long stuck = fencing.stream().filter(each -> !each.canSucceed()).count();
        if (stuck > 0) {
            return line("%d of %s cannot be fenced".formatted(stuck, Count.of(fencing.size(), "unclean node")), "mdi2s-shield-off-outline", "error-icon");
        }
        return fencing.isEmpty() ? lostNodes(List.of())
                : line(Count.of(fencing.size(), "unclean node waits", "unclean nodes wait") + " for fencing", "mdi2s-shield-outline", "warning-icon");
    }

    private Line votes(Votes votes, VoteState state, String assumed) {
        Optional<PartitionVotes> best = Tally.best(state).map(Tally::votes);
        int all = votes.nodeVotes() + votes.device();
        return best.map(partition -> line("%s: %d of %s, %d required%s".formatted(partition.quorate() ? "Has quorum" : "Quorum lost", partition.votes(), Count.of(all, "vote"), partition.quorum(), assumed),
                "mdi2s-scale-balance", partition.quorate() ? "ok-icon" : "error-icon")).orElseGet(() -> line("Quorum lost: all cluster nodes are down", "mdi2s-scale-balance", "error-icon"));
    }

    private Line fencing(Snapshot snapshot) {
        List<Target> targets = snapshot.targets();
        long self = targets.stream().map(Target::fencing).filter(snapshot.outcome()::isSelfFencing).count();
        if (self > 0 && snapshot.isCounted()) {
            return line(Count.of(self, "node self-fences", "nodes self-fence"), "mdi2s-shield-alert-outline", "error-icon");
        }
        int stuck = snapshot.stillUnclean().size();
        if (targets.isEmpty() && stuck > 0) {
            return line(Count.of(stuck, "node stays", "nodes stay") + " unclean", "mdi2s-shield-off-outline", "error-icon");
        }
        List<GuestTarget> guests = snapshot.guestTargets();
        if (targets.isEmpty() && !guests.isEmpty()) {
            return guestNodes(guests);
        }
        return targets.isEmpty() && snapshot.isCounted() && !snapshot.outcome().isQuorate()
                ? line("No node is fenced", "mdi2s-shield-off-outline", "warning-icon") : lostNodes(targets);
    }

    private Line guestNodes(List<GuestTarget> guests) {
        long stuck = guests.stream().filter(guest -> guest.progress() == Progress.SETTLED && !guest.fencing().isPossible()).count();
        long waiting = guests.stream().filter(guest -> guest.progress() != Progress.SETTLED).count();
        if (stuck > 0) {
            return line(Count.of(stuck, "guest node") + " cannot be fenced", "mdi2s-shield-off-outline", "error-icon");
        }
        return waiting > 0
                ? line(Count.of(waiting, "guest node waits", "guest nodes wait") + " for fencing", "mdi2s-shield-outline", "warning-icon")
                : line(Count.of(guests.size(), "guest node is", "guest nodes are") + " fenced", "mdi2s-shield-check-outline", "ok-icon");
    }

    private Line lostNodes(List<Target> targets) {
        long stuck = targets.stream().filter(target -> target.progress() == Progress.SETTLED && !target.fencing().possible()).count();
        long waiting = targets.stream().filter(target -> target.progress() != Progress.SETTLED).count();
        if (targets.isEmpty()) {
            return line("No node needs fencing", "mdi2s-shield-outline", "ok-icon");
        }
        if (stuck > 0) {
            return line(stuck > 1 && stuck == targets.size() ? "None of the %d lost nodes can be fenced".formatted(stuck) : some(stuck, targets.size(), "cannot be fenced", "cannot be fenced"), "mdi2s-shield-off-outline", "error-icon");
        }
        return waiting > 0 ? line(some(waiting, targets.size(), "waits for fencing", "wait for fencing"), "mdi2s-shield-outline", "warning-icon")
                : line(some(targets.size(), targets.size(), "is fenced", "are fenced"), "mdi2s-shield-check-outline", "ok-icon");
    }

    private static String some(long count, int all, String singular, String plural) {
        if (all == 1) {
            return "The lost node " + singular;
        }
        return (count < all ? "%1$d of %2$d lost nodes %3$s" : all == 2 ? "Both lost nodes %3$s" : "All %2$d lost nodes %3$s")
                .formatted(count, all, Count.form(count, singular, plural));
    }
}
