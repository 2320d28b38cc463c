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
}
