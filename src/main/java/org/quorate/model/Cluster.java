package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the cluster's configuration says of the cluster as a whole.
///
/// @param name              corosync's `cluster_name`
/// @param properties        sets of cluster properties (`cluster_property_set`)
/// @param importedCib       whether the Pacemaker configuration was read from a cluster. Its CIB then exists already, and says
///                          nothing about Corosync, SBD and hardware.
/// @param validateWith      the schema of the CIB; empty: that of the target
/// @param cibAttributes     other attributes of the imported `<cib>` element (epoch and the like), in its order
/// @param sections          the sections of an imported `<configuration>`, where they are not the usual ones in their order
/// @param unknown           what the imported files did not say, or not all of: the cluster may have more of it than the design
public record Cluster(String name, Corosync corosync, Optional<Sbd> sbd, List<NvSet> properties, List<NvSet> resourceDefaults,
                      List<NvSet> operationDefaults, Optional<String> validateWith, Map<String, String> cibAttributes,
                      List<String> sections, List<ClusterPart> unknown, boolean importedCib) {

    public static final Cluster EMPTY = new Cluster("", Corosync.DEFAULT, Optional.empty(), List.of(), List.of(), List.of(),
            Optional.empty(), Map.of(), List.of());

    public Cluster {
        properties = List.copyOf(properties);
        resourceDefaults = List.copyOf(resourceDefaults);
        operationDefaults = List.copyOf(operationDefaults);
        cibAttributes = Ordered.copyOf(cibAttributes);
        sections = List.copyOf(sections);
        unknown = unknown.stream().distinct().sorted().toList();
    }

    /// A plan, of which nothing is unknown.
    public Cluster(String name, Corosync corosync, Optional<Sbd> sbd, List<NvSet> properties, List<NvSet> resourceDefaults,
                   List<NvSet> operationDefaults, Optional<String> validateWith, Map<String, String> cibAttributes, List<String> sections) {
        this(name, corosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections, List.of(),
                false);
    }

    public Cluster withUnknown(List<ClusterPart> parts) {
        return new Cluster(name, corosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                parts, importedCib);
    }

    public Cluster withImportedCib(boolean isImported) {
        return new Cluster(name, corosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, isImported);
    }

    /// Whether its CIB exists already. Only a running Pacemaker writes `dc-version`.
    public boolean hasCib() {
        return importedCib || property("dc-version").isPresent();
    }

    /// The value of a property, under any of its names.
    public Optional<String> property(String name) {
        return NvSet.text(properties, spelling(name));
    }

    /// The same with a renamed value in the form that all Pacemaker versions read.
    public Optional<String> commonValue(String name) {
        return property(name).map(value -> OptionHistory.commonValue(name, value));
    }

    /// The name under which a property is set, or the given name if it is not set.
    public String spelling(String name) {
        for (String spelling : OptionHistory.spellings(name)) {
            if (NvSet.names(properties, spelling)) {
                return spelling;
            }
        }
        return name;
    }

    public Cluster withName(String newName) {
        return new Cluster(newName, corosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }

    public Cluster withCorosync(Corosync newCorosync) {
        return new Cluster(name, newCorosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }

    public Cluster withSbd(Optional<Sbd> newSbd) {
        return new Cluster(name, corosync, newSbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }

    public Cluster withProperties(List<NvSet> newProperties) {
        return new Cluster(name, corosync, sbd, newProperties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }

    public Cluster withResourceDefaults(List<NvSet> newResourceDefaults) {
        return new Cluster(name, corosync, sbd, properties, newResourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }

    public Cluster withOperationDefaults(List<NvSet> newOperationDefaults) {
        return new Cluster(name, corosync, sbd, properties, resourceDefaults, newOperationDefaults, validateWith, cibAttributes, sections,
                unknown, importedCib);
    }
}
