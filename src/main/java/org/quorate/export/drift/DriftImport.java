package org.quorate.export.drift;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Origins;
import org.quorate.analysis.replicas.RecordedReplicas;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.Merged;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Imports the files of a cluster into an existing design, for both front ends.
public final class DriftImport {

    private DriftImport() {
    }

    /// Takes over the differences that `quorate diff` lists, and the [UncomparedFacts]. A design that does not describe the imported part
    /// of the cluster yet has no drift, and gets that part whole, like a new design.
    public static Merged into(Design design, Imported files) {
        Imported imported = files.withDesign(RecordedReplicas.specified(files.design()));
        if (isFirstImport(design.topology(), imported)) {
            return Importer.into(design, imported);
        }
        Design cluster = Importer.surveyed(design, imported);
        return Merged.of(design, new ListedChanges(UncomparedFacts.updated(design, cluster), cluster).applied());
    }

    private static boolean isFirstImport(Topology design, Imported imported) {
        Origins known = Facts.of(design).origins();
        Topology cluster = imported.design().topology();
        return imported.hasCib() && !known.cib() || imported.hasCorosync() && !known.corosync()
                || Stream.of(ClusterNode.class, Resource.class)
                        .anyMatch(kind -> design.all(kind).findAny().isEmpty() && cluster.all(kind).findAny().isPresent());
    }
}
