package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// What stands in sites and racks that are about to go.
///
/// @param places the sites and racks
/// @param inside what stands in them directly and does not go itself
/// @param all    that with what is further inside
public record Contents(List<Element> places, List<Element> inside, List<Element> all) {

    /// @param ids what goes, also other elements
    public static Contents of(Design design, Collection<ElementId> ids) {
        Closure closure = new Closure(design);
        List<Element> places = ids.stream().flatMap(id -> design.topology().find(id).stream())
                .filter(element -> element instanceof Site || element instanceof Rack).toList();
        List<Element> inside = places.stream().flatMap(closure::inside).distinct().filter(id -> !ids.contains(id))
                .flatMap(id -> design.topology().find(id).stream()).toList();
        List<Element> all = new ArrayList<>(inside);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof Rack rack) {
                closure.inside(rack).filter(id -> !ids.contains(id)).flatMap(id -> design.topology().find(id).stream()).forEach(all::add);
            }
        }
        return new Contents(places, inside, List.copyOf(all));
    }

    /// The elements with all that stands in them and belongs to it.
    public static Set<ElementId> with(Design design, Collection<ElementId> ids) {
        Set<ElementId> all = new LinkedHashSet<>(ids);
        all.addAll(new Closure(design).of(ids));
        return all;
    }

    /// Puts what is inside into what is around the place, where it stands on the drawing already.
    public Edit moveOut() {
        return Edit.of("Move contents out", design -> {
            List<Element> moved = new ArrayList<>();
            Map<ElementId, Spot> spots = new LinkedHashMap<>();
            for (Element element : inside) {
                Optional<Element> place = placeOf(element);
                Optional<ElementId> around = place.filter(Rack.class::isInstance).flatMap(rack -> ((Rack) rack).site())
                        .filter(site -> places.stream().noneMatch(each -> each.id().equals(site)));
                moved.add(standing(element, around));
                design.diagram().spot(element.id()).ifPresent(spot -> spots.put(element.id(), spot.withAt(
                        spot.at().flatMap(at -> place.flatMap(each -> design.diagram().spot(each.id())).flatMap(Spot::at)
                                .map(corner -> new Point(corner.x() + at.x(), corner.y() + at.y()))))));
            }
            return Edit.put("", moved).apply(design).withDiagram(design.diagram().with(spots));
        });
    }

    private Optional<Element> placeOf(Element element) {
        Optional<ElementId> id = switch (element) {
            case Equipment equipment -> equipment.place();
            case QuorumDevice device -> device.place();
            case Rack rack -> rack.site();
            default -> Optional.empty();
        };
        return places.stream().filter(place -> id.equals(Optional.of(place.id()))).findFirst();
    }

    /// power units lose their rack and feeds their site by themselves
    private static Element standing(Element element, Optional<ElementId> place) {
        return switch (element) {
            case Equipment equipment -> equipment.withPlace(place);
            case QuorumDevice device -> device.withPlace(place);
            case Rack rack -> rack.withSite(place);
            default -> element;
        };
    }
}
