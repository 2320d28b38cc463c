package org.quorate.app.view.goals.answer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.NewFeed;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.edit.Edit;

/// Offers the objects that an answer may need and that the design does not have yet, such as a third site.
record NewAnswers(Design design, Facts facts) {

    /// Adds an object, which a field can then refer to.
    record Creation(String label, Edit edit, ElementId id) {

        private Creation(String label, Offer offer) {
            this(label, offer.edit(), offer.shows().getFirst());
        }

        /// Returns the value of a field that refers to the new object.
        Object usedIn(String component, Object value) {
            Object item = switch (component) {
                case "supplies" -> new PowerSupply(Optional.of(id), Optional.empty());
                case "ports", "port" -> new Port(id, Optional.empty(), Optional.empty());
                default -> id;
            };
            return value instanceof List<?> items ? Stream.concat(items.stream(), Stream.of(item)).toList() : Optional.of(item);
        }
    }

    List<Creation> of(FactField field) {
        boolean hasNetwork = design.topology().all(Network.class).findAny().isPresent();
        return switch (field.field().component()) {
            case "place" -> List.of(site(), rack(field));
            case "site", "witness" -> List.of(site());
            case "rack" -> List.of(dropped("New rack", PaletteItem.RACK));
            case "machine", "host" -> List.of(dropped("New host", PaletteItem.HOST));
            case "feed", "source", "supplies" -> List.of(new Creation("New feed", NewFeed.unused(design, facts, feedSite(field))));
            case "through" -> List.of(networkSwitch(field));
            case "storage" -> List.of(dropped("New storage", PaletteItem.STORAGE));
            case "ports", "port" -> hasNetwork ? List.of() : List.of(dropped("New network", PaletteItem.NETWORK));
            default -> List.of();
        };
    }

    /// Returns the site of a new feed, because two buildings do not share one. Empty for other fields, whose objects share a new object.
    Optional<ElementId> feedSite(FactField field) {
        boolean isPower = List.of("feed", "source", "supplies").contains(field.field().component());
        return isPower ? PlaceTree.of(design.topology()).site(field.object()) : Optional.empty();
    }

    private Creation dropped(String label, PaletteItem item) {
        return new Creation(label, PaletteDrop.of(design, facts, item, Optional.empty()).choices().getFirst());
    }

    /// An object whose site is known stays in it.
    Creation rack(FactField field) {
        Optional<ElementId> site = ((Optional<?>) field.value()).map(ElementId.class::cast)
                .filter(place -> design.topology().find(place, Site.class).isPresent());
        return new Creation("New rack", PaletteDrop.of(design, facts, PaletteItem.RACK, site).choices().getFirst());
    }

    private Creation networkSwitch(FactField field) {
        Optional<ElementId> network = FactFields.port(field.question().part(), field.object()).map(Port::network);
        return new Creation("New switch", PaletteDrop.of(design, facts, PaletteItem.SWITCH, network).choices().getFirst());
    }

    /// In a design that has site links, a site without any would be cut off.
    private Creation site() {
        Creation site = dropped("New site", PaletteItem.SITE);
        if (design.topology().all(SiteLink.class).findAny().isEmpty()) {
            return site;
        }
        Edit edit = site.edit();
        for (Site other : design.topology().all(Site.class).toList()) {
            edit = edit.then(Edit.of("", now -> link(now, site.id(), other.id())));
        }
        return new Creation("New site, linked to each site", edit, site.id());
    }

    private static Design link(Design design, ElementId from, ElementId to) {
        return Linking.of(design, Facts.of(design.topology()), from, to).choices().getFirst().edit().apply(design);
    }
}
