package org.quorate.cib;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue.Part;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// Applies [Disclosure] to the values that a design stores in plain text.
public final class WithheldValues {

    /// Stands for a password.
    public static final String SECRET = "(secret)";
    /// Stands for any other value that is not known to be harmless.
    public static final String WITHHELD = "(withheld)";

    private WithheldValues() {
    }

    /// Returns the texts that must not be shown.
    public static List<String> texts(Topology topology) {
        Disclosure disclosure = new Disclosure(topology);
        Stream<Part> parts = StoredValues.of(topology).stream().flatMap(value -> disclosure.withheld(value).stream());
        Stream<String> corosyncKey = Stream.ofNullable(topology.cluster().corosync().totem().get("key"));
        return Stream.concat(parts.map(Part::text), corosyncKey.filter(key -> !key.isEmpty() && !SecretPlaceholder.isIn(key))).toList();
    }

    /// Returns a copy that may be shown; the same instance if nothing is withheld.
    public static Topology masked(Topology topology) {
        Disclosure disclosure = new Disclosure(topology);
        return StoredValues.changed(topology,
                value -> value.replacing(disclosure.withheld(value), part -> part.isPassword() ? SECRET : WITHHELD));
    }

    /// Returns a copy for the user's own screen, with a mask in the place of each password; the same instance if there is none.
    public static Design withoutPasswords(Design design, String mask) {
        Topology masked = StoredValues.changed(design.topology(), value -> value.replacing(Disclosure.passwords(value), _ -> mask));
        return masked.equals(design.topology()) ? design : design.withTopology(masked);
    }
}
