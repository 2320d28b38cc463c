package org.quorate.analysis.capacity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Numbers;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Names;

/// What nodes offer and what virtual machines ask for.
///
/// By the utilization attributes of the configuration where virtual machines have any; otherwise by the memory of machines,
/// in MiB. What runs inside a guest is charged to the guest, not to its host.
///
/// Source: Pacemaker Explained, "Utilization and Placement Strategy"
public final class Capacity {

    /// the attribute that stands for the memory of machines
    public static final String MEMORY = "memory";

    private final Topology topology;
    private final Nodes nodes;
    private final Resources resources;
    private final Locations locations;
    private final boolean byUtilization;
    private final Supplier<List<Need>> needs = new Lazy<>(this::needs);
    private final Supplier<Map<ElementId, List<VirtualMachine>>> unmanagedByHost = new Lazy<>(this::unmanagedByHost);
    /// by what the hosts have together, which is the same after most losses
    private final Map<Map<String, Integer>, List<Need>> orders = new ConcurrentHashMap<>();

    private Capacity(Topology topology, Nodes nodes, Resources resources, Locations locations) {
        this.topology = topology;
        this.nodes = nodes;
        this.resources = resources;
        this.locations = locations;
        byUtilization = resources.all().anyMatch(resource -> resource instanceof Primitive primitive && !amounts(primitive.utilization()).isEmpty());
    }

    public static Capacity of(Facts facts) {
        return facts.keep(Capacity.class,
                () -> new Capacity(facts.topology(), facts.nodes(), facts.resources(), facts.locations()));
    }

    /// `placement-strategy`, `default` by default: only the others make the cluster heed utilization.
    public String strategy() {
        return topology.cluster().property("placement-strategy").orElse("default");
    }

    public boolean isHeeded() {
        return !strategy().equals("default");
    }

    /// Whether the figures are the configuration's utilization attributes, and not the memory of machines.
    public boolean isByUtilization() {
        return byUtilization;
    }

    /// The utilization attributes of a set by name. What is no integer counts as 0, as the scheduler takes it.
    public static Map<String, Integer> amounts(List<NvSet> sets) {
        Map<String, Integer> amounts = new LinkedHashMap<>();
        for (NvSet set : sets) {
            for (Nv pair : set.pairs()) {
                amounts.putIfAbsent(pair.name(), pair.text().map(Numbers::leading).orElse(0));
            }
        }
        return amounts;
    }

    /// The virtual machines that the cluster starts, in document order.
    public Stream<Primitive> vms() {
        return resources.all().filter(Primitive.class::isInstance).map(Primitive.class::cast).filter(this::isMachine);
    }

    /// What takes room on the cluster nodes: virtual machines, and services with a utilization that are not meant for guest or remote nodes. Those
    /// of clones run on each node and move nowhere.
    private Stream<Primitive> charged() {
        return resources.all().filter(Primitive.class::isInstance).map(Primitive.class::cast).filter(primitive -> isMachine(primitive)
                || byUtilization && !primitive.utilization().isEmpty() && resources.cloneOf(primitive.name()).isEmpty() && !isInside(primitive));
    }

    private boolean isMachine(Primitive primitive) {
        return !topology.isRemoteConnection(primitive) && (primitive.guestNode().isPresent() || primitive.machine().isPresent());
    }

    private boolean isInside(Primitive service) {
        List<Node> preferred = locations.preferred(service);
        return !preferred.isEmpty() && preferred.stream().noneMatch(Node::isClusterNode);
    }

    /// What a virtual machine asks of its host; empty: not known.
    public Map<String, Integer> demand(Primitive vm) {
        return byUtilization ? amounts(vm.utilization()) : memory(vm.machine());
    }

    /// What a node offers; empty: not known. VMs outside the cluster's control take memory from their host. Utilization attributes
    /// already allow for them.
    public Map<String, Integer> offer(Node node) {
        if (byUtilization) {
            return amounts(nodes.utilization(node.name()));
        }
        int taken = unmanagedOn(node).stream().flatMap(vm -> vm.memory().stream()).mapToInt(Integer::intValue).sum();
        return topology.find(node.machine(), Machine.class).flatMap(Machine::memory)
                .map(memory -> Map.of(MEMORY, Math.max(0, memory - taken))).orElse(Map.of());
    }

