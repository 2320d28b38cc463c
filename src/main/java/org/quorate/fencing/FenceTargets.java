package org.quorate.fencing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescription;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.SecretParameters;
import org.quorate.agents.Verb;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// Reads and edits the targets of a fence device: Pacemaker's host list and host map, and the agent's own lists.
///
/// Names compare without regard to case. Each edit returns the changed device, with all other entries as they were written.
///
/// Source: Pacemaker daemons/fenced/fenced_commands.c (`target_list_type`, `can_fence_host_with_device`)
public final class FenceTargets {

    public static final String HOST_LIST = "pcmk_host_list";
    public static final String HOST_MAP = "pcmk_host_map";
    public static final String HOST_CHECK = "pcmk_host_check";
    /// The parameters that give every target the same port, whatever the host map specifies.
    public static final List<String> FIXED_PORTS = List.of("uuid", "key", "plug", "port");

    private static final String DELAYS = "pcmk_delay_base";
    private static final String STATIC = "static-list";
    private static final String DYNAMIC = "dynamic-list";

    private final Primitive device;
    private final AgentDescription description;
    private final AgentBehaviour agent;
    private final NodeList hostList;
    private final NodeList hostMap;
    /// The agent's own lists that are set.
    private final List<NodeList> ownLists;

    private FenceTargets(Primitive device, AgentDescription description) {
        this.device = device;
        this.description = description;
        agent = description.of(device);
        hostList = read(HOST_LIST, ListSyntax.HOST_LIST);
        hostMap = read(HOST_MAP, ListSyntax.HOST_MAP);
        ownLists = agent.words(Verb.TARGETS).stream().distinct().map(this::readOwn).filter(NodeList::isSet).toList();
    }

    public static FenceTargets of(Primitive device, AgentDescription description) {
        return new FenceTargets(device, description);
    }

    /// For a device with a built-in agent.
    public static FenceTargets of(Primitive device) {
        return of(device, AgentDescriptions.bundled().describe(device.agent()));
    }

    /// The named nodes for which Pacemaker selects the device, and which the agent accepts.
    public Set<String> nodes() {
        Set<String> nodes = namesIn(selectingLists());
        ownLists.stream().filter(list -> is("binding", list)).forEach(list -> nodes.removeIf(node -> !list.has(node)));
        return Collections.unmodifiableSet(nodes);
    }

    public boolean has(String node) {
        return nodes().stream().anyMatch(node::equalsIgnoreCase);
    }

    /// The names in any list, including those that another list makes ineffective.
    public Set<String> named() {
        return Collections.unmodifiableSet(namesIn(lists()));
    }

    /// The names that Pacemaker or the agent compares with the name of the node to fence.
    public Set<String> compared() {
        Set<String> names = namesIn(List.of(hostList, hostMap));
        names.addAll(namesIn(ownLists.stream().filter(list -> is("binding", list) || selectingLists().contains(list)).toList()));
        return Collections.unmodifiableSet(names);
    }

    /// The parameters that name a node.
    public List<String> parametersNaming(String node) {
        return lists().stream().filter(list -> list.has(node)).map(NodeList::parameter).toList();
    }

    /// The outlets or VM names of the nodes that have any. A plugin that maps nodes itself ignores the ports of the host map.
    public Map<String, List<String>> ports() {
        NodeList list = portList();
        Map<String, List<String>> ports = new LinkedHashMap<>();
        for (NodeList.Entry entry : list.entries()) {
            if (!entry.port().isEmpty()) {
                ports.computeIfAbsent(entry.node(), _ -> new ArrayList<>()).addAll(list.ports(entry));
            }
        }
        return Collections.unmodifiableMap(ports);
    }

    /// The nodes whose port in the host map has a separator behind a backslash. Only some Pacemaker versions read that.
    public Set<String> withEscapedPort() {
        Set<String> nodes = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (portParameter().equals(HOST_MAP) && !hasFixedPort()) {
            hostMap.entries().stream().filter(NodeList.Entry::hasEscape).forEach(entry -> nodes.add(entry.node()));
        }
        return Collections.unmodifiableSet(nodes);
    }

    /// The parameter that holds the ports.
    public String portParameter() {
        return portList().parameter();
    }

    /// `pcmk_host_check`, if it is set.
    public Optional<String> hostCheck() {
        return device.parameter(HOST_CHECK).map(check -> check.strip().toLowerCase(Locale.ROOT));
    }

    /// Whether the device is known to fence no node outside [#nodes()].
    public boolean isClosed() {
        return switch (hostCheck().orElse("")) {
            case "" -> hasPacemakerList() || !ownLists.isEmpty();
            case STATIC -> true;
            case DYNAMIC -> !ownLists.isEmpty();
            case "none", "status" -> ownLists.stream().anyMatch(list -> is("binding", list));
            default -> false;
        };
    }

    /// Adds a node that the agent finds by its name, or whose port is already specified.
    ///
    /// @return empty if the node needs a port, the device controls another host, or a first list would exclude other nodes
    public Optional<Primitive> add(String node) {
        if (has(node)) {
            return Optional.of(device);
        }
        if (!isClosed() || !hasRoomFor(node) || needsPort(node)) {
            return Optional.empty();
        }
        return Optional.of(listing(node).device);
    }

