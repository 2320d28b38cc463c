package org.quorate.simulate.ids;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.SecretParameters;
import org.quorate.analysis.Facts;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlSelection;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.AclRole;
import org.quorate.model.AclRole.Permission;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Keeps a password hidden from an ACL role when an edit writes it into another object. A copy does that, and so does the deletion of an
/// object that shares its parameters.
///
/// Source: Pacemaker's lib/common/acl.c (`pcmk__apply_acl`)
public final class DeniedPasswords {

    private static final String DENY = "deny";

    private final CibOutline outline;
    private final XmlSelection selection;
    private final List<Place> places = new ArrayList<>();

    /// A password in an object.
    private record Password(ElementId owner, Optional<String> parameter, String value) {
    }

    private record Place(Password password, XmlElement owner, XmlElement element) {
    }

    private DeniedPasswords(Topology topology) {
        outline = ExportedIds.of(Facts.of(topology)).outline();
        selection = new XmlSelection(outline.configuration());
        outline.configuration().children().forEach(section -> collect(section, section));
    }

    /// Returns the edit that denies each new place of a password to the roles that could read that password nowhere.
    public static Optional<Edit> followed(Topology before, Topology after) {
        List<AclRole> denying = before.all(AclRole.class).filter(role -> !denials(role).isEmpty()).toList();
        if (denying.isEmpty()) {
            return Optional.empty();
        }
        DeniedPasswords earlier = new DeniedPasswords(before);
        DeniedPasswords later = new DeniedPasswords(after);
        Set<Password> known = earlier.places.stream().map(Place::password).collect(Collectors.toSet());
        List<AclRole> changed = new ArrayList<>();
        List<Assumed> assumed = new ArrayList<>();
        for (AclRole role : denying.stream().flatMap(old -> after.find(old.id(), AclRole.class).stream()).toList()) {
            Set<String> hidden = earlier.hiddenFrom(before.find(role.id(), AclRole.class).orElseThrow());
            List<Place> revealed = later.readableBy(role).stream()
                    .filter(place -> hidden.contains(place.password().value()) && !known.contains(place.password())).toList();
            if (!revealed.isEmpty()) {
                List<Permission> permissions = new ArrayList<>(role.permissions());
                revealed.stream().map(DeniedPasswords::denial).distinct().forEach(permissions::add);
                changed.add(role.withPermissions(permissions));
                revealed.forEach(place -> assumed.add(new Assumed("hidden from ACL role " + role.name(), words(place, after))));
            }
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(Edit.put("", changed).assuming(assumed));
    }

    private void collect(XmlElement element, XmlElement outer) {
        XmlElement owner = outline.origin(element).isPresent() ? element : outer;
        String value = element.attribute("value").orElse("");
        Optional<String> parameter = element.attribute("name");
        if (SecretPlaceholder.isIn(value) || SecretParameters.isSecret(parameter.orElse(""), value)) {
            outline.origin(owner).ifPresent(id -> places.add(new Place(new Password(id, parameter, value), owner, element)));
        }
        element.children().forEach(child -> collect(child, owner));
    }

    private Set<String> hiddenFrom(AclRole role) {
        Set<String> readable = readableBy(role).stream().map(place -> place.password().value()).collect(Collectors.toSet());
        return places.stream().map(place -> place.password().value()).filter(value -> !readable.contains(value))
                .collect(Collectors.toSet());
    }

    /// Another role of the same user can grant what this one does not mention, so only a denial hides.
    private List<Place> readableBy(AclRole role) {
        Set<XmlElement> denied = Collections.newSetFromMap(new IdentityHashMap<>());
        denials(role).forEach(denial -> selection.coveredBy(xpath(denial)).ifPresent(denied::addAll));
        return places.stream().filter(place -> !denied.contains(place.element())).toList();
    }

    private static List<Permission> denials(AclRole role) {
        return role.permissions().stream().filter(permission -> permission.kind().equals(DENY)).toList();
    }

    private static String xpath(Permission permission) {
        String ofId = permission.reference().map("[@id='%s']"::formatted).orElse("");
        String withAttribute = permission.attribute().map("[@%s]"::formatted).orElse("");
        return permission.xpath().orElse("//" + permission.objectType().orElse("*") + ofId + withAttribute);
    }

    /// The id of a pair is generated anew after a rename, so this is an XPath. XPath 1.0 cannot escape a quote.
    private static Permission denial(Place place) {
        String named = place.password().parameter().filter(name -> !name.contains("'")).map("[@name='%s']"::formatted).orElse("");
        String owner = "//%s[@id='%s']".formatted(place.owner().name(), place.owner().attribute("id").orElse(""));
        return new Permission(Optional.empty(), DENY, Optional.of(owner + "//" + place.element().name() + named), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static String words(Place place, Topology topology) {
        Password password = place.password();
        return password.parameter().orElse("a recipient") + " of " + topology.find(password.owner()).orElseThrow().name();
    }
}
