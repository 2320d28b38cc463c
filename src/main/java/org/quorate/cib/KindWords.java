package org.quorate.cib;

import org.quorate.model.Term;
import org.quorate.text.Count;

/// The words for what an import carries along, by element name.
final class KindWords {

    static final String INTERNAL_CONNECTION = "internal_rsc";

    private KindWords() {
    }

    static String counted(String kind, int count) {
        return switch (kind) {
            case "bundle" -> Term.BUNDLE.counted(count);
            case "template" -> Term.TEMPLATE.counted(count);
            case "master" -> Count.of(count, "legacy master resource", "legacy master resources");
            case INTERNAL_CONNECTION -> Count.of(count, "implicit guest node connection",
                    "implicit guest node connections");
            case "rsc_location" -> Term.LOCATION.counted(count);
            case "rsc_colocation" -> Term.COLOCATION.counted(count);
            case "rsc_order" -> Term.ORDER.counted(count);
            case "rsc_ticket" -> Term.TICKET.counted(count);
            case "tag" -> Term.TAG.counted(count);
            case "acl_role" -> Term.ACL_ROLE.counted(count);
            case "acl_target" -> Term.ACL_USER.counted(count);
            case "acl_user" -> Count.of(count, "legacy ACL user", "legacy ACL users");
            case "acl_group" -> Term.ACL_GROUP.counted(count);
            case "alert" -> Term.ALERT.counted(count);
            default -> count + " <" + kind + ">";
        };
    }
}
