package org.quorate.simulate.quorum;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.quorum.Partitioning.Partition;
import org.quorate.simulate.quorum.VoteRules.Voter;
import org.quorate.simulate.schedule.Startup;

/// What becomes of quorum when something fails at once in a cluster that runs with all of its nodes, or [#without] some.
public final class QuorumOutlook {

    /// cluster nodes; the states of more would fill the memory
    private static final int KEPT = 32;

    private final Facts facts;
    private final VoteState running;
    private final Set<String> down;
    private final Lazy<NodeLosses> losses;
    /// by who is left together, as far as somebody has asked; several rules and the window ask the same
    private final Map<Partitioning, VoteState> known = new ConcurrentHashMap<>();

    private QuorumOutlook(Facts facts, VoteState running, Set<String> down, Lazy<NodeLosses> losses) {
        this.losses = losses;
        this.facts = facts;
        this.running = running;
        this.down = down;
    }

    public static QuorumOutlook of(Facts facts) {
        return facts.keep(QuorumOutlook.class, "",
                () -> new QuorumOutlook(facts, VoteState.running(VoteRules.of(facts)), Set.of(), new Lazy<>(() -> NodeLosses.of(facts))));
    }

    /// The same for a cluster in which some nodes are already down.
    public QuorumOutlook without(Set<String> nodes, Optional<Boolean> reportedQuorum) {
        return nodes.isEmpty() ? this
                : new QuorumOutlook(facts, VoteState.found(running.rules(), nodes, reportedQuorum), Set.copyOf(nodes), losses);
    }

    /// The same with the resources on other nodes than after a fresh start. That matters if one of them provides the qnetd host.
    public QuorumOutlook placedAs(Startup state) {
        return Members.of(facts).runsOwnQnetd()
                ? new QuorumOutlook(facts, running, down, new Lazy<>(() -> NodeLosses.of(facts, state))) : this;
    }

    /// The cluster nodes that are up.
    List<Voter> voters() {
        return running.rules().voters().stream().filter(voter -> !down.contains(voter.name())).toList();
    }

    /// While nothing has failed.
    public VoteState running() {
        return running;
    }

    /// After an outage, with the same membership as in predictions.
    public VoteState after(Outage outage) {
        return next(losses.get().partitioning(outage));
    }

    /// After cluster nodes are lost, and nothing else.
    public VoteState afterLossOf(Collection<String> nodes) {
        return next(Partitioning.of(Partition.of(names().filter(name -> !nodes.contains(name)).toList(), true)));
    }

    /// After the quorum device is lost, and nothing else.
    public VoteState afterLossOfDevice() {
        return running.next(Partitioning.of(Partition.of(names().toList(), false)));
    }

    /// After the machines of cluster nodes fail, with all that runs on them.
    VoteState afterFailureOf(Collection<String> nodes) {
        return nodes.isEmpty() ? afterLossOf(nodes) : next(losses.get().after(nodes));
    }

    /// How many cluster nodes may fail at once, whichever they are, after the quorum device is lost; empty: that alone ends quorum.
    public OptionalInt toleratedWithoutDevice() {
        VoteState without = afterLossOfDevice();
        Predicate<List<String>> keepsQuorum = lost -> without.next(losses.get().after(lost).withoutQnetd()).isQuorate();
        return IntStream.range(0, voters().size()).takeWhile(count -> candidates(count).stream().allMatch(keepsQuorum))
                .max();
    }

    /// Returns the sets of cluster nodes of which one hurts most.
    List<List<String>> candidates(int count) {
        List<String> all = heaviest(voters().size(), facts.votes().tieNode(), false);
        List<String> byOwnVotes = Stream.concat(worst(count).stream(), all.stream()).distinct().toList();
        return losses.get().orders(byOwnVotes).stream().map(order -> order.stream().limit(count).toList()).distinct().toList();
    }

    /// Which cluster nodes to lose hurts most: those with most votes, or among them the one that breaks ties.
    List<String> worst(int count) {
        Optional<String> tieNode = facts.votes().tieNode();
        List<String> heaviest = heaviest(count, tieNode, false);
        return tieNode.isPresent() && afterLossOf(heaviest).isQuorate() ? heaviest(count, tieNode, true) : heaviest;
    }

    /// @param tieNodeFirst before heavier ones, rather than before those that are as heavy
    private List<String> heaviest(int count, Optional<String> tieNode, boolean tieNodeFirst) {
        return voters().stream().sorted(Comparator.comparing((Voter voter) -> tieNodeFirst && isTieNode(voter, tieNode) ? 0 : 1)
                        .thenComparing(voter -> -voter.votes()).thenComparing(voter -> isTieNode(voter, tieNode) ? 0 : 1))
                .map(Voter::name).limit(count).toList();
    }

    private static boolean isTieNode(Voter voter, Optional<String> tieNode) {
        return tieNode.filter(voter.name()::equals).isPresent();
    }

    private VoteState next(Partitioning event) {
        Partitioning partitioning = event.without(down);
        return running.rules().voters().size() > KEPT ? running.next(partitioning) : known.computeIfAbsent(partitioning, running::next);
    }

    private Stream<String> names() {
        return voters().stream().map(Voter::name);
    }
}
