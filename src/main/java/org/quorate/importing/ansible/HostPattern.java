package org.quorate.importing.ansible;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/// Evaluates the `hosts` of a play: names, wildcards, `&` for an intersection and `!` for an exclusion.
record HostPattern(List<String> terms, int line) {

    static HostPattern of(List<String> texts, int line) {
        return new HostPattern(texts.stream().flatMap(text -> Stream.of(text.split(text.contains(",") ? "," : "[:\\s]")))
                .map(String::strip).filter(term -> !term.isEmpty()).toList(), line);
    }

    /// The terms that add hosts.
    List<String> included() {
        List<String> included = terms.stream().filter(term -> !term.startsWith("&") && !term.startsWith("!")).toList();
        return included.isEmpty() ? List.of("all") : included;
    }

    List<String> unmatchedIn(Inventory inventory) {
        return included().stream().filter(term -> matches(term, inventory).isEmpty()).toList();
    }

    Set<String> hostsIn(Inventory inventory) {
        Set<String> hosts = new LinkedHashSet<>();
        included().forEach(term -> hosts.addAll(matches(term, inventory)));
        for (String term : terms) {
            if (term.startsWith("&")) {
                hosts.retainAll(matches(term.substring(1), inventory));
            } else if (term.startsWith("!")) {
                matches(term.substring(1), inventory).forEach(hosts::remove);
            }
        }
        return hosts;
    }

    private List<String> matches(String term, Inventory inventory) {
        if (term.startsWith("~") || term.contains("[")) {
            throw new UnreadableException(line, "Regular expressions and subscripts in hosts are not supported. Name the groups or hosts.");
        }
        List<String> hosts = inventory.named(name -> FilenameUtils.wildcardMatch(name, term));
        hosts.forEach(inventory::refuseRange);
        return hosts;
    }
}
