package org.quorate.importing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.importing.ansible.VariableFile;

/// Tells which files of a folder are of one cluster: a corosync.conf belongs to the CIB that knows most of its nodes.
public final class Clusters {

    private static final Pattern MEMBER = Pattern.compile("(?m)^[ \\t]*(?:name|ring0_addr)[ \\t]*:[ \\t]*(\\S+)");
    private static final Pattern NODE = Pattern.compile("\\buname\\s*=\\s*[\"']([^\"']*)[\"']");

    private Clusters() {
    }

    /// @return the files of each cluster, in the order in which the first of them is given
    public static List<List<NamedText>> of(List<NamedText> files) {
        List<List<NamedText>> clusters = new ArrayList<>();
        files.stream().filter(Importer::isCib).forEach(cib -> clusters.stream().filter(cluster -> fits(cluster, cib)).findFirst()
                .ifPresentOrElse(cluster -> cluster.add(cib), () -> clusters.add(new ArrayList<>(List.of(cib)))));
        boolean only = clusters.size() == 1;
        for (NamedText file : files) {
            if (!Importer.isCib(file)) {
                Set<String> members = Form.of(file.text()) == Form.SURVEY ? Set.of(file.node()) : names(MEMBER, file);
                Optional<List<NamedText>> home =
                        clusters.stream().filter(cluster -> Importer.isCib(cluster.getFirst()) && fits(cluster, file))
                                .filter(cluster -> only || common(members, cluster) > 0)
                                .max(Comparator.comparingLong(cluster -> common(members, cluster)));
                boolean alone = !Form.of(file.text()).isSupplement();
                home.ifPresentOrElse(cluster -> cluster.add(file),
                        () -> clusters.addAll(alone ? List.of(new ArrayList<>(List.of(file))) : List.of()));
            }
        }
        if (!only && clusters.size() == 1) {
            // without a CIB, the files of the nodes belong to the only corosync.conf
            files.stream().filter(file -> Form.of(file.text()).isSupplement()).forEach(clusters.getFirst()::add);
        }
        return clusters.isEmpty() ? List.of(files) : clusters;
    }

    /// Whether a file adds to the files of a cluster, and is not the second of its kind.
    public static boolean fits(List<NamedText> cluster, NamedText file) {
        Form form = Form.of(file.text());
        return form.isSupplement() || cluster.stream().allMatch(other -> {
            Form known = Form.of(other.text());
            return known.isSupplement() || known.isConfiguration() != form.isConfiguration()
                    || known != form && (known.isLastResort() || form.isLastResort())
                    || known == form && areParts(form, other.text(), file.text());
        });
    }

    /// pcs prints a cluster with several commands, and Ansible has an inventory beside the playbook
    private static boolean areParts(Form form, String one, String other) {
        return switch (form) {
            case SECTIONS -> Sections.differ(one, other);
            case PCS_COMMANDS -> !one.contains(" cluster setup ") || !other.contains(" cluster setup ");
            case PCS_JSON -> true;
            case PCS -> !one.contains("Cluster Name:") && !other.contains("Cluster Name:");
            case HA_CLUSTER -> VariableFile.isLabelled(one) || VariableFile.isLabelled(other) || !one.contains("ha_cluster_cluster_name")
                    || !other.contains("ha_cluster_cluster_name");
            default -> false;
        };
    }

    /// The first of several listings, with those that add to it.
    public static List<NamedText> oneListing(List<NamedText> listings) {
        Comparator<Form> richest = Comparator.comparing(Form::isLastResort).thenComparing(form -> form == Form.PCS_STATUS);
        List<NamedText> parts = new ArrayList<>();
        List<NamedText> inventories = new ArrayList<>();
        for (NamedText listing : listings.stream().sorted(Comparator.comparing(file -> Form.of(file.text()), richest)).toList()) {
            Form form = Form.of(listing.text());
            if (form == Form.INVENTORY) {
                inventories.add(listing);
            } else if (parts.isEmpty() || Form.of(parts.getFirst().text()) == form && fits(parts, listing)) {
                parts.add(listing);
            }
        }
        if (!parts.isEmpty() && Form.of(parts.getFirst().text()) == Form.HA_CLUSTER) {
            parts.addAll(inventories);
        }
        return parts;
    }

    /// The names by which CIBs and corosync.conf know nodes.
    public static Set<String> nodes(List<NamedText> files) {
        return files.stream().flatMap(file -> Stream.of(NODE, MEMBER).flatMap(pattern -> names(pattern, file).stream()))
                .collect(Collectors.toSet());
    }

    private static long common(Set<String> members, List<NamedText> cluster) {
        return names(NODE, cluster.getFirst()).stream().filter(members::contains).count();
    }

    private static Set<String> names(Pattern pattern, NamedText file) {
        return pattern.matcher(file.text()).results().map(name -> name.group(1)).collect(Collectors.toSet());
    }
}
