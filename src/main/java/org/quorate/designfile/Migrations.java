package org.quorate.designfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Problems;

/// Brings files of older versions to the present one: a chain of changes of the tree, one for each version. They keep
/// places, so that problems are reported where they stand in the old file.
final class Migrations {

    /// the change at index n leads from version n to n + 1; versions 2 to 8 add keys or values, and change none
    private static final List<UnaryOperator<Mapping>> STEPS = List.of(Migrations::from0, UnaryOperator.identity(), UnaryOperator.identity(),
            UnaryOperator.identity(), UnaryOperator.identity(), UnaryOperator.identity(), UnaryOperator.identity(),
            UnaryOperator.identity(), Migrations::from8);

    private static final String CIB_ORIGIN = "importedCib";
    private static final String COROSYNC_ORIGIN = "imported";

    private Migrations() {
    }

    /// @param from the version that the file has
    record Migrated(Mapping root, int from) {
    }

    /// @return empty when the version is missing, unreadable or newer than the present one; the problems say which
    static Optional<Migrated> toCurrent(Node root, Problems problems) {
        Optional<Node> version = root instanceof Mapping mapping ? mapping.value("quorate") : Optional.empty();
        if (version.isEmpty()) {
            problems.error(root.place(), "This file is not a Quorate design. A design begins with the line 'quorate: %d'.".formatted(FormatVersion.CURRENT));
            return Optional.empty();
        }
        Optional<Integer> number = version.get() instanceof Scalar scalar ? number(scalar.text()) : Optional.empty();
        if (number.isEmpty()) {
            problems.error(version.get().place(), "The key quorate specifies the file format version. Expected a number up to %d.".formatted(FormatVersion.CURRENT));
        } else if (number.get() > FormatVersion.CURRENT) {
            problems.error(version.get().place(), "The file was created by a newer Quorate (format version %d; this release reads up to %d). Upgrade Quorate."
                    .formatted(number.get(), FormatVersion.CURRENT));
        } else {
            return Optional.of(migrated((Mapping) root, number.get()));
        }
        return Optional.empty();
    }

    private static Optional<Integer> number(String text) {
        return text.matches("[0-9]{1,6}") ? Optional.of(Integer.valueOf(text)) : Optional.empty();
    }

    private static Migrated migrated(Mapping root, int from) {
        Mapping tree = root;
        for (UnaryOperator<Mapping> step : STEPS.subList(from, STEPS.size())) {
            tree = step.apply(tree);
        }
        return new Migrated(from == FormatVersion.CURRENT ? tree : changed(tree, "quorate", _ -> Scalar.bare(FormatVersion.CURRENT)), from);
    }

    /// Version 0, the form of the first drafts, called virtual machines `vms` and wrote positions as `{x: 10, y: 20}`.
    private static Mapping from0(Mapping root) {
        Mapping named = changed(root, "topology", topology -> renamed(topology, "vms", "virtualMachines"));
        return changed(named, "diagram", diagram -> eachValue(diagram, Migrations::positionAsList));
    }

    /// Up to version 8, a schema meant that the CIB was imported, and a layout meant the same for corosync.conf.
    private static Mapping from8(Mapping root) {
        Mapping ofCib = changed(root, "cluster", cluster -> withFlag(cluster, CIB_ORIGIN, "validateWith"));
        return inCorosync(ofCib, corosync -> withFlag(corosync, COROSYNC_ORIGIN, "layout"));
    }

    /// Adds a flag before the key that implies it.
    private static Node withFlag(Node node, String flag, String implying) {
        if (!(node instanceof Mapping mapping) || mapping.entry(flag).isPresent()) {
            return node;
        }
        Entry sign = mapping.entry(implying).orElse(null);
        if (sign == null || (sign.value() instanceof Scalar value && (value.isNothing() || value.text().isEmpty()))) {
            return node;
        }
        List<Entry> entries = new ArrayList<>(mapping.entries());
        entries.add(entries.indexOf(sign),
                new Entry(new Scalar(sign.key().place(), flag, true), new Scalar(sign.value().place(), "true", true)));
        return mapping.withEntries(entries);
    }

    /// Removes from a tree what a text of an earlier version only implies.
    static Mapping asIn(int version, Mapping root) {
        if (version >= FormatVersion.OF_STATED_ORIGIN) {
            return root;
        }
        Mapping ofCib = changed(root, "cluster", cluster -> without(cluster, CIB_ORIGIN));
        return inCorosync(ofCib, corosync -> without(corosync, COROSYNC_ORIGIN));
    }

    private static Mapping inCorosync(Mapping root, UnaryOperator<Node> change) {
        return changed(root, "cluster", cluster -> cluster instanceof Mapping mapping ? changed(mapping, "corosync", change) : cluster);
    }

    private static Node without(Node node, String key) {
        return node instanceof Mapping mapping
                ? mapping.withEntries(mapping.entries().stream().filter(entry -> !entry.name().equals(key)).toList()) : node;
    }

    private static Node positionAsList(Node spot) {
        if (!(spot instanceof Mapping mapping) || mapping.value("x").isEmpty() || mapping.value("y").isEmpty()) {
            return spot;
        }
        Node x = mapping.value("x").get();
        Node y = mapping.value("y").get();
        Scalar at = new Scalar(mapping.entry("x").orElseThrow().key().place(), "at", true);
        List<Entry> entries = new ArrayList<>();
        entries.add(new Entry(at, new Sequence(x.place(), List.of(x, y), Style.FLOW)));
        mapping.entries().stream().filter(entry -> !entry.name().equals("x") && !entry.name().equals("y")).forEach(entries::add);
        return mapping.withEntries(entries);
    }

    private static Mapping changed(Mapping mapping, String key, UnaryOperator<Node> change) {
        return mapping.withEntries(mapping.entries().stream()
                .map(entry -> entry.name().equals(key) ? new Entry(entry.key(), change.apply(entry.value())) : entry).toList());
    }

    private static Node renamed(Node node, String key, String name) {
        return node instanceof Mapping mapping ? mapping.withEntries(mapping.entries().stream()
                .map(entry -> entry.name().equals(key) ? new Entry(new Scalar(entry.key().place(), name, true), entry.value()) : entry).toList()) : node;
    }

    private static Node eachValue(Node node, UnaryOperator<Node> change) {
        return node instanceof Mapping mapping ? mapping.withEntries(mapping.entries().stream()
                .map(entry -> new Entry(entry.key(), change.apply(entry.value()))).toList()) : node;
    }
}
