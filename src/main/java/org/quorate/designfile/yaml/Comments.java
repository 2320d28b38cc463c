package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What a file has beside its design, so that a file that is written again has it: the comments, by what they stand at, and the text
/// as it was read.
///
/// @param head      the lines before everything else
/// @param byAddress what stands at entries and items
/// @param foot      the lines after everything else
/// @param text      all of the file; empty: there is none yet
public record Comments(List<String> head, Map<Address, At> byAddress, List<String> foot, String text) {

    public static final Comments NONE = new Comments(List.of(), Map.of(), List.of(), "");

    private static final At SILENT = new At(List.of(), Optional.empty(), List.of());

    public Comments {
        head = List.copyOf(head);
        byAddress = Map.copyOf(byAddress);
        foot = List.copyOf(foot);
    }

    public Comments in(String newText) {
        return new Comments(head, byAddress, foot, newText);
    }

    /// What stands at entries and items, in the order of the text.
    public List<String> lines() {
        return byAddress.values().stream().flatMap(at -> Stream.of(at.before().stream(), at.beside().stream(), at.after().stream()))
                .flatMap(lines -> lines).filter(line -> !BlankLines.is(line)).sorted(Comparator.comparingInt(text::indexOf)).toList();
    }

    /// The same with those before and after everything else.
    public List<String> all() {
        return Stream.of(head, lines(), foot).flatMap(List::stream).filter(line -> !BlankLines.is(line)).toList();
    }

    /// @param before lines above
    /// @param beside at the end of the line
    /// @param after  lines below, where nothing else follows in what it stands in
    public record At(List<String> before, Optional<String> beside, List<String> after) {

        public At {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }

        At andAfter(String line) {
            List<String> more = new ArrayList<>(after);
            more.add(line);
            return new At(before, beside, more);
        }

        At andBefore(String line) {
            List<String> more = new ArrayList<>(before);
            more.add(line);
            return new At(more, beside, after);
        }
    }

    /// Without some of those that stand within an item.
    ///
    /// @param texts what is left out once; those that were found are taken out of the list
    Comments without(Address item, List<String> texts) {
        if (texts.isEmpty()) {
            return this;
        }
        Map<Address, At> rest = new HashMap<>(byAddress);
        rest.replaceAll((address, at) -> address.isWithin(item)
                ? new At(at.before().stream().filter(text -> !texts.remove(text)).toList(), at.beside().filter(text -> !texts.remove(text)),
                        at.after())
                : at);
        return new Comments(head, rest, foot, text);
    }

    /// Everything that has comments somewhere within.
    Set<Address> holders() {
        Set<Address> holders = new HashSet<>();
        for (Map.Entry<Address, At> each : byAddress.entrySet()) {
            if (each.getValue().beside().isEmpty() && each.getValue().after().isEmpty()
                    && each.getValue().before().stream().allMatch(BlankLines::is)) {
                continue;
            }
            for (Address at = each.getKey(); !at.equals(Address.ROOT); ) {
                at = at.parent();
                holders.add(at);
            }
        }
        return holders;
    }

    At at(Address address) {
        return byAddress.getOrDefault(address, SILENT);
    }
}
