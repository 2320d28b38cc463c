package org.quorate.export.change;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.designfile.ElementEntries;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Lists the hardware that only the later of two designs describes. It may exist already or only be planned, and the designs cannot tell
/// which. The verdicts rely on it, and no script sets it up.
public final class UncheckedHardware {

    /// The sentence that introduces the list.
    public static final String TITLE = "The script does not set up the following. Check that it is in place:";

    /// Labels, and what other lines say.
    private static final Set<String> UNLISTED = Set.of("id", "name", "letter", "purpose", "networks");
    private static final Set<String> PLACES = Set.of("place", "rack", "site", "host", "zone");

    private final Topology after;
    private final List<String> mirrors = new ArrayList<>();
    /// The names of the objects of which the same is said.
    private final Map<String, List<String>> subjects = new TreeMap<>();

    private UncheckedHardware(Topology after) {
        this.after = after;
    }

    /// Returns one line for each fact, with the mirrors first. Objects share a line if the same is said of them.
    public static List<String> between(Topology before, Topology after) {
        HardwareMatch match = new HardwareMatch(before, after);
        UncheckedHardware found = new UncheckedHardware(after);
        for (PhysicalElement now : after.all(PhysicalElement.class).toList()) {
            Optional<PhysicalElement> old = match.earlier(now);
            if (!match.installed().contains(now) && !old.equals(Optional.of(now))) {
                found.add(old, now, match);
            }
        }
        List<String> lines = new ArrayList<>(found.mirrors);
        found.subjects.forEach((fact, names) -> lines.add(Ranges.sorted(names) + ": " + fact));
        return lines;
    }

    /// Returns all that a design assumes and a cluster's files cannot confirm: its hardware, and SBD unless the CIB reports it.
    ///
    /// @param cluster what the files say, completed from the design
    public static List<String> besideCluster(Topology cluster, Topology design) {
        List<String> lines = new ArrayList<>();
        if (cluster.cluster().sbd().isPresent() && design.cluster().sbd().isPresent() && !SbdValues.isRunning(cluster)) {
            lines.add("SBD: enabled and running on all cluster nodes");
        }
        lines.addAll(between(design.withElements(Elements.EMPTY), design));
        return lines;
    }

    private void add(Optional<PhysicalElement> old, PhysicalElement now, HardwareMatch match) {
        if (old.isEmpty() && now instanceof SharedStorage storage) {
            for (SharedStorage.Lun volume : storage.luns()) {
                volume.mirrors().forEach(
                        copy -> mirrors.add("%s: volume %s is mirrored to %s".formatted(now.name(), volume.name(), name(copy))));
            }
        }
        ElementEntries.named(withoutMirrors(now), after).forEach((key, words) -> {
            if (!UNLISTED.contains(key) && old.filter(each -> !isRefined(each, now, key, match)).isEmpty()) {
                subjects.computeIfAbsent(fact(now, key, words), _ -> new ArrayList<>()).add(now.name());
            }
        });
    }

    /// A mirror has a line of its own, here or among the manual steps.
    private static PhysicalElement withoutMirrors(PhysicalElement element) {
        return element instanceof SharedStorage storage ? storage.withoutMirrors() : element;
    }

    /// Whether the later value only says more. One that contradicts the earlier value is a manual step.
    private static boolean isRefined(PhysicalElement old, PhysicalElement now, String key, HardwareMatch match) {
        Object earlier = Components.get((Record) withoutMirrors(old), key);
        Object later = Components.get((Record) withoutMirrors(now), key);
        return match.agree(earlier, later) && statedValues(later) > statedValues(earlier);
    }

    private static int statedValues(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.map(present -> 1 + statedValues(present)).orElse(0);
            case List<?> items -> items.size() + items.stream().mapToInt(UncheckedHardware::statedValues).sum();
            case Record record -> Arrays.stream(record.getClass().getRecordComponents())
                    .mapToInt(part -> statedValues(Components.get(record, part.getName()))).sum();
            default -> value.equals(true) ? 1 : 0;
        };
    }

    private String fact(PhysicalElement element, String key, String words) {
        if (PLACES.contains(key)) {
            return "in " + words;
        }
        return switch (key) {
            case "ports" -> cables(element);
            case "supplies" -> "power from " + words;
            case "controller" -> "BMC " + words;
            case "luns" -> "volumes " + words;
            case "bonded" -> key;
            default -> key + " " + words;
        };
    }

    /// Leaves out the addresses, so that hosts with the same cables share a line.
    private String cables(PhysicalElement element) {
        Map<String, List<String>> switches = new LinkedHashMap<>();
        for (Port port : Ports.of(element)) {
            List<String> ofNetwork = switches.computeIfAbsent(name(port.network()), _ -> new ArrayList<>());
            port.through().map(this::name).ifPresent(ofNetwork::add);
        }
        Map<List<String>, List<String>> networks = new LinkedHashMap<>();
        switches.forEach((network, ends) -> networks.computeIfAbsent(ends, _ -> new ArrayList<>()).add(network));
        List<String> phrases = new ArrayList<>();
        networks.forEach((ends, names) -> phrases
                .add(ends.isEmpty() ? "ports on " + Names.listed(names) : Names.listed(names) + " cabled to " + Names.listed(ends)));
        return String.join("; ", phrases);
    }

    private String name(ElementId id) {
        return after.find(id).map(Element::name).orElse(id.value());
    }
}
