package org.quorate.analysis;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.FamilyParameters;
import org.quorate.analysis.constraints.Colocations;
import org.quorate.analysis.constraints.Guests;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.constraints.Preferences;
import org.quorate.analysis.constraints.Probes;
import org.quorate.analysis.constraints.StartOrder;
import org.quorate.analysis.effective.CibOnlyNodes;
import org.quorate.analysis.effective.HostsByName;
import org.quorate.analysis.effective.IgnoredSettings;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.effective.Origins;
import org.quorate.analysis.effective.Tie;
import org.quorate.analysis.fencing.FenceTimeouts;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.values.CorosyncNumbers;
import org.quorate.analysis.values.PacemakerValues;
import org.quorate.analysis.values.Unread;
import org.quorate.analysis.votes.Totem;
import org.quorate.analysis.votes.Votes;
import org.quorate.analysis.work.Lazy;
import org.quorate.analysis.work.LongWork;
import org.quorate.fencing.ParameterSpelling;
import org.quorate.model.ClusterNode;
import org.quorate.model.Distribution;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;

/// The facts of a topology, each computed when first asked for and then kept. Safe for several threads.
///
/// The accessors return what the configuration states. The facts that build on these have a method `of`, which uses [#keep].
public final class Facts {

    private final Topology topology;
    private final Topology configured;
    private final Topology written;
    private final ClusterSoftware software;
    private final AgentDescriptions agents;
    private final List<ClusterNode> strays;
    private final Optional<Observed> observed;
    private final Lazy<Facts> withoutStatus;
    private final boolean wantsFixes;
    private final Lazy<List<Tie>> ties;
    private final Lazy<Origins> origins;
    private final Lazy<SbdFacts> sbd;
    private final Lazy<List<Unread>> corosyncUnread;
    private final Lazy<List<Unread>> pacemakerUnread;
    private final Lazy<Resources> resources;
    private final Lazy<Nodes> nodes;
    private final Lazy<ToldAttributes> toldAttributes;
    private final Lazy<List<Remote>> remotes;
    private final Lazy<Votes> votes;
    private final Lazy<Preferences> preferences;
    private final Lazy<Locations> locations;
    private final Lazy<FenceTimeouts> fenceTimeouts;
    private final Lazy<FenceWiring> fenceWiring;
    private final Lazy<PortSwitches> portSwitches;
    private final Lazy<Guests> guests;
    private final Lazy<Fencing> fencing;
    private final Lazy<Map<Primitive, AgentBehaviour>> behaviours = new Lazy<>(this::describeAll);
    private final Lazy<Totem> totem;
    private final Lazy<Colocations> colocations;
    private final Lazy<StartOrder> startOrder;
    private final Lazy<Probes> probes;
    private final Lazy<Actions> actions;
    private final Lazy<Optional<Platform>> platform;
    private final Map<Object, Lazy<?>> further = new ConcurrentHashMap<>();

    private Facts(Topology configured, List<ClusterNode> strays, Topology written, Optional<Observed> observed, boolean wantsFixes) {
        this.wantsFixes = wantsFixes;
        this.observed = observed;
        withoutStatus = new Lazy<>(() -> of(written, Optional.empty(), wantsFixes));
        ties = new Lazy<>(() -> Tie.in(written));
        this.configured = configured;
        this.written = written;
        software = new ClusterSoftware(configured);
        Topology topology = new IgnoredSettings(software).removedFrom(configured);
        this.topology = topology;
        agents = AgentDescriptions.of(topology);
        this.strays = List.copyOf(strays);
        origins = new Lazy<>(() -> Origins.of(topology));
        sbd = new Lazy<>(() -> new SbdFacts(topology, version(), agents, origins()));
        corosyncUnread = new Lazy<>(() -> CorosyncNumbers.unread(topology, software));
        pacemakerUnread = new Lazy<>(() -> PacemakerValues.unread(topology, version()));
        resources = new Lazy<>(() -> Resources.of(topology, agents));
        nodes = new Lazy<>(() -> Nodes.of(topology));
        toldAttributes = new Lazy<>(() -> ToldAttributes.of(topology, agents, nodes()));
        remotes = new Lazy<>(() -> Remote.of(topology, nodes()));
        votes = new Lazy<>(() -> Votes.of(topology, sbd().breaksTies()));
        preferences = new Lazy<>(() -> new Preferences(topology, nodes(), resources(), toldAttributes));
        fencing = new Lazy<>(() -> Fencing.of(topology, software, agents, nodes(), sbd(), origins(), resources()));
        locations = new Lazy<>(() -> new Locations(nodes(), resources(), preferences()));
        guests = new Lazy<>(() -> new Guests(remotes(), resources(), locations()));
        fenceTimeouts = new Lazy<>(() -> new FenceTimeouts(topology, version(), sbd()));
        fenceWiring = new Lazy<>(() -> new FenceWiring(topology, nodes()));
        portSwitches = new Lazy<>(() -> new PortSwitches(topology));
        totem = new Lazy<>(() -> Totem.of(topology, software));
        colocations = new Lazy<>(() -> Colocations.of(topology, resources()));
        startOrder = new Lazy<>(() -> StartOrder.of(topology, resources(), locations()));
        probes = new Lazy<>(() -> Probes.of(topology, resources(), nodes(), locations()));
        actions = new Lazy<>(() -> new Actions(topology.cluster().operationDefaults()));
        platform = new Lazy<>(() -> Platform.of(topology, agents));
    }