    private List<VirtualMachine> unmanagedOn(Node node) {
        return node.machine().map(unmanagedByHost.get()::get).orElse(List.of());
    }

    private Map<ElementId, List<VirtualMachine>> unmanagedByHost() {
        Set<ElementId> managed = vms().flatMap(vm -> vm.machine().stream()).collect(Collectors.toSet());
        return topology.all(VirtualMachine.class).filter(vm -> !managed.contains(vm.id()) && vm.host().isPresent())
                .collect(Collectors.groupingBy(vm -> vm.host().orElseThrow()));
    }

    /// Returns the VMs outside the cluster's control that make the [#offer] of a node an upper limit, because their size is unknown.
    public List<VirtualMachine> unsizedOn(Node node) {
        return byUtilization ? List.of() : unmanagedOn(node).stream().filter(vm -> vm.memory().isEmpty()).toList();
    }

    private Map<String, Integer> memory(Optional<ElementId> machine) {
        return topology.find(machine, Machine.class).flatMap(Machine::memory).map(memory -> Map.of(MEMORY, memory)).orElse(Map.of());
    }

    /// Whether enough is known to pack: every cluster node offers something, and at least one virtual machine asks for something.
    public boolean isKnown() {
        List<Node> hosts = nodes.clusterNodes();
        return !hosts.isEmpty() && hosts.stream().noneMatch(node -> offer(node).isEmpty()) && !needs.get().isEmpty();
    }

    /// The virtual machines whose demand is not known. They do not count as empty: with any of them, spare capacity is not known.
    public List<Primitive> unsized() {
        return vms().filter(vm -> demand(vm).isEmpty()).toList();
    }

    /// Returns the [#unsized] resources, and the VMs of unknown size that compete with the cluster's own for a host.
    public List<Element> allUnsized() {
        List<Element> unsized = new ArrayList<>(unsized());
        if (vms().findAny().isPresent()) {
            nodes.clusterNodes().forEach(node -> unsized.addAll(unsizedOn(node)));
        }
        return unsized;
    }

    /// Names the virtual machines whose demand is not known; empty: there is none.
    public Optional<String> unsizedText() {
        return Optional.of(allUnsized()).filter(vms -> !vms.isEmpty())
                .map(vms -> "The size of %s is unknown.".formatted(Names.listed(vms.stream().map(Element::name).toList(), 3)));
    }

    /// The virtual machines and services that find no place on these nodes when each takes the first node with room, those of high
    /// priority and great demand first. This is an estimate for sizing; where the strategy uses utilization, the scheduler decides.
    ///
    /// @param allowed whether a virtual machine may run on a node
    public List<Primitive> homeless(Collection<Node> hosts, BiPredicate<Primitive, Node> allowed) {
        return pack(hosts, allowed).homeless();
    }

    /// Returns the capacity that each node has left in the arrangement of [#homeless].
    public Map<Node, Map<String, Integer>> left(Collection<Node> hosts, BiPredicate<Primitive, Node> allowed) {
        Map<Node, Map<String, Integer>> left = new LinkedHashMap<>();
        pack(hosts, allowed).free().forEach(host -> left.put(host.node, host.left));
        return left;
    }

    private List<Free> empty(Collection<Node> hosts) {
        return hosts.stream().map(host -> new Free(host, new LinkedHashMap<>(offer(host)))).toList();
    }

    private record Packing(List<Free> free, List<Primitive> homeless) {}

