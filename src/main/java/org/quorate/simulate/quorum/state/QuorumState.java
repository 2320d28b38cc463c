package org.quorate.simulate.quorum.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.ReportedMembership;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The quorum of the [StartState], in the words that the window and the report use. For all nodes up, pass `facts.withoutStatus()`.
/// Without corosync.conf, it is the result for the settings that pcs would write.
public final class QuorumState {

    /// Marks each result that is computed without corosync.conf.
    public static final String ASSUMING = "assuming default settings";

    private static final int NAMED = 3;

    /// From best to worst.
    public enum Kind {
        NO_NODES,
        /// Any cluster node may fail.
        SPARE,
        /// Quorate, but the failure of one cluster node can stop the cluster.
        NO_SPARE,
        /// The status reports quorum, which the votes do not explain.
        REPORTED,
        LOST
    }

    private final Facts facts;
    private final List<String> absent;
    private final List<String> leaving;
    private final Optional<Boolean> reported;
    private final Optional<Tally> tally;
    private final QuorumOutlook outlook;
    private final OptionalInt tolerated;

    private QuorumState(Facts facts, Optional<LiveClusterState> live) {
        this.facts = facts;
        Optional<ReportedMembership> membership = facts.observed().filter(status -> live.isPresent() && status instanceof Status)
                .map(status -> ReportedMembership.of(((Status) status).cib()));
        List<String> all = facts.nodes().clusterNodes().stream().map(Node::name).distinct().toList();
        absent = membership.map(known -> all.stream().filter(node -> !known.members().contains(node)).toList()).orElse(List.of());
        Set<String> down = new LinkedHashSet<>(absent);
        live.ifPresent(known -> down.addAll(known.off()));
        leaving = all.stream().filter(node -> down.contains(node) && !absent.contains(node)).toList();
        reported = membership.flatMap(ReportedMembership::hasQuorum);
        QuorumOutlook allUp = QuorumOutlook.of(facts);
        tally = Tally.best(allUp.without(Set.copyOf(absent), reported).running());
        outlook = live.map(known -> allUp.placedAs(known.start())).orElse(allUp).without(down, reported);
        tolerated = QuorumTable.toleratedWithSbd(facts, outlook);
    }

    public static QuorumState of(Facts facts) {
        return facts.keep(QuorumState.class, () -> new QuorumState(facts, StartState.of(facts).imported()));
    }

    /// The quorum of the design's status, also if predictions use a fresh start.
    public static QuorumState asFound(Facts facts, LiveClusterState status) {
        return new QuorumState(facts, Optional.of(status));
    }

    public Kind kind() {
        if (facts.votes().nodes().isEmpty()) {
            return Kind.NO_NODES;
        }
        if (!isQuorate()) {
            return Kind.LOST;
        }
        if (isDisputed()) {
            return Kind.REPORTED;
        }
        return tolerated.orElse(0) > 0 ? Kind.SPARE : Kind.NO_SPARE;
    }

    /// The status decides, if it has `have-quorum` and a member.
    public boolean isQuorate() {
        return tally.isPresent() && reported.orElseGet(this::hasEnoughVotes);
    }

    /// Whether corosync.conf is missing.
    public boolean isAssumed() {
        return !facts.origins().corosync();
    }

    /// Whether the status and the votes disagree about quorum.
    public boolean isDisputed() {
        return isQuorate() != hasEnoughVotes();
    }

    /// Whose votes are present; empty if no cluster node is up.
    public Optional<Tally> tally() {
        return tally;
    }

    /// The cluster nodes that are not Corosync members.
    public List<String> absent() {
        return absent;
    }

    public int present() {
        return tally.map(each -> each.votes().votes()).orElse(0);
    }

    /// The votes of all cluster nodes and the quorum device.
    public int total() {
        return facts.votes().nodeVotes() + facts.votes().device();
    }

    public int required() {
        return tally.map(each -> each.votes().quorum()).orElse(facts.votes().quorum());
    }

    public int spare() {
        return Math.max(0, present() - required());
    }

    /// Predicts further failures in this state.
    public QuorumTable table() {
        return facts.keep(QuorumTable.class, () -> QuorumTable.of(facts, outlook));
    }

