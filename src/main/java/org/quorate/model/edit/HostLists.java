package org.quorate.model.edit;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Primitive;

/// Edits the targets of a fence device.
public final class HostLists {

    private HostLists() {
    }

    public static Primitive without(Primitive device, Set<String> nodes) {
        return FenceTargetEditor.INSTANCE.without(device, nodes);
    }

    /// A host map with a node's entry replaced or appended.
    ///
    /// @param ports empty: the entry is removed
    public static String mapWith(String map, String node, String ports) {
        String entry = ports.isEmpty() ? "" : node + ":" + ports;
        Stream<String> entries = Stream.of(map.split("(?<!\\\\)[; \\t]+"))
                .map(each -> each.split("[:=]", 2)[0].equalsIgnoreCase(node) ? entry : each);
        return Stream.concat(entries, Stream.of(entry)).filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining(";"));
    }
}
