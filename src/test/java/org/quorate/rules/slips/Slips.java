package org.quorate.rules.slips;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.rules.slips.Slip.Kind;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/// Changes one value of a sound design as people slip. Of objects with the same role, such as n1 to n3, only the first one slips.
public final class Slips {

    /// Something that a value can name.
    ///
    /// @param family of the names with the same role, a slip takes one
    private record Named(String kind, String family, String name) {
    }

    private final SoundDesign design;
    private final List<DesignField> fields;
    private final List<Named> hardware = new ArrayList<>();
    private final List<Named> others = new ArrayList<>();
    private final Map<Map<JsonPointer, JsonNode>, Slip> slips = new LinkedHashMap<>();

    private Slips(SoundDesign design) {
        this.design = design;
        fields = DesignFields.of(design.tree());
        fields.forEach(this::addNames);
    }

    public static List<Slip> of(SoundDesign design) {
        Slips all = new Slips(design);
        Map<String, String> firstOfFamily = new HashMap<>();
        for (DesignField field : all.fields) {
            if (firstOfFamily.computeIfAbsent(field.owner().family(), _ -> field.owner().name()).equals(field.owner().name())) {
                all.addSlips(field);
            }
        }
        return List.copyOf(all.slips.values());
    }

    private void addNames(DesignField field) {
        DesignField.Owner owner = field.owner();
        if (field.key().equals(owner.type()) && field.pointer().toString().startsWith("/topology")) {
            hardware.add(new Named(owner.type(), owner.family(), owner.name()));
        } else if (field.key().equals("resources")) {
            others.add(new Named(owner.type().startsWith("fence_") ? "fence device" : "resource", owner.family(), owner.name()));
        }
        if (field.key().equals("nodes") || (field.key().equals("resources") && owner.type().equals("remote"))) {
            others.add(new Named("node", owner.family(), owner.name()));
        } else if (field.key().equals("meta.remote-node") && !field.text().isEmpty()) {
            others.add(new Named("node", owner.family(), field.text()));
        } else if (field.key().endsWith(".address") && !field.text().isEmpty()) {
            others.add(new Named("address", owner.family() + field.key(), field.text()));
        } else if (field.key().equals("storage.luns.device")) {
            others.add(new Named("volume", field.text(), field.text()));
        }
    }

    private void addSlips(DesignField field) {
        if (!field.content().isMissingNode()) {
            add(field, Kind.OMIT, "", MissingNode.getInstance());
        }
        for (String value : field.allowed()) {
            add(field, Kind.SET, value, typed(value));
        }
        if (field.text().matches(".*[,;].*") || field.key().endsWith("_map")) {
            addEntrySlips(field);
        } else {
            for (String name : field.isReference() ? otherHardware(field) : namesLike(field.text(), others)) {
                add(field, Kind.OTHER, name, StringNode.valueOf(name));
            }
        }
        Stream<DesignField> peers = fields.stream().filter(peer -> peer.key().equals(field.key()))
                .filter(peer -> !field.text().isEmpty() && !peer.text().isEmpty() && !peer.text().equals(field.text()));
        for (DesignField peer : oneOfEach(peers, each -> each.owner().family())) {
            Map<JsonPointer, JsonNode> both = Map.of(field.pointer(), peer.content(), peer.pointer(), field.content());
            slips.putIfAbsent(both, new Slip(design, field, Kind.SWAP, peer.text(), both));
        }
    }

    /// Slips in a list such as `n1,n2`, or in a map such as `n1:1;n2:2`.
    private void addEntrySlips(DesignField field) {
        String separator = field.text().contains(":") ? ";" : ",";
        List<String> entries = List.of(field.text().split(separator));
        for (int index = 0; index < entries.size(); index++) {
            String entry = entries.get(index);
            if (index > 0 && DesignField.familyOf(keyOf(entry)).equals(DesignField.familyOf(keyOf(entries.get(index - 1))))) {
                continue;
            }
            List<String> rest = entries.stream().filter(each -> !each.equals(entry)).toList();
            add(field, Kind.OMIT, entry, StringNode.valueOf(String.join(separator, rest)));
            for (String name : namesLike(keyOf(entry), others)) {
                addEntries(field, Kind.OTHER, entries, separator, Map.of(entry, name + portOf(entry)));
            }
            Stream<String> mapped = rest.stream().filter(peer -> !portOf(peer).isEmpty());
            for (String peer : oneOfEach(mapped, each -> DesignField.familyOf(keyOf(each)))) {
                String taken = keyOf(entry) + portOf(peer);
                addEntries(field, Kind.OTHER, entries, separator, Map.of(entry, taken));
                addEntries(field, Kind.SWAP, entries, separator, Map.of(entry, taken, peer, keyOf(peer) + portOf(entry)));
            }
        }
    }

    private void addEntries(DesignField field, Kind kind, List<String> entries, String separator, Map<String, String> replaced) {
        String value = String.join(separator, entries.stream().map(entry -> replaced.getOrDefault(entry, entry)).toList());
        add(field, kind, value, StringNode.valueOf(value));
    }

    private static String keyOf(String entry) {
        return entry.replaceFirst(":.*", "");
    }

    private static String portOf(String entry) {
        return entry.substring(keyOf(entry).length());
    }

    /// A place or a missing reference can name several kinds of hardware. The reader refuses the others.
    private List<String> otherHardware(DesignField field) {
        if (field.text().isEmpty() || field.key().endsWith("place")) {
            return oneOfEach(hardware.stream().filter(each -> !each.name().equals(field.text())), Named::family).stream().map(Named::name)
                    .toList();
        }
        return namesLike(field.text(), hardware);
    }

    private static List<String> namesLike(String name, List<Named> known) {
        List<String> kinds = known.stream().filter(each -> each.name().equals(name)).map(Named::kind).toList();
        Stream<Named> sameKind = known.stream().filter(each -> kinds.contains(each.kind()) && !each.name().equals(name));
        return oneOfEach(sameKind, Named::family).stream().map(Named::name).toList();
    }

    private static <T> List<T> oneOfEach(Stream<T> all, Function<T, String> family) {
        Map<String, T> first = new LinkedHashMap<>();
        all.forEach(each -> first.putIfAbsent(family.apply(each), each));
        return List.copyOf(first.values());
    }

    private void add(DesignField field, Kind kind, String value, JsonNode content) {
        if (content.isMissingNode() || !content.asString("").equals(field.text())) {
            Map<JsonPointer, JsonNode> change = Map.of(field.pointer(), content);
            slips.putIfAbsent(change, new Slip(design, field, kind, value, change));
        }
    }

    private static JsonNode typed(String value) {
        if (value.matches("\\d+")) {
            return IntNode.valueOf(Integer.parseInt(value));
        }
        return value.matches("true|false") ? BooleanNode.valueOf(Boolean.parseBoolean(value)) : StringNode.valueOf(value);
    }
}
