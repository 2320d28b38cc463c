package org.quorate.analysis.addresses;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Machine;

/// Holds the addresses to which the cluster nodes resolve one host name.
///
/// @param nodes  by address, the nodes that resolve the name to it
/// @param silent the nodes that list host names, but not this one
public record ResolvedName(String name, Map<String, List<String>> nodes, List<String> silent) {

    public static ResolvedName of(Facts facts, String name) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        List<String> silent = new ArrayList<>();
        for (Node node : Addresses.isNumeric(name) ? List.<Node>of() : facts.nodes().clusterNodes()) {
            Map<String, String> resolves = facts.topology().find(node.machine(), Machine.class).map(Machine::resolves).orElse(Map.of());
            String address = resolves.getOrDefault(name, resolves.get(name.toLowerCase(Locale.ROOT)));
            if (address != null) {
                nodes.computeIfAbsent(Addresses.plain(address), _ -> new ArrayList<>()).add(node.name());
            } else if (!resolves.isEmpty()) {
                silent.add(node.name());
            }
        }
        return new ResolvedName(name, nodes, silent);
    }

    /// Returns the first of its addresses that is a loopback address.
    public Optional<String> loopback() {
        return nodes.keySet().stream().filter(Addresses::isLoopback).findFirst();
    }

    /// Returns the nodes that resolve the name to an address.
    public List<String> resolving(String address) {
        return nodes.getOrDefault(address, List.of());
    }

    public int resolvingNodes() {
        return nodes.values().stream().mapToInt(List::size).sum();
    }
}
