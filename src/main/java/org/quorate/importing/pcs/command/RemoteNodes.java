package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.model.AgentName;

/// Implements the commands that add and remove remote nodes and guest nodes.
final class RemoteNodes {

    private static final AgentName REMOTE_AGENT = AgentName.ocf("pacemaker", "remote");
    private static final List<String> GUEST_OPTIONS = List.of("remote-addr", "remote-port", "remote-connect-timeout");

    private RemoteNodes() {
    }

    static void addRemote(ClusterState state, Arguments words) {
        String first = words.next("a node name");
        Optional<String> second = words.nextIf("(?!(?:op|meta)$)[^=]+");
        // pcs 0.9 takes the address first and the name second.
        boolean addressFirst = second.isPresent() && (state.uses(ClusterState.Release.PCS_0_9) || IpAddress.parse(first).isPresent());
        String name = addressFirst ? second.get() : first;
        String address = addressFirst ? first : second.orElse(state.defaultAddress(name));
        refuseTaken(state, name, address);
        ResourceCreation creation = new ResourceCreation(state, words);
        Refusal.unless(creation.parameters().put("server", address) == null, "the address follows the node name, without 'server'");
        Refusal.unless(creation.create(name, REMOTE_AGENT).parent("resources").isPresent(), "a remote node cannot be in a group or clone");
    }

    static void addGuest(ClusterState state, Arguments words) {
        String name = words.next("a node name");
        Element resource = state.cib().require(words.next("a resource"), "a primitive resource", "primitive");
        Map<String, String> options = words.pairs();
        options.keySet().forEach(option -> Refusal.unless(GUEST_OPTIONS.contains(option), "%s is not an option of a guest node", option));
        Refusal.unless(guestName(resource).isEmpty(), "%s is already a guest node", resource.id());
        Refusal.unless(state.cib().find(name).isEmpty(), "an earlier command has created %s", name);
        refuseTaken(state, name, options.getOrDefault("remote-addr", state.defaultAddress(name)));
        if (!state.uses(ClusterState.Release.PCS_0_9)) {
            options.putIfAbsent("remote-addr", state.defaultAddress(name));
        }
        resource.update("meta_attributes", Map.of("remote-node", name));
        resource.update("meta_attributes", options);
    }

    /// `cluster remote-node add` of pcs 0.9
    static void addLegacyGuest(ClusterState state, Arguments words) {
        state.reveals(ClusterState.Release.PCS_0_9);
        String name = words.next("a node name");
        Element resource = state.cib().require(words.next("a resource"), "a primitive resource", "primitive");
        resource.update("meta_attributes", Map.of("remote-node", name));
        resource.update("meta_attributes", words.lastValues());
    }

    static void removeRemote(ClusterState state, Arguments words) {
        String identifier = words.next("a remote node");
        ResourceRemoval.delete(state, find(state, identifier, RemoteNodes::isRemote), words.isOffline());
    }

    static void removeGuest(ClusterState state, Arguments words) {
        unsetGuest(state, words);
    }

    /// Unlike its successor, `cluster remote-node remove` of pcs 0.9 also removes the node's location constraints.
    static void removeLegacyGuest(ClusterState state, Arguments words) {
        state.reveals(ClusterState.Release.PCS_0_9);
        ConstraintRemoval.onNode(state, unsetGuest(state, words));
    }

    private static String unsetGuest(ClusterState state, Arguments words) {
        Element resource = find(state, words.next("a guest node"), primitive -> !guestName(primitive).isEmpty());
        String name = guestName(resource);
        Stream.concat(Stream.of("remote-node"), GUEST_OPTIONS.stream())
                .forEach(option -> resource.update("meta_attributes", Map.of(option, "")));
        forget(state, name, words.isOffline());
        return name;
    }

    /// Removes a node's attributes, which pcs does only on a running cluster.
    static void forget(ClusterState state, String name, boolean offline) {
        state.cib().section("nodes").find("uname", name).filter(_ -> !offline).ifPresent(Element::remove);
    }

    /// @param identifier the node's name, its address or the id of its resource
    private static Element find(ClusterState state, String identifier, Predicate<Element> kind) {
        List<Element> found = resources(state).filter(kind)
                .filter(resource -> List.of(resource.id(), guestName(resource), address(resource)).contains(identifier)).toList();
        Refusal.unless(!found.isEmpty(), "no earlier command adds the node %s", identifier);
        Refusal.unless(found.size() == 1, "%s matches several nodes", identifier);
        return found.getFirst();
    }

    private static void refuseTaken(ClusterState state, String name, String address) {
        Refusal.unless(!names(state).contains(name) && state.corosync().node(name).isEmpty(), "the cluster already has a node %s", name);
        Refusal.unless(resources(state).noneMatch(resource -> address(resource).equals(address)), "another node has the address of %s",
                name);
    }

    static List<String> names(ClusterState state) {
        return resources(state).flatMap(resource -> nodeName(resource).stream()).toList();
    }

    /// Returns the name of the remote node or guest node that a resource defines.
    static Optional<String> nodeName(Element resource) {
        return isRemote(resource) ? Optional.of(resource.id()) : Optional.of(guestName(resource)).filter(name -> !name.isEmpty());
    }

    private static Stream<Element> resources(ClusterState state) {
        return state.cib().section("resources").descendants("primitive").stream().filter(primitive -> nodeName(primitive).isPresent());
    }

    private static boolean isRemote(Element resource) {
        return resource.has("type", "remote") && resource.has("provider", "pacemaker");
    }

    private static String guestName(Element resource) {
        return resource.is("primitive") ? resource.value("meta_attributes", "remote-node") : "";
    }

    private static String address(Element resource) {
        String stated = isRemote(resource) ? resource.value("instance_attributes", "server")
                : resource.value("meta_attributes", "remote-addr");
        return stated.isEmpty() ? nodeName(resource).orElse("") : stated;
    }
}
