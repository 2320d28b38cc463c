package org.quorate.export.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.WithheldValues;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.designfile.ElementEntries;
import org.quorate.export.ExportOptions;
import org.quorate.export.InitialDefaults;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectChange.Part;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Term;
import org.quorate.model.Topology;

/// What differs in meaning between two designs of one cluster, object by object. Objects of the machine room are matched by id, those of
/// the cluster by kind and name.
public final class Differences {
    private static final Map<ValueKey, String> EMPTY_REMOTE_ENTRY = Map.of(ValueKey.of("type"), "remote");
    private static final Map<String, Pattern> NAME_SEPARATORS = Map.of("members", Pattern.compile(" "),
            FenceTargets.HOST_LIST, Pattern.compile("[,;\\s]"), FenceTargets.HOST_MAP, Pattern.compile("(?<!\\\\)[;\\s]"));

    private final List<ObjectChange> found = new ArrayList<>();

    private Differences() {
    }

    /// What an object is called and has, in one of the designs.
    ///
    /// @param values by which it is compared
    /// @param said   the same as they are told
    /// @param items  those of a value that is a list; empty for any other value
    private record Thing(String noun, String name, Optional<ElementId> element, Map<ValueKey, String> values, Map<ValueKey, String> said,
            Function<ValueKey, List<String>> items) {

        Thing(ObjectKey key, Optional<ElementId> element, Map<ValueKey, String> values) {
            this(key, element, values, values);
        }

        Thing(ObjectKey key, Optional<ElementId> element, Map<ValueKey, String> values, Map<ValueKey, String> said) {
            this(key.noun(), key.name(), element, values, said, value -> nameItems(key.type(), value, said));
        }

        /// The members of a group stay whole, because their order is the order in which they start.
        private static List<String> nameItems(Type type, ValueKey key, Map<ValueKey, String> values) {
            Pattern separator = type == Type.GROUP ? null : NAME_SEPARATORS.get(key.option());
            return separator == null ? List.of()
                    : separator.splitAsStream(values.getOrDefault(key, "")).filter(item -> !item.isEmpty()).toList();
        }

        ObjectChange changed(ObjectKey key, Part part, Kind kind, List<ValueChange> changes) {
            List<ValueChange> masked = changes.stream().map(value -> value.masked(part)).toList();
            return new ObjectChange(part, kind, key, noun, name, element, masked);
        }
    }

    /// In the order of the later design; what is gone comes last in its part. A value shows only what is known to be harmless.
    public static List<ObjectChange> between(Design before, Design after) {
        Differences differences = new Differences();
        differences.add(Part.MACHINE_ROOM, room(before.topology()), room(after.topology()));
        differences.found.addAll(HardwareLinks.between(before.topology(), after.topology(), id -> id));
        differences.add(Part.COROSYNC, corosync(before, after), corosync(after, before));
        Map<ObjectKey, Thing> old = cib(PropertyMatch.inWordsOf(after.topology(), InitialDefaults.sharedWith(after, before).topology()));
        Map<ObjectKey, Thing> now = cib(InitialDefaults.sharedWith(before, after).topology());
        ConfigurationValues.twins(values(old), values(now)).forEach((one, other) -> {
            old.remove(one);
            now.remove(other);
        });
        addLeftoverEntries(old, before.topology(), after.topology());
        differences.add(Part.CIB, old, now);
        return List.copyOf(differences.found);
    }

    /// The empty entry of a remote or guest node counts only if its connection is already gone.
    private static void addLeftoverEntries(Map<ObjectKey, Thing> old, Topology before, Topology after) {
        List<RemoteNodeEntry> entries = before.all(RemoteNodeEntry.class)
                .filter(entry -> after.named(RemoteNodeEntry.class, entry.name()).isEmpty()).toList();
        List<String> leftovers = entries.isEmpty() ? List.of() : RemovedNodes.between(before, after).leftovers();
        for (RemoteNodeEntry entry : entries) {
            if (leftovers.contains(entry.name())) {
                ObjectKey key = new ObjectKey(Type.OTHER, "node", entry.name());
                old.putIfAbsent(key, new Thing(key, Optional.of(entry.id()), EMPTY_REMOTE_ENTRY));
            }
        }
    }

    /// Whether it is about SBD's own settings, which stand neither in the CIB nor in corosync.conf.
    public static boolean isOfSbd(ObjectChange change) {
        return change.key().type() == Type.SBD;
    }

    private static Map<ObjectKey, Map<ValueKey, String>> values(Map<ObjectKey, Thing> things) {
        Map<ObjectKey, Map<ValueKey, String>> values = new LinkedHashMap<>();
        things.forEach((key, thing) -> values.put(key, thing.values()));
        return values;
    }

