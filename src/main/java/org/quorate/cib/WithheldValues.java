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

    /// Returns the parts that must not be shown.
    public static List<Part> parts(Topology topology) {
        Disclosure disclosure = new Disclosure(topology);
        Stream<Part> parts = StoredValues.of(topology).stream().flatMap(value -> disclosure.withheld(value).stream());
        Stream<Part> corosyncKey = Stream.ofNullable(topology.cluster().corosync().totem().get("key"))
                .filter(key -> !key.isEmpty() && !SecretPlaceholder.isIn(key)).map(key -> new Part("corosync-key", 0, key, true));
        return Stream.concat(parts, corosyncKey).toList();
    }

    /// Returns their texts.
    public static List<String> texts(Topology topology) {
        return parts(topology).stream().map(Part::text).toList();
    }

    /// Returns what is shown instead of a part.
    public static String mask(Part part) {
        return part.isPassword() ? SECRET : WITHHELD;
    }

    /// Returns a copy that may be shown; the same instance if nothing is withheld.
    public static Topology masked(Topology topology) {
        Disclosure disclosure = new Disclosure(topology);
        return StoredValues.changed(topology, value -> value.replacing(disclosure.withheld(value), WithheldValues::mask));
    }

    /// Returns a copy for the user's own screen, with a mask in the place of each password; the same instance if there is none.
    public static Design withoutPasswords(Design design, String mask) {
        Topology masked = StoredValues.changed(design.topology(), value -> value.replacing(Disclosure.passwords(value), _ -> mask));
        return masked.equals(design.topology()) ? design : design.withTopology(masked);
    }
}
