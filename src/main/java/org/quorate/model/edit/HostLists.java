package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// The parameters in which a fence device names nodes. Their other entries and their separators stay as they are written.
///
/// Source: Pacemaker Explained, "Special Instance Attributes for Fencing Resources"
public enum HostLists {

    /// `node1,node2`
    LIST("pcmk_host_list", "([\\s,;]*)([^\\s,;]+)()"),
    /// `node1:1,2;node2:3`
    MAP("pcmk_host_map", "([\\s;]*)([^\\s;:=]+)((?:\\\\.|[^\\s;])*)"),
    /// `node1:5s;node2:0`, or one time for all
    DELAYS("pcmk_delay_base", "([\\s;]*)([^\\s;:]+)(:[^\\s;]*)");

    private final String parameter;
    /// what stands before a name, the name, what belongs to it
    private final Pattern entry;

    HostLists(String parameter, String entry) {
        this.parameter = parameter;
        this.entry = Pattern.compile(entry);
    }

    static Primitive renamed(Primitive device, String old, String name) {
        return changed(device, node -> Optional.of(node.equals(old) ? name : node));
    }

    public static Primitive without(Primitive device, Set<String> nodes) {
        return changed(device, node -> Optional.of(node).filter(_ -> !nodes.contains(node)));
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

    /// A device with the entries again that a removal has taken out of its lists, whatever else has changed in them since.
    static Primitive withReturned(Primitive before, Primitive after, Primitive now) {
        List<NvSet> sets = now.instanceAttributes();
        for (HostLists kind : values()) {
            String back = kind.changed(NvSet.text(before.instanceAttributes(), kind.parameter).orElse(""),
                    node -> Optional.of(node).filter(_ -> !kind.names(after).contains(node) && !kind.names(now).contains(node)));
            if (!kind.names(now).isEmpty() && kind.entry.matcher(back).find()) {
                String text = NvSet.text(sets, kind.parameter).orElseThrow() + (kind == LIST ? "," : ";") + back;
                sets = NvSet.with(sets, kind.parameter, Optional.of(Value.of(text)));
            }
        }
        return sets == now.instanceAttributes() ? now : now.withInstanceAttributes(sets);
    }

    /// Whether it names the nodes that it fences, and all of them are among these.
    static boolean namesOnly(Primitive device, Set<String> nodes) {
        List<String> targets = new ArrayList<>(LIST.names(device));
        targets.addAll(MAP.names(device));
        return !targets.isEmpty() && nodes.containsAll(targets);
    }

    private List<String> names(Primitive device) {
        return entry.matcher(NvSet.text(device.instanceAttributes(), parameter).orElse("")).results().map(found -> found.group(2)).toList();
    }

    private static Primitive changed(Primitive device, Function<String, Optional<String>> change) {
        List<NvSet> sets = device.instanceAttributes();
        for (HostLists kind : values()) {
            String text = NvSet.text(sets, kind.parameter).orElse("");
            String now = kind.changed(text, change);
            sets = now.equals(text) ? sets
                    : NvSet.with(sets, kind.parameter, Optional.of(now).filter(each -> !each.isEmpty()).map(Value::of));
        }
        return sets == device.instanceAttributes() ? device : device.withInstanceAttributes(sets);
    }

    private String changed(String text, Function<String, Optional<String>> change) {
        String now = entry.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                change.apply(found.group(2)).map(name -> found.group(1) + name + found.group(3)).orElse("")));
        return now.equals(text) ? text : now.replaceFirst("^[\\s,;]+", "");
    }
}
