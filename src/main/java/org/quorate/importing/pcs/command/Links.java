package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Implements `cluster link add`, `update` and `remove`, and the `link` sections of `cluster setup`.
final class Links {

    private static final int MAX_LINKS = 8;

    private Links() {
    }

    /// Sections without `linknumber` get the lowest numbers that the others leave free.
    static void configure(CorosyncSettings corosync, List<Map<String, String>> links) {
        List<String> used = new ArrayList<>(links.stream().flatMap(link -> Stream.ofNullable(link.get("linknumber"))).toList());
        for (Map<String, String> link : links) {
            String number = link.containsKey("linknumber") ? Arguments.extract(link, "linknumber") : freeNumber(used);
            used.add(number);
            setOptions(corosync, existing(corosync, number), link);
        }
    }

    static void add(ClusterState state, Arguments words) {
        CorosyncSettings corosync = settings(state);
        Map<String, String> addresses = words.pairs();
        Map<String, String> options = words.take("options") ? words.options("link") : new HashMap<>();
        String number = options.containsKey("linknumber") ? Arguments.extract(options, "linknumber") : freeNumber(corosync.linkNumbers());
        Refusal.unless(number.matches("[0-7]") && !corosync.linkNumbers().contains(number), "the link number %s is not available", number);
        Refusal.unless(addresses.size() == corosync.nodes().size(), "a new link needs an address for each node");
        addresses.forEach((name, address) -> node(corosync, name).add("address").set("link", number).set("value", address));
        setOptions(corosync, number, options);
    }

    static void update(ClusterState state, Arguments words) {
        CorosyncSettings corosync = settings(state);
        String number = existing(corosync, words.next("a link number"));
        words.pairs().forEach((name, address) -> node(corosync, name).find("link", number).orElseThrow().set("value", address));
        if (words.take("options")) {
            Map<String, String> options = words.options("link");
            Refusal.unless(!options.containsKey("linknumber"), "the number of a link cannot be changed");
            setOptions(corosync, number, options);
        }
    }

    static void remove(ClusterState state, Arguments words) {
        CorosyncSettings corosync = settings(state);
        for (String number : words.names("a link number")) {
            corosync.linkOptions(existing(corosync, number)).remove();
            corosync.nodes().forEach(node -> node.find("link", number).ifPresent(Element::remove));
        }
        Refusal.unless(!corosync.linkNumbers().isEmpty(), "it would remove all links");
    }

    private static void setOptions(CorosyncSettings corosync, String number, Map<String, String> options) {
        options.computeIfPresent("broadcast", (_, value) -> value.equals("1") ? "yes" : "");
        corosync.linkOptions(number).set(options);
    }

    private static CorosyncSettings settings(ClusterState state) {
        Refusal.unless(state.corosync().isSetUp(), "the existing links are unknown, because the text has no 'cluster setup'");
        return state.corosync();
    }

    private static String existing(CorosyncSettings corosync, String number) {
        Refusal.unless(corosync.linkNumbers().contains(number), "the nodes have no address on link %s", number);
        return number;
    }

    private static Element node(CorosyncSettings corosync, String name) {
        return corosync.node(name).orElseThrow(() -> new Refusal("the cluster has no node %s", name));
    }

    private static String freeNumber(List<String> used) {
        return IntStream.range(0, MAX_LINKS).mapToObj(Integer::toString).filter(number -> !used.contains(number)).findFirst()
                .orElseThrow(() -> new Refusal("corosync supports at most 8 links"));
    }
}