    public static Facts of(Topology topology) {
        return of(topology, Optional.empty());
    }

    /// The same of a cluster that may have been seen running.
    public static Facts of(Topology topology, Optional<Observed> observed) {
        return of(topology, observed, true);
    }

    /// The same for a caller that ignores the fixes of findings. Rules then skip the search for fixes that must be tried out.
    public static Facts withoutFixes(Topology topology, Optional<Observed> observed) {
        return of(topology, observed, false);
    }

    private static Facts of(Topology topology, Optional<Observed> observed, boolean wantsFixes) {
        LongWork.checkpoint();
        List<ClusterNode> strays = CibOnlyNodes.in(topology);
        Topology effective = Distribution.withInitialDefaults(new Resolution(CibOnlyNodes.without(strays, topology)).topology());
        Topology completed = PortSwitches.inferredIn(HostsByName.in(ParameterSpelling.normalised(effective)));
        return new Facts(completed, strays, topology, observed, wantsFixes);
    }

    /// See [#withoutFixes].
    public boolean wantsFixes() {
        return wantsFixes;
    }

    /// The same design after a fresh start.
    public Facts withoutStatus() {
        return observed.isEmpty() ? this : withoutStatus.get();
    }

    public Optional<Observed> observed() {
        return observed;
    }

    /// What the facts are of: the configuration as Pacemaker acts on it, with templates and references resolved. Its elements
    /// have the ids of the design's; an edit is made to those, not to these.
    public Topology topology() {
        return topology;
    }

    /// The same with the settings that its Pacemaker version ignores.
    public Topology withIgnoredSettings() {
        return configured;
    }

    /// The configuration as the design stores it, with all its sets, templates and references.
    public Topology asWritten() {
        return written;
    }

    /// The Pacemaker version, however the input specifies it.
    public PacemakerVersion version() {
        return software.pacemaker();
    }

    /// The versions of Pacemaker, Corosync and pcs.
    public ClusterSoftware software() {
        return software;
    }

    /// The descriptions of agents, built-in and from the user's profile.
    public AgentDescriptions agents() {
        return agents;
    }

    /// The behaviour of a resource or fence device, by its agent's description.
    public AgentBehaviour agent(Primitive primitive) {
        AgentBehaviour known = behaviours.get().get(primitive);
        return known == null ? describe(primitive) : known;
    }

    private Map<Primitive, AgentBehaviour> describeAll() {
        Map<Primitive, AgentBehaviour> all = new IdentityHashMap<>();
        topology.all(Primitive.class).forEach(primitive -> all.put(primitive, describe(primitive)));
        return all;
    }

    /// A parameter that only some distributions have counts only if the nodes are known to run one of them.
    private AgentBehaviour describe(Primitive primitive) {
        AgentBehaviour behaviour = agents.of(primitive);
        FamilyParameters limited = FamilyParameters.of(behaviour).orElse(null);
        if (limited == null || software().isOfFamily(limited.family()).orElse(false)) {
            return behaviour;
        }
        List<NvSet> parameters = primitive.instanceAttributes();
        for (String name : limited.names()) {
            parameters = NvSet.with(parameters, name, Optional.empty());
        }
        return agents.of(primitive.withInstanceAttributes(parameters));
    }

