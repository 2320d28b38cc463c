package org.quorate.rules.slips;

import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// One change of one value in a sound design.
///
/// @param value   the new value, or the omitted entry of a value; empty if the whole field is omitted
/// @param changes the new content of each changed place; a missing node removes the place
public record Slip(SoundDesign design, DesignField field, Kind kind, String value, Map<JsonPointer, JsonNode> changes) {

    public enum Kind {
        OMIT,
        /// Names another object of the same kind.
        OTHER,
        /// Exchanges the value with that of a peer.
        SWAP,
        /// Chooses another allowed value.
        SET;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Whether the slip changes the cluster's configuration, and so leaves the hardware as it is.
    public boolean changesSetting() {
        return field.pointer().toString().startsWith("/cluster");
    }

    /// Returns the design file with the slip.
    public String text() {
        ObjectNode tree = design.tree().deepCopy();
        changes.forEach((pointer, content) -> change(tree, pointer, content));
        return SoundDesign.write(tree);
    }

    private static void change(ObjectNode tree, JsonPointer pointer, JsonNode content) {
        JsonPointer last = pointer.last();
        if (tree.at(pointer.head()) instanceof ArrayNode list) {
            if (content.isMissingNode()) {
                list.remove(last.getMatchingIndex());
            } else {
                list.set(last.getMatchingIndex(), content);
            }
        } else if (content.isMissingNode()) {
            tree.withObject(pointer.head()).remove(last.getMatchingProperty());
        } else {
            tree.withObject(pointer.head()).set(last.getMatchingProperty(), content);
        }
    }

    @Override
    public String toString() {
        String before = field.text().isEmpty() ? "" : " (" + field.text() + ")";
        return "%s %s %s%s %s %s".formatted(design.name(), field.owner().name(), field.key(), before, kind.word(), value).strip();
    }
}
