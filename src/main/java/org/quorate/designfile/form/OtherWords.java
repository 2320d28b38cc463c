package org.quorate.designfile.form;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Similar;

/// Which key is meant by one that other tools have, or by a misspelt one.
final class OtherWords {

    /// by our key; where several fit, the first that the record has and that is free counts
    private static final Map<String, List<String>> BY_WORD = byWord(Map.ofEntries(
            Map.entry("place", "rack site location datacenter datacentre dc room"),
            Map.entry("site", "place location datacenter datacentre dc"),
            Map.entry("rack", "place location"),
            Map.entry("controller", "ipmi bmc ilo idrac drac imm xcc oob"),
            Map.entry("cores", "cpu cpus vcpu vcpus processors"),
            Map.entry("memory", "ram mem"),
            Map.entry("supplies", "psu psus power pdu pdus"),
            Map.entry("source", "pdu feed"),
            Map.entry("ports", "nic nics interface interfaces network networks"),
            Map.entry("addresses", "address ip ips addr ring0_addr"),
            Map.entry("address", "ip addr host"),
            Map.entry("nodeId", "id nodeid node_id"),
            Map.entry("machine", "host vm server"),
            Map.entry("subnet", "cidr net"),
            Map.entry("agent", "type class ra"),
            Map.entry("parameters", "params options instance_attributes attributes"),
            Map.entry("meta", "meta_attributes metadata"),
            Map.entry("operations", "op ops"),
            Map.entry("name", "op"),
            Map.entry("discovery", "resource-discovery"),
            Map.entry("fencing", "stonith"),
            Map.entry("secret", "password passwd"),
            Map.entry("from", "template"),
            Map.entry("of", "resource child primitive rsc"),
            Map.entry("members", "resources primitives children"),
            Map.entry("resource", "rsc"),
            Map.entry("with", "with-rsc"),
            Map.entry("score", "weight"),
            Map.entry("devices", "device"),
            Map.entry("virtualMachines", "vms vm guests"),
            Map.entry("pdus", "pdu"),
            Map.entry("hosts", "servers machines"),
            Map.entry("properties", "property options")));

    private OtherWords() {
    }

    private static Map<String, List<String>> byWord(Map<String, String> words) {
        return words.entrySet().stream().sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> Stream.of(entry.getValue().split(" ")).map(word -> Map.entry(word, entry.getKey())))
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /// @param free the keys that may still stand there
    /// @return ` Did you mean place?`, or nothing
    static String hint(String word, Collection<String> free) {
        Optional<String> known = BY_WORD.getOrDefault(word.toLowerCase(Locale.ROOT), List.of()).stream().filter(free::contains).findFirst();
        return known.map(key -> " Did you mean " + key + "?").orElseGet(() -> Similar.hint(word, free));
    }
}