    /// A resource with few eligible nodes can lose its room to one that has others. The second attempt places such resources first.
    private Packing pack(Collection<Node> hosts, BiPredicate<Primitive, Node> allowed) {
        List<Free> free = empty(hosts);
        Map<String, Integer> whole = new LinkedHashMap<>();
        free.forEach(host -> host.left.forEach((name, amount) -> whole.merge(name, amount, Integer::sum)));
        List<Need> order = orders.computeIfAbsent(whole, this::inOrder);
        Packing bySize = pack(order, free, allowed);
        if (bySize.homeless().isEmpty()) {
            return bySize;
        }
        Map<Need, Long> choices = new IdentityHashMap<>();
        order.forEach(need -> choices.put(need, hosts.stream().filter(host -> allowed.test(need.vm, host)).count()));
        Comparator<Need> confinedFirst = Comparator.<Need>comparingInt(need -> -need.priority).thenComparing(choices::get);
        Packing byChoice = pack(order.stream().sorted(confinedFirst).toList(), empty(hosts), allowed);
        return byChoice.homeless().size() < bySize.homeless().size() ? byChoice : bySize;
    }

    private Packing pack(List<Need> order, List<Free> free, BiPredicate<Primitive, Node> allowed) {
        Set<ElementId> homeless = new HashSet<>();
        for (Need need : order) {
            if (!place(need, free, allowed)) {
                homeless.add(need.vm.id());
            }
        }
        return new Packing(free, needs.get().stream().map(Need::vm).filter(vm -> homeless.contains(vm.id())).toList());
    }

    /// Returns the [#homeless] ones that have an eligible node, and those that are at least as hard to place as one of them. Which
    /// of these finds no room depends only on the order in which they start.
    public List<Primitive> withoutRoom(Collection<Node> hosts, BiPredicate<Primitive, Node> allowed) {
        Function<Primitive, Claim> claim =
                vm -> new Claim(demand(vm), hosts.stream().filter(host -> allowed.test(vm, host)).collect(Collectors.toSet()));
        List<Claim> unmet = homeless(hosts, allowed).stream().map(claim).filter(each -> !each.nodes().isEmpty()).distinct().toList();
        return needs.get().stream().map(Need::vm).filter(vm -> !unmet.isEmpty() && unmet.stream().anyMatch(claim.apply(vm)::isAtLeast))
                .toList();
    }

    private record Claim(Map<String, Integer> amounts, Set<Node> nodes) {

        boolean isAtLeast(Claim other) {
            return !nodes.isEmpty() && other.nodes.containsAll(nodes)
                    && other.amounts.entrySet().stream().allMatch(each -> amounts.getOrDefault(each.getKey(), 0) >= each.getValue());
        }
    }

    private List<Need> inOrder(Map<String, Integer> whole) {
        Map<Need, Double> shares = new IdentityHashMap<>();
        needs.get().forEach(need -> shares.put(need, need.share(whole)));
        return needs.get().stream().sorted(Comparator.<Need>comparingInt(need -> -need.priority).thenComparingDouble(need -> -shares.get(need))).toList();
    }

    private static boolean place(Need need, List<Free> free, BiPredicate<Primitive, Node> allowed) {
        for (Free host : free) {
            if (host.fits(need) && allowed.test(need.vm, host.node)) {
                host.take(need);
                return true;
            }
        }
        return false;
    }

    private List<Need> needs() {
        return charged().map(vm -> new Need(vm, demand(vm), priority(vm))).filter(need -> !need.amounts.isEmpty()).toList();
    }

    /// What a virtual machine asks for.
    private record Need(Primitive vm, Map<String, Integer> amounts, int priority) {

        /// the greatest part of what all hosts have of one thing
        private double share(Map<String, Integer> whole) {
            return amounts.entrySet().stream().mapToDouble(need -> need.getValue() / Math.max(1.0, whole.getOrDefault(need.getKey(), 0))).max().orElse(0);
        }
    }

    /// What a node has left.
    private record Free(Node node, Map<String, Integer> left) {

        private boolean fits(Need need) {
            for (Map.Entry<String, Integer> amount : need.amounts.entrySet()) {
                if (amount.getValue() > left.getOrDefault(amount.getKey(), 0)) {
                    return false;
                }
            }
            return true;
        }

        private void take(Need need) {
            need.amounts.forEach((name, amount) -> left.merge(name, -amount, Integer::sum));
        }
    }

    /// The `priority` meta attribute, 0 by default.
    public static int priority(Resource resource) {
        return NvSet.text(resource.metaAttributes(), "priority").map(text -> new Score(text).orZero()).orElse(0);
    }
}
