package org.quorate.export;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;

/// Warns of exporting a design that has only a part of its cluster: put in place, the export would remove the rest.
public final class UnknownParts {

    private UnknownParts() {
    }

    /// The errors that an export tells, and before them what the design does not know.
    public static List<String> before(List<String> errors, Design design) {
        List<String> parts = design.topology().cluster().unknown().stream().map(ClusterPart::words).toList();
        String warning = "The design lacks these parts of the cluster: " + String.join(", ", parts)
                + ". Import them before you replace the cluster's configuration.";
        return parts.isEmpty() ? errors : Stream.concat(Stream.of(warning), errors.stream()).toList();
    }
}
