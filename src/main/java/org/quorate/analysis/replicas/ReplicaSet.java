package org.quorate.analysis.replicas;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.RestartNeed;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;

/// The replicas of a resource in a promotable clone. The agent's parameters take precedence over the settings in the design,
/// and these over the values that the agent has recorded.
public final class ReplicaSet {

    /// The promotion score that no constraint outweighs.
    public static final String NEVER = "-INFINITY";

    private record All(List<ReplicaSet> sets) {}

    private final Primitive resource;
    private final Clone clone;
    private final AgentBehaviour agent;
    private final ReplicaRecords records;
    /// By node. The leader of a site comes before its workers.
    private final Map<String, Replica> replicas = new LinkedHashMap<>();
    private final Map<String, List<String>> sites;
    private final List<String> overruled;

    private ReplicaSet(Facts facts, Clone clone, Primitive resource) {
        this.resource = resource;
        this.clone = clone;
        agent = facts.agent(resource);
        records = new ReplicaRecords(facts, agent);
        List<Replica> specified = Stream.concat(clone.replicas().stream().filter(each -> facts.nodes().find(each.node()).isPresent()),
                facts.locations().allowed(resource).stream().map(node -> Replica.on(node.name())))
                .collect(Collectors.toMap(Replica::node, each -> each, (first, _) -> first, LinkedHashMap::new)).values().stream()
                .sorted(Comparator.comparing((Replica each) -> !each.primary()).thenComparing(each -> each.site().isEmpty())
                        .thenComparing(each -> each.site().isEmpty() && !records.has("leader", each.node())))
                .toList();
        overruled = contradicted(specified);
        for (Replica each : specified) {
            Optional<Mode> mode = overruled.contains(each.node()) ? Optional.of(usualMode()) : each.mode();
            replicas.put(each.node(), records.complete(new Replica(each.node(), each.primary(), mode, each.site())));
        }
        sites = replicas.values().stream().filter(each -> each.site().isPresent() && score("worker").isPresent())
                .collect(Collectors.groupingBy(each -> each.site().orElseThrow(), Collectors.mapping(Replica::node, Collectors.toList())));
    }

    /// Asynchronous replication has no synchronous replica. Synchronous replication has at least one, but can have others beside it.
    private List<String> contradicted(List<Replica> specified) {
        if (modeParameters().isEmpty()) {
            return List.of();
        }
        if (usualMode() == Mode.ASYNCHRONOUS) {
            return withMode(specified, Mode.SYNCHRONOUS);
        }
        List<Replica> standbys =
                specified.stream().filter(each -> !each.primary() && !each.mode().equals(Optional.of(Mode.WITNESS))).toList();
        boolean lacksSynchronous = !standbys.isEmpty() && withMode(standbys, Mode.ASYNCHRONOUS).size() == standbys.size();
        return lacksSynchronous ? withMode(specified, Mode.ASYNCHRONOUS) : List.of();
    }

    private static List<String> withMode(List<Replica> replicas, Mode mode) {
        return replicas.stream().filter(each -> each.mode().equals(Optional.of(mode))).map(Replica::node).toList();
    }

    public static List<ReplicaSet> of(Facts facts) {
        return facts.keep(All.class, "", () -> new All(facts.topology().all(Clone.class).filter(Clone::isPromotable)
                .flatMap(clone -> facts.resources().primitives(clone).map(each -> new ReplicaSet(facts, clone, each))).toList())).sets();
    }

    public Primitive resource() {
        return resource;
    }

    ElementId cloneId() {
        return clone.id();
    }

    /// Returns the specified settings, completed with the recorded ones.
    List<Replica> settings() {
        Optional<String> primary = primary();
        return replicas.values().stream()
                .map(each -> new Replica(each.node(), primary.equals(Optional.of(each.node())), each.mode(), each.site())).toList();
    }

    public AgentBehaviour agent() {
        return agent;
    }

    /// Whether the catalogue has the agent's rules. The rules cover only anonymous clones with one primary.
    public boolean hasKnownRules() {
        return score("stale").isPresent() && clone.promotedMax() == 1
                && clone.meta("globally-unique").filter(CibBoolean::isTrue).isEmpty();
    }