    /// Adds a node with its outlets or its VM name, or replaces them. Without ports, this is [#add(String)].
    ///
    /// @return empty if the device controls another host, cannot express the ports, or a first list would exclude other nodes
    public Optional<Primitive> add(String node, List<String> ports) {
        if (ports.isEmpty()) {
            return add(node);
        }
        if ((!isClosed() && hostCheck().isEmpty()) || !hasRoomFor(node) || hasFixedPort()) {
            return Optional.empty();
        }
        FenceTargets edited = mapping(node, ports);
        boolean isReadBack = edited.ports().entrySet().stream().anyMatch(
                entry -> entry.getKey().equalsIgnoreCase(node) && String.join(",", entry.getValue()).equals(String.join(",", ports)));
        return isReadBack ? Optional.of(edited.device) : Optional.empty();
    }

    /// Removes a node, with its ports and its delay.
    ///
    /// @return empty if no target remains. Delete the device then: without a list, it may answer for every node.
    public Optional<Primitive> remove(String node) {
        return remove(List.of(node));
    }

    /// The same for several nodes.
    public Optional<Primitive> remove(Collection<String> nodes) {
        Predicate<String> isRemoved = among(nodes);
        Set<String> targets = nodes().isEmpty() ? named() : nodes();
        if (!targets.isEmpty() && targets.stream().allMatch(isRemoved) && (isClosed() || controlsOneHost())) {
            return Optional.empty();
        }
        return Optional.of(without(nodes));
    }

    /// Removes nodes, even the last ones in Pacemaker's lists.
    public Primitive without(Collection<String> nodes) {
        Predicate<String> isRemoved = among(nodes);
        // A plugin needs its own list, also where Pacemaker's list selects the targets.
        List<NodeList> edited = listsAndDelays().map(list -> list.without(isRemoved))
                .filter(list -> list.isSet() || !agent.words(Verb.TARGETS).contains(list.parameter())).toList();
        return writing(edited).device;
    }

    /// Renames a node. It keeps its ports and its delay.
    public Primitive rename(String old, String name) {
        return writing(listsAndDelays().map(list -> list.renamed(old, name)).toList()).device;
    }

    /// Sets exactly these targets, also on a device without a list. Nodes that stay keep their ports.
    /// The caller must know that the device controls the nodes.
    public Primitive set(Collection<String> nodes) {
        Map<String, List<String>> withoutPorts = new LinkedHashMap<>();
        nodes.forEach(node -> withoutPorts.put(node, List.of()));
        return set(withoutPorts);
    }

    /// The same with ports. A node with an empty list keeps the ports that it has.
    public Primitive set(Map<String, List<String>> ports) {
        FenceTargets edited = this;
        for (Map.Entry<String, List<String>> node : ports.entrySet()) {
            edited = node.getValue().isEmpty() ? edited.listing(node.getKey()) : edited.mapping(node.getKey(), node.getValue());
        }
        Predicate<String> isOther = among(ports.keySet()).negate();
        edited = edited.writing(edited.listsAndDelays().map(list -> list.without(isOther)).toList());
        return edited.isClosed() ? edited.device : edited.writing(HOST_CHECK, "").device;
    }