    /// `2 of 3 votes`
    public String votes() {
        return present() + " of " + Count.of(total(), "vote");
    }

    /// `2 of 3 votes, none spare`
    public String count() {
        return kind() == Kind.NO_NODES ? margin() : votes() + ", " + margin();
    }

    /// `none spare`, `2 required`
    public String margin() {
        return switch (kind()) {
            case NO_NODES -> "no cluster nodes";
            case SPARE, NO_SPARE -> spare() == 0 ? "none spare" : kind() == Kind.SPARE ? spare() + " spare" : "but no node may fail";
            case REPORTED -> "quorate according to the status";
            case LOST -> isDisputed() ? "no quorum according to the status" : shortfall();
        };
    }

    /// Returns the suffix of a short result: ` (assumed)`, or nothing.
    public String assumedMark() {
        return isAssumed() && kind() != Kind.NO_NODES ? " (assumed)" : "";
    }

    /// `2 of 3 votes, none spare (assumed)`
    public String brief() {
        return count() + assumedMark();
    }

    /// `Has quorum: 2 of 3 votes, none spare, assuming default settings.`
    public String headline() {
        String assuming = isAssumed() ? ", " + ASSUMING + "." : ".";
        return switch (kind()) {
            case NO_NODES -> "There are no cluster nodes yet.";
            case SPARE, NO_SPARE -> "Has quorum: " + count() + assuming;
            case REPORTED -> "Has quorum according to the status: " + votes() + assuming;
            case LOST -> (isDisputed() ? "No quorum according to the status: " : "No quorum: ")
                    + (isDisputed() || present() >= required() ? votes() : count()) + assuming;
        };
    }

    /// Returns the sentences that follow the headline, without [#missingFile].
    public List<String> details() {
        List<String> sentences = new ArrayList<>();
        if (!absent.isEmpty()) {
            sentences.add(Names.listed(absent, NAMED) + Count.form(absent.size(), " does", " do") + " not vote.");
        }
        dispute().ifPresent(sentences::add);
        if (!leaving.isEmpty()) {
            sentences.add("Predictions do not count %s, which %s for fencing or %s not run Pacemaker.".formatted(
                    Names.listed(leaving, NAMED), Count.form(leaving.size(), "waits", "wait"), Count.form(leaving.size(), "does", "do")));
        }
        if (kind() == Kind.SPARE || kind() == Kind.NO_SPARE) {
            sentences.add("Quorum requires %s: %s.".formatted(Count.of(required(), "vote"),
                    tolerated.isEmpty() ? "no cluster node may fail" : QuorumTable.allowance(facts, tolerated)));
        } else if (kind() == Kind.LOST && !isDisputed()) {
            tally.map(each -> each.votes().reason()).filter(reason -> reason.key() != Reason.Key.TOO_FEW)
                    .ifPresent(reason -> sentences.add(reason.text() + "."));
        }
        return sentences;
    }

    /// Explains why the status can differ from the votes; empty if they agree.
    public Optional<String> dispute() {
        if (!isDisputed()) {
            return Optional.empty();
        }
        String settings = isAssumed() ? "default settings" : "the settings in corosync.conf";
        return Optional.of(isQuorate()
                ? ("The status reports quorum, but %s require %s. The cluster may have a quorum device, other options or fewer nodes. "
                        + "Predictions use the computed votes.").formatted(settings, Count.of(required(), "vote"))
                : ("The status reports no quorum, but %s require only %s. The cluster may have other options or more nodes. "
                        + "Predictions use the computed votes.").formatted(settings, Count.of(required(), "vote")));
    }

    /// States what is assumed; empty if corosync.conf is known. The caller adds how to supply the file.
    public Optional<String> missingFile() {
        if (!isAssumed() || kind() == Kind.NO_NODES) {
            return Optional.empty();
        }
        return Optional.of("corosync.conf is missing. The result is for what pcs would set: one vote per node%s."
                .formatted(facts.votes().twoNode() ? ", and two_node" : ""));
    }

    private boolean hasEnoughVotes() {
        return tally.filter(each -> each.votes().quorate()).isPresent();
    }

    /// wait_for_all and a refused start deny quorum despite enough votes.
    private String shortfall() {
        return present() < required() ? required() + " required" : "not quorate";
    }
}
