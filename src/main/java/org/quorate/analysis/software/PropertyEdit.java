package org.quorate.analysis.software;

import java.util.Optional;
import org.quorate.model.Cluster;
import org.quorate.model.Deprecation;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory.Kind;
import org.quorate.model.edit.Changes;

/// Writes cluster properties in the form that the design's Pacemaker version expects.
public final class PropertyEdit {

    private PropertyEdit() {
    }

    /// Sets a property under its current name. A deprecated property is removed instead if the value applies without it.
    public static Design set(Design design, String name, String value) {
        PacemakerVersion version = ClusterSoftware.of(design.topology()).pacemaker();
        Optional<Nv> current = Deprecation.current(version, Kind.PROPERTY, Nv.of(name, value));
        // renamed first, so that the property keeps its place
        Design renamed = Changes.cluster(design,
                cluster -> cluster
                        .withProperties(Deprecation.replaced(version, Kind.PROPERTY, cluster.properties(), cluster.spelling(name))));
        return Changes.property(renamed, current.map(Nv::name).orElse(name), current.flatMap(Nv::text));
    }

    /// Returns the name under which a property is set, or else the one that [#set] would write.
    public static String name(Cluster cluster, PacemakerVersion version, String property) {
        String spelling = cluster.spelling(property);
        return NvSet.names(cluster.properties(), spelling) ? spelling : Deprecation.currentName(version, property);
    }
}
