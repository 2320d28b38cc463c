package org.quorate.rules.slips;

import java.util.List;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/// A place in a design file that has a value, or could have one.
///
/// @param key         the same for all such places, such as `hosts.controller.address` or `meta.requires`
/// @param content     a missing node if the design leaves the place empty
/// @param allowed     the values that the schema, an option list or an agent offers
/// @param isReference whether the value is the id of hardware
public record DesignField(Owner owner, String key, JsonPointer pointer, JsonNode content, List<String> allowed, boolean isReference) {

    /// The object that has the field.
    ///
    /// @param type the type of a primitive's agent, or else the key that lists the object
    public record Owner(String name, String type) {

        String family() {
            return type + " " + familyOf(name);
        }
    }

    /// Objects whose names differ only in their first number, such as n1 and n2, have the same role.
    static String familyOf(String name) {
        return name.replaceFirst("\\d+", "");
    }

    /// Returns a single value, and otherwise nothing.
    String text() {
        return content.isValueNode() ? content.asString() : "";
    }
}
