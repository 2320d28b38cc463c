package org.quorate.export.change;

import org.quorate.model.ElementId;
import org.quorate.text.Titles;

/// Identifies an object across two designs.
///
/// @param qualifier the index of a fencing level, or the tag of a [Type#OTHER]; otherwise empty
/// @param name      the target of a fencing level; empty for a type that a design has only once
public record ObjectKey(Type type, String qualifier, String name) {

    /// The types of object, each with the start of its title.
    public enum Type {
        PROPERTIES("cluster properties"), RESOURCE_DEFAULTS("resource defaults"), OPERATION_DEFAULTS("operation defaults"),
        RESOURCE("resource"), GROUP("group"), CLONE("clone"), BUNDLE("bundle"), TEMPLATE("template"), TAG("tag"),
        CONSTRAINT("constraint"), FENCING_LEVEL("fencing level"), ALERT("alert"), RECIPIENT("recipient"),
        ACL_ROLE("ACL role"), ACL_USER("ACL user"), ACL_GROUP("ACL group"), COROSYNC("corosync.conf"), SBD("sbd"),
        NODE_HARDWARE("hardware of node"), RESOURCE_HARDWARE("hardware of resource"), REPLICAS("replicas of"),
        QUORUM_DEVICE_HARDWARE("hardware of the quorum device"), LINK_NETWORKS("networks of the corosync links"),
        DESCRIPTION("description"), INTENTIONS("intentions"), TIMES("typical times"), CHECK_SETTINGS("settings of the check"),
        PLATFORMS("platforms of nodes"), NOTE("note"), ACCEPTANCE("acceptance of"), SCENARIO("scenario"), GOAL("goal for"),
        /// The name is the element's id.
        HARDWARE("hardware"),
        /// Any other element of the CIB.
        OTHER("");

        private final String noun;

        Type(String noun) {
            this.noun = noun;
        }

        public ObjectKey key() {
            return key("");
        }

        public ObjectKey key(String name) {
            return new ObjectKey(this, "", name);
        }
    }

    public String title() {
        return Titles.full(noun(), name);
    }

    /// Returns the words before the name: `resource`, `fencing level 1 of`.
    public String noun() {
        return Titles.full(type.noun, beforeName());
    }

    /// Returns what distinguishes the object from the others of its type: `web`, `1 of node1`.
    public String qualifiedName() {
        return Titles.full(beforeName(), name);
    }

    private String beforeName() {
        return type == Type.FENCING_LEVEL && !qualifier.isEmpty() ? qualifier + " of" : qualifier;
    }

    /// Stands in for an element's id where the lines of a script are linked to an object that is no element.
    public ElementId anchor() {
        return ElementId.of(type.name());
    }
}
