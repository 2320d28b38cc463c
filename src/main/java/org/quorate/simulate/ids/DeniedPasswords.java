package org.quorate.simulate.ids;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue;
import org.quorate.analysis.Facts;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.StoredValues;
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
    private final Set<Setting> sensitive;
    private final List<Place> places = new ArrayList<>();

    /// A name and a text, whichever object has them.
    private record Setting(String name, String text) {

        static Setting of(StoredValue value) {
            return new Setting(value.name(), value.text());
        }
    }

    private record Password(ElementId owner, Setting setting) {
    }

    private record Place(Password password, XmlElement owner, XmlElement element) {
    }

    private DeniedPasswords(Topology topology, Set<Setting> sensitive) {
        this.sensitive = sensitive;
        outline = ExportedIds.of(Facts.of(topology)).outline();
        selection = new XmlSelection(outline.configuration());
        outline.configuration().children().forEach(section -> collect(section, section));
    }

    /// Returns the edit that denies each new place of a password to the roles that could read that password nowhere.
    public static Optional<Edit> followed(Topology before, Topology after) {
        List<AclRole> denying = before.all(AclRole.class).filter(role -> !denials(role).isEmpty()).toList();
        Set<Setting> spread = denying.isEmpty() ? Set.of() : inNewObjects(before, after);
        if (spread.isEmpty()) {
            return Optional.empty();
        }
        DeniedPasswords earlier = new DeniedPasswords(before, spread);
        DeniedPasswords later = new DeniedPasswords(after, spread);
        Set<Password> known = earlier.places.stream().map(Place::password).collect(Collectors.toSet());
        List<AclRole> changed = new ArrayList<>();
        List<Assumed> assumed = new ArrayList<>();
        for (AclRole role : denying.stream().flatMap(old -> after.find(old.id(), AclRole.class).stream()).toList()) {
            Set<Setting> hidden = earlier.hiddenFrom(before.find(role.id(), AclRole.class).orElseThrow());
            List<Place> revealed = later.readableBy(role, false).stream()
                    .filter(place -> hidden.contains(place.password().setting()) && !known.contains(place.password())).toList();
            if (!revealed.isEmpty()) {
                List<Permission> permissions = new ArrayList<>(role.permissions());
                revealed.stream().map(DeniedPasswords::denial).distinct().forEach(permissions::add);
                changed.add(role.withPermissions(permissions));
                revealed.forEach(place -> assumed.add(Assumed.notice("Hidden from ACL role " + role.name(), words(place, after))));
            }
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(Edit.put("", changed).assuming(assumed));
    }

    /// Returns the secret or withheld settings that an object has only after the edit.
    private static Set<Setting> inNewObjects(Topology before, Topology after) {
        List<StoredValue> earlier = StoredValues.of(before);
        Set<StoredValue> unchanged = Set.copyOf(earlier);
        Set<Setting> written = StoredValues.of(after).stream().filter(value -> !unchanged.contains(value)).map(Setting::of)
                .collect(Collectors.toSet());
        Disclosure disclosure = new Disclosure(before);
        return earlier.stream().filter(value -> written.contains(Setting.of(value)))
                .filter(value -> SecretPlaceholder.isIn(value.text()) || !disclosure.withheld(value).isEmpty())
                .map(Setting::of).collect(Collectors.toSet());
    }

    private void collect(XmlElement element, XmlElement outer) {
        XmlElement owner = outline.origin(element).isPresent() ? element : outer;
        for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
            String name = attribute.getKey().equals("value") ? element.attribute("name").orElse("value") : attribute.getKey();
            Setting setting = new Setting(name, attribute.getValue());
            if (sensitive.contains(setting)) {
                outline.origin(owner).ifPresent(id -> places.add(new Place(new Password(id, setting), owner, element)));
            }
        }
        element.children().forEach(child -> collect(child, owner));
    }

    private Set<Setting> hiddenFrom(AclRole role) {
        Set<Setting> hidden = new HashSet<>(sensitive);
        readableBy(role, true).forEach(place -> hidden.remove(place.password().setting()));
        return hidden;
    }

    /// Another role of the same user can grant what this one does not mention, so only a denial hides.
    ///
    /// @param certainly whether a denial whose XPath cannot be evaluated counts as hiding everything; otherwise it hides nothing
    private List<Place> readableBy(AclRole role, boolean certainly) {
        Set<XmlElement> denied = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Permission denial : denials(role)) {
            Optional<Set<XmlElement>> covered = selection.coveredBy(xpath(denial));
            if (covered.isEmpty() && certainly) {
                return List.of();
            }
            covered.ifPresent(denied::addAll);
        }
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
        String named = place.element().attribute("name").filter(name -> !name.contains("'")).map("[@name='%s']"::formatted).orElse("");
        String owner = "//%s[@id='%s']".formatted(place.owner().name(), place.owner().attribute("id").orElse(""));
        return new Permission(Optional.empty(), DENY, Optional.of(owner + "//" + place.element().name() + named), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static String words(Place place, Topology topology) {
        Password password = place.password();
        return password.setting().name() + " of " + topology.find(password.owner()).orElseThrow().name();
    }
}
