package org.quorate.simulate.whatif.outage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Outage;

/// Something that no longer works.
///
/// @param cause what took it along; empty: it failed by itself
public record Death(Part part, Optional<Part> cause) {

    public static List<Death> in(Outage outage) {
        List<Part> failed = outage.failed();
        return Stream.concat(failed.stream(), outage.deadParts().stream().filter(part -> !failed.contains(part)))
                .map(part -> new Death(part, failed.contains(part) ? Optional.empty() : outage.cause(part))).toList();
    }
}