    /// Empty if the catalogue does not know which replicas the agent promotes after all have stopped.
    public Optional<RestartNeed> restartNeed() {
        return RestartNeed.of(agent).or(() -> Optional.of(RestartNeed.ANY).filter(_ -> hasKnownRules()));
    }

    /// Returns the nodes that the agent lists as its peers.
    public List<String> peers() {
        return AgentNeeds.peers(records.facts(), resource);
    }

    /// Returns the value of the statement `score KIND`.
    public Optional<String> score(String kind) {
        return agent.value(Verb.SCORE, kind);
    }

    public List<String> nodes() {
        return List.copyOf(replicas.keySet());
    }

    /// Returns the node that is promoted before any failure; empty: the scheduler chooses.
    public Optional<String> primary() {
        return replicas.values().stream().filter(Replica::primary).map(Replica::node).findFirst()
                .filter(node -> records.facts().observed().isEmpty() || !records.has("stale", node))
                .or(() -> nodes().stream().filter(node -> records.has("primary", node)).findFirst());
    }

    /// Whether the configuration records that a replica is out of sync.
    public boolean isRecordedAsStale(String node) {
        return records.has("stale", node) && !primary().equals(Optional.of(node));
    }

    public Optional<Mode> specifiedMode(String node) {
        return Optional.ofNullable(replicas.get(node)).flatMap(Replica::mode);
    }

    /// Returns the specified mode, or else the usual one of the agent.
    public Mode mode(String node) {
        return specifiedMode(node).orElseGet(this::usualMode);
    }

    /// Returns the mode that the catalogue gives the agent with its parameters.
    public Mode usualMode() {
        return agent.value(Verb.REPLICATION, "mode").filter("synchronous"::equals).isPresent() ? Mode.SYNCHRONOUS : Mode.ASYNCHRONOUS;
    }

    /// Returns the parameters that select [#usualMode], with their values.
    public Map<String, String> modeParameters() {
        return agent.selectingParameters(Verb.REPLICATION, "mode");
    }

    /// Returns the nodes whose mode in the design is ignored, because [#modeParameters] contradict it.
    public List<String> overruled() {
        return overruled;
    }

    /// Returns the nodes that run one database together with a node, the leader first.
    public List<String> site(String node) {
        return Optional.ofNullable(replicas.get(node)).flatMap(Replica::site).map(sites::get).orElse(List.of(node));
    }

    public boolean isWorker(String node) {
        return !site(node).getFirst().equals(node);
    }

    /// Returns the score of an unpromoted witness, worker or asynchronous replica, if it differs from that of other replicas.
    public Optional<String> limit(String node) {
        return isWorker(node) ? score("worker") : switch (mode(node)) {
            case WITNESS -> Optional.of(NEVER);
            case ASYNCHRONOUS -> score("asynchronous");
            case SYNCHRONOUS -> Optional.empty();
        };
    }

    /// Returns the node attributes that differ on a node that does not lead a running site.
    public Map<String, String> workerAttributes() {
        return agent.values(Verb.REPLICATION, "worker-sets").map(text -> List.of(text.split(" ", 2)))
                .collect(Collectors.toMap(List::getFirst, List::getLast, (first, _) -> first));
    }

    /// Counts the replicas with some modes. Nodes beyond `clone-max` hold no replica.
    public long count(Predicate<Mode> which) {
        return nodes().stream().limit(Math.max(0, clone.meta("clone-max").flatMap(Numbers::integer).orElse(Integer.MAX_VALUE)))
                .map(this::mode).filter(which).count();
    }

    /// Whether enough replicas run for the agent to promote one. Asynchronous replicas do not count.
    public boolean hasMajority(Set<String> running) {
        Predicate<Mode> counts = mode -> mode != Mode.ASYNCHRONOUS;
        return !agent.is(AgentTrait.NEEDS_MAJORITY) || running.stream().map(this::mode).filter(counts).count() > count(counts) / 2;
    }

    /// Whether a primary can confirm a commit before a connected replica has received it.
    public boolean mayLag(String primary, String replica) {
        return mode(replica) == Mode.ASYNCHRONOUS || specifiedMode(primary).equals(Optional.of(Mode.ASYNCHRONOUS))
                || count(Mode.SYNCHRONOUS::equals) < agent.value(Verb.REPLICATION, "lossless-from").flatMap(Numbers::integer).orElse(0);
    }
}