    /// Keeps all named nodes, and adds these or replaces their ports. The caller must know that the device controls the nodes.
    public Primitive extend(Map<String, List<String>> ports) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        named().forEach(node -> all.put(node, List.of()));
        all.putAll(ports);
        return set(all);
    }

    /// Points a copy of a device at one node. The ports of other nodes and fixed ports are dropped; the caller sets the address.
    public Primitive retarget(String node) {
        FenceTargets edited = this;
        for (String parameter : fixedPorts()) {
            edited = edited.writing(parameter, "");
        }
        return edited.set(List.of(node));
    }

    /// Restores the entries that a removal took from the device, whatever else has changed since.
    Primitive restore(FenceTargets before, FenceTargets after) {
        List<NodeList> edited = new ArrayList<>();
        for (NodeList original : before.listsAndDelays().toList()) {
            NodeList left = after.read(original.parameter(), original.syntax());
            NodeList list = read(original.parameter(), original.syntax());
            for (NodeList.Entry entry : original.entries()) {
                if (!list.entries().isEmpty() && !left.has(entry.node()) && !list.has(entry.node())) {
                    list = list.withEntryOf(original, entry);
                }
            }
            edited.add(list);
        }
        return writing(edited).device;
    }

    /// Adds a node to every list that must have it.
    private FenceTargets listing(String node) {
        List<NodeList> edited = new ArrayList<>(writableOwnLists().stream().map(list -> list.with(node)).toList());
        boolean needsPacemakerList = hasPacemakerList() || edited.isEmpty() || hostCheck().filter(STATIC::equals).isPresent();
        if (needsPacemakerList && (hostList.isSet() || !hostMap.has(node))) {
            edited.add(hostList.with(node));
        }
        return writing(edited);
    }

    private FenceTargets mapping(String node, List<String> ports) {
        FenceTargets edited = writing(List.of(portList().with(node, ports)));
        // A first host map overrides the agent's own list.
        for (String other : edited.hasPacemakerList() && !hasPacemakerList() ? nodes() : Set.<String>of()) {
            edited = edited.listing(other);
        }
        return has(node) ? edited : edited.listing(node);
    }

    private boolean hasRoomFor(String node) {
        boolean isTaken = (controlsOneHost() || hasFixedPort()) && !named().stream().allMatch(node::equalsIgnoreCase);
        return !isTaken && !hasUnknownList();
    }

    private boolean needsPort(String node) {
        if (portList().has(node) || ownLists.stream().anyMatch(list -> list.has(node))) {
            return false;
        }
        Set<String> mapped = ports().keySet();
        boolean allHavePorts = !mapped.isEmpty() && named().stream().filter(name -> !name.equalsIgnoreCase(node)).allMatch(among(mapped));
        return allHavePorts || controlsOneHost() || hasFixedPort() || cuts("power outlet") || cuts("power chassis")
                || agent.plugInsteadOf(node).isPresent();
    }

    private boolean controlsOneHost() {
        boolean isBmc = cuts("power controller") && !(agent.is(AgentTrait.CLAIMS_LIST) && hostMap.isSet());
        return isBmc || ownLists.stream().anyMatch(list -> is("single", list));
    }

    private boolean hasFixedPort() {
        return !fixedPorts().isEmpty();
    }

    /// For an agent with its own list, `port` is a network port.
    private List<String> fixedPorts() {
        return FIXED_PORTS.stream().filter(name -> ownLists.isEmpty() && NvSet.names(device.instanceAttributes(), name))
                .filter(name -> device.parameter(name).filter("dynamic"::equals).isEmpty()).toList();
    }

    /// Whether a list is a secret or depends on a rule.
    private boolean hasUnknownList() {
        return Stream.concat(Stream.of(HOST_LIST, HOST_MAP), agent.words(Verb.TARGETS).stream())
                .anyMatch(name -> NvSet.names(device.instanceAttributes(), name) && text(name).isEmpty());
    }

    /// Whether `pcmk_host_list` or `pcmk_host_map` is set.
    public boolean hasPacemakerList() {
        return hostList.isSet() || hostMap.isSet();
    }

    private List<NodeList> selectingLists() {
        String check = hostCheck().orElse(hasPacemakerList() ? STATIC : DYNAMIC);
        if (check.equals(STATIC)) {
            return List.of(hostList, hostMap);
        }
        return check.equals(DYNAMIC) && !ownLists.isEmpty() ? ownLists : lists();
    }

    /// The own lists that are set, or else the one without which the agent refuses every node.
    private List<NodeList> writableOwnLists() {
        return ownLists.isEmpty() ? agent.values(Verb.TARGET_LIST, "binding").limit(1).map(this::readOwn).toList() : ownLists;
    }

    private NodeList portList() {
        return writableOwnLists().stream().filter(list -> list.syntax().hasPorts()).findFirst().orElse(hostMap);
    }

    private List<NodeList> lists() {
        return Stream.concat(Stream.of(hostList, hostMap), ownLists.stream()).toList();
    }

    private Stream<NodeList> listsAndDelays() {
        return Stream.concat(lists().stream(), Stream.of(read(DELAYS, ListSyntax.DELAYS)));
    }

    private boolean cuts(String effect) {
        return agent.value(Verb.CUTS).filter(effect::equals).isPresent();
    }

    private boolean is(String property, NodeList list) {
        return is(property, list.parameter());
    }

    private boolean is(String property, String parameter) {
        return agent.values(Verb.TARGET_LIST, property).anyMatch(parameter::equals);
    }

    private NodeList readOwn(String parameter) {
        if (is("node:vm", parameter)) {
            return read(parameter, ListSyntax.NODE_COLON_VM);
        }
        return read(parameter, is("node=vm", parameter) ? ListSyntax.NODE_EQUALS_VM : ListSyntax.NAMES);
    }

    private NodeList read(String parameter, ListSyntax syntax) {
        return new NodeList(parameter, syntax, text(parameter).orElse(""));
    }

    private Optional<String> text(String parameter) {
        return device.parameter(parameter).filter(text -> !SecretParameters.isKeptOutside(text));
    }

    private FenceTargets writing(List<NodeList> lists) {
        FenceTargets edited = this;
        for (NodeList list : lists) {
            edited = edited.writing(list.parameter(), list.text());
        }
        return edited;
    }

    /// An empty text removes the parameter.
    private FenceTargets writing(String parameter, String text) {
        if (text.equals(text(parameter).orElse(""))) {
            return this;
        }
        Optional<Value> value = text.isEmpty() ? Optional.empty() : Optional.of(Value.of(text));
        return new FenceTargets(device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), parameter, value)), description);
    }

    private static Set<String> namesIn(List<NodeList> lists) {
        Set<String> names = new LinkedHashSet<>();
        lists.forEach(list -> names.addAll(list.nodes()));
        return names;
    }

    private static Predicate<String> among(Collection<String> nodes) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(nodes);
        return names::contains;
    }
}
