package org.quorate.template;

import java.util.List;
import java.util.Map;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;

/// Makes a design of one shape.
public interface Template {

    /// what users call it: `three-node-remotes-guests`
    String name();

    /// one sentence
    String summary();

    List<Parameter> parameters();

    /// @param values parameter name to value; what is missing has its default
    /// @throws IllegalArgumentException if a name is unknown or a value out of range; the message says what is possible
    default Design create(Map<String, Integer> values) {
        return create(values, Edition.CURRENT);
    }

    default Design create(Map<String, Integer> values, Edition edition) {
        return build(Counts.of(parameters(), values), edition, DistributionDefaults.UNSPECIFIED);
    }

    /// Creates the design for a distribution. The other methods specify none, as the lessons do.
    default Design create(Map<String, Integer> values, DistributionDefaults defaults) {
        return defaults.applyTo(build(Counts.of(parameters(), values), Edition.CURRENT, defaults));
    }

    /// @param counts a valid value for each parameter
    Design build(Counts counts, Edition edition, DistributionDefaults defaults);
}