    private void add(Part part, Map<ObjectKey, Thing> before, Map<ObjectKey, Thing> after) {
        Set<ObjectKey> keys = new LinkedHashSet<>(after.keySet());
        keys.addAll(before.keySet());
        for (ObjectKey key : keys) {
            Thing old = before.get(key);
            Thing now = after.get(key);
            List<ValueChange> values = ValueChange.between(old == null ? Map.of() : old.values(), now == null ? Map.of() : now.values())
                    .stream().map(value -> new ValueChange(value.key(), said(old, value), said(now, value))).toList();
            if (now == null && old != null) {
                found.add(old.changed(key, part, Kind.REMOVED, values));
            } else if (now != null && (old == null || !values.isEmpty())) {
                found.add(old == null ? now.changed(key, part, Kind.ADDED, values) : now.changed(key, part, Kind.CHANGED, values.stream()
                        .map(value -> value.ofList(old.items().apply(value.key()), now.items().apply(value.key()))).toList()));
            }
        }
    }

    private static Optional<String> said(@Nullable Thing thing, ValueChange value) {
        return Optional.ofNullable(thing).map(each -> each.said().get(value.key()));
    }

    private static Map<ObjectKey, Thing> room(Topology topology) {
        Map<ObjectKey, Thing> things = new LinkedHashMap<>();
        topology.all(PhysicalElement.class).forEach(element -> things.put(Type.HARDWARE.key(element.id().value()),
                new Thing(Term.of(element).one(), element.name(), Optional.of(element.id()),
                        ValueKey.byKey(ElementEntries.of(element)),
                        ValueKey.byKey(ElementEntries.named(element, topology)),
                        value -> ElementEntries.namedItems(element, topology).getOrDefault(value.label(), List.of()))));
        return things;
    }

    /// A node without an address leaves none to export, but takes nothing away from what is said of the others.
    private static String conf(Design design) {
        String whole = new CorosyncExporter().export(design, ExportOptions.DEFAULT).text();
        Topology topology = design.topology();
        List<ElementId> unreached = topology.all(ClusterNode.class).filter(node -> node.addresses().stream().allMatch(String::isBlank))
                .map(ClusterNode::id).toList();
        return !whole.isEmpty() || unreached.isEmpty() ? whole : new CorosyncExporter()
                .export(design.withTopology(topology.withElements(topology.elements().without(unreached))), ExportOptions.DEFAULT).text();
    }

    /// Whether a design says what its corosync.conf contains, apart from addresses.
    public static boolean knowsCorosyncValues(Design design) {
        return isDraft(design) || !conf(design).isEmpty();
    }

    /// An imported CIB has no addresses either, but its corosync.conf is unknown.
    private static boolean isDraft(Design design) {
        return !design.topology().cluster().importedCib() && design.topology().all(ClusterNode.class).findAny().isPresent();
    }

    private static Map<ObjectKey, Thing> corosync(Design design, Design other) {
        String conf = conf(design);
        Map<ObjectKey, Thing> things = new LinkedHashMap<>();
        boolean areDrafts = conf.isEmpty() && isDraft(design) && isDraft(other) && conf(other).isEmpty();
        if (!conf.isEmpty() || areDrafts) {
            Map<String, String> values = areDrafts ? CorosyncValues.withoutNodes(design) : CorosyncValues.of(conf);
            things.put(Type.COROSYNC.key(), new Thing(Type.COROSYNC.key(), Optional.empty(), ValueKey.byKey(values)));
        }
        SbdValues.of(design.topology(), other.topology()).map(ValueKey::byKey)
                .ifPresent(values -> things.put(Type.SBD.key(), new Thing(Type.SBD.key(), Optional.empty(), values)));
        return things;
    }

    private static Map<ObjectKey, Thing> cib(Topology topology) {
        CibOutline outline = CibOutline.of(topology, NodeIds.of(topology));
        Map<ObjectKey, Optional<ElementId>> elements = new LinkedHashMap<>();
        outline.configuration().children().forEach(section -> section.children().forEach(part -> {
            elements.putIfAbsent(ConfigurationValues.key(section.name(), part), outline.origin(part));
            part.all().filter(each -> each != part).forEach(each -> within(outline, elements, each));
        }));
        Map<ObjectKey, Map<ValueKey, String>> all = ConfigurationValues.of(outline.configuration());
        Topology masked = WithheldValues.masked(topology);
        Map<ObjectKey, Map<ValueKey, String>> shown =
                masked.equals(topology) ? all : ConfigurationValues.of(CibOutline.of(masked, NodeIds.of(masked)).configuration());
        Map<ObjectKey, Thing> things = new LinkedHashMap<>();
        all.forEach((key, values) -> {
            if (!values.equals(EMPTY_REMOTE_ENTRY) && !(values.isEmpty() && key.name().isEmpty())) {
                things.put(key, new Thing(key, elements.getOrDefault(key, Optional.empty()), values, shown.getOrDefault(key, Map.of())));
            }
        });
        return things;
    }

    private static void within(CibOutline outline, Map<ObjectKey, Optional<ElementId>> elements, XmlElement part) {
        outline.origin(part).ifPresent(id -> elements.putIfAbsent(ConfigurationValues.key("", part), Optional.of(id)));
    }
}
