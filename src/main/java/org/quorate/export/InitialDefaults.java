package org.quorate.export;

import java.util.List;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;

/// The resource defaults that a design's distribution writes into a new CIB, and that predictions therefore assume.
///
/// An export that replaces the whole configuration must write them, or it would delete them. A fragment and a change leave them alone.
/// Ask with the design as it was read: a design that is adapted to a target looks like an imported one.
public final class InitialDefaults {

    /// The id of the set that holds them in a new CIB. It comes first, so it overrides a later set with the same score.
    ///
    /// Source: Pacemaker 2.1.5 lib/cib/cib_utils.c (`createEmptyCib`)
    public static final String SET_ID = "build-resource-defaults";

    private InitialDefaults() {
    }

    /// Returns none for a partial export or an imported design, and none that the design sets itself.
    public static List<Nv> of(Design design, ExportOptions options) {
        List<NvSet> own = design.topology().cluster().resourceDefaults();
        Cluster deployed = addedTo(design, options).topology().cluster();
        return deployed.resourceDefaults().stream().flatMap(set -> set.pairs().stream()).filter(pair -> !NvSet.names(own, pair.name()))
                .toList();
    }

    /// Returns the design with these defaults among its own.
    public static Design addedTo(Design design, ExportOptions options) {
        return options.isPartial() ? design : design.withTopology(Distribution.withInitialDefaults(design.topology()));
    }

    /// Prepares one side of a comparison or change. It gets the defaults only if the other side has or assumes a value for them,
    /// so they are neither drift, nor removed, nor added.
    public static Design sharedWith(Design other, Design design) {
        List<Nv> assumed = of(design, ExportOptions.DEFAULT);
        if (assumed.isEmpty()) {
            return design;
        }
        List<NvSet> ofOther = addedTo(other, ExportOptions.DEFAULT).topology().cluster().resourceDefaults();
        return assumed.stream().allMatch(pair -> NvSet.names(ofOther, pair.name())) ? addedTo(design, ExportOptions.DEFAULT) : design;
    }

    /// Returns a later design as a change leaves it. If the cluster's CIB has lost the defaults, predictions must not assume them.
    public static Design afterChangeOf(Design cluster, Design design) {
        boolean areLost = !of(design, ExportOptions.DEFAULT).isEmpty() && sharedWith(cluster, design).equals(design);
        if (!areLost) {
            return design;
        }
        // Defaults are assumed only for a plan.
        Cluster found = design.topology().cluster().withImportedCib(cluster.topology().cluster().importedCib());
        return design.withTopology(design.topology().withCluster(found));
    }

    /// Whether a new CIB of the design's distribution has the set [#SET_ID], and the defaults of the export must take its place.
    public static boolean areReplaced(Design design, ExportOptions options) {
        Design withoutSettings = design.withTopology(design.topology().withCluster(Cluster.EMPTY));
        boolean isInNewCib = !of(withoutSettings, ExportOptions.DEFAULT).isEmpty();
        boolean exportsDefaults = !options.isPartial() || options.section().filter("rsc_defaults"::equals).isPresent();
        return isInNewCib && exportsDefaults && of(addedTo(design, options), ExportOptions.DEFAULT).isEmpty();
    }
}