    /// See [Topology#isFenceDevice].
    public boolean isFenceDevice(Primitive primitive) {
        return topology.isFenceDevice(primitive);
    }

    /// See [Topology#isRemoteConnection].
    public boolean isRemoteConnection(Primitive primitive) {
        return topology.isRemoteConnection(primitive);
    }

    /// Whether a primitive is a fence device or provides a node.
    public boolean runsOnClusterNodesOnly(Primitive primitive) {
        return !topology.isService(primitive);
    }

    /// The primitives whose agents have a trait, in document order.
    public Stream<Primitive> primitives(AgentTrait trait) {
        return topology.all(Primitive.class).filter(each -> agent(each).is(trait));
    }

    /// The nodes that only the CIB has, and corosync.conf has not. No other fact counts them.
    public List<ClusterNode> strays() {
        return strays;
    }

    /// The options that are written with several values. All other facts go by the one that Pacemaker takes.
    public List<Tie> ties() {
        return ties.get();
    }

    /// Which parts of the cluster's configuration are known at all.
    public Origins origins() {
        return origins.get();
    }

    /// What is known of sbd and the nodes' watchdogs.
    public SbdFacts sbd() {
        return sbd.get();
    }

    /// Nodes that corosync.conf has and the CIB beside it has not.
    public List<ClusterNode> unseen() {
        return CibOnlyNodes.unseen(topology);
    }

    /// Options of corosync whose values it refuses.
    public List<Unread> corosyncUnread() {
        return corosyncUnread.get();
    }

    /// Numbers and times that Pacemaker does not read, or reads otherwise than they are written.
    public List<Unread> pacemakerUnread() {
        return pacemakerUnread.get();
    }

    /// How resources contain each other.
    public Resources resources() {
        return resources.get();
    }

    /// The nodes of the cluster and what the machines are in it.
    public Nodes nodes() {
        return nodes.get();
    }

    /// Node attributes that constraints ask for and no node has by its configuration.
    public ToldAttributes toldAttributes() {
        return toldAttributes.get();
    }

    /// How remote nodes, then guest nodes, are reached.
    public List<Remote> remotes() {
        return remotes.get();
    }

    public Votes votes() {
        return votes.get();
    }

    /// The scores that location constraints give, resource by resource.
    public Preferences preferences() {
        return preferences.get();
    }

    /// Where resources may run, groups and clones as a whole.
    public Locations locations() {
        return locations.get();
    }

    /// Devices, levels and watchdog as they are configured.
    public Fencing fencing() {
        return fencing.get();
    }

    /// The BMCs and PDUs behind fence devices.
    public FenceWiring fenceWiring() {
        return fenceWiring.get();
    }

    /// The switches that ports can be connected to.
    public PortSwitches portSwitches() {
        return portSwitches.get();
    }

    /// What runs inside guest nodes.
    public Guests guests() {
        return guests.get();
    }

    /// After what time fence devices are given up.
    public FenceTimeouts fenceTimeouts() {
        return fenceTimeouts.get();
    }

    /// How long corosync takes to notice.
    public Totem totem() {
        return totem.get();
    }

    /// Which resources are tied to one node, and which are kept apart.
    public Colocations colocations() {
        return colocations.get();
    }

    /// What has to be up before what.
    public StartOrder startOrder() {
        return startOrder.get();
    }

    /// What the first start has to look for.
    public Probes probes() {
        return probes.get();
    }

    /// How long the actions of resources may take.
    public Actions actions() {
        return actions.get();
    }

    /// The cloud that the nodes run in; empty: none, as far as its agents show.
    public Optional<Platform> platform() {
        return platform.get();
    }

    /// The same as [#keep(Class, Object, Supplier)] for a type with one value.
    public <T> T keep(Class<T> type, Supplier<T> computation) {
        return type.cast(kept(type, computation));
    }

    /// What somebody else works out of the facts, computed when first asked for and then kept.
    ///
    /// @param variant tells several values of a type from each other
    public <T> T keep(Class<T> type, Object variant, Supplier<T> computation) {
        return type.cast(kept(List.of(type, variant), computation));
    }

    /// Simulations ask very often, and `get` takes no lock.
    private Object kept(Object key, Supplier<?> computation) {
        Lazy<?> known = further.get(key);
        return (known == null ? further.computeIfAbsent(key, _ -> new Lazy<>(computation)) : known).get();
    }
}
