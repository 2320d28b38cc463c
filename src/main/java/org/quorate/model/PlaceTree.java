package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the host, rack and site in which the design locates an object.
public final class PlaceTree {

    private final Function<ElementId, Optional<Element>> objects;

    /// @param objects finds an object by its id
    public PlaceTree(Function<ElementId, Optional<Element>> objects) {
        this.objects = objects;
    }

    public static PlaceTree of(Topology topology) {
        return new PlaceTree(topology::find);
    }

    /// Returns the machine, rack or site that directly contains an object. Empty: not known, or the object has no location.
    public static Optional<ElementId> place(Element element) {
        return switch (element) {
            case Rack rack -> rack.site();
            case PowerFeed feed -> feed.site();
            case Pdu pdu -> pdu.rack();
            case Equipment equipment -> equipment.place();
            case VirtualMachine vm -> vm.place();
            case QuorumDevice device -> device.place();
            case Site _, SiteLink _, Network _, ClusterElement _, Note _ -> Optional.empty();
        };
    }

    /// Returns everything that contains an object, from the inside outward. The list ends at a reference that dangles or loops.
    public List<Element> around(Element element) {
        List<Element> places = new ArrayList<>();
        Optional<Element> next = place(element).flatMap(objects);
        while (next.isPresent() && !places.contains(next.get())) {
            places.add(next.get());
            next = place(next.get()).flatMap(objects);
        }
        return places;
    }

    /// Returns the host or VM that contains equipment. Such storage has the power and the ports of that machine.
    public Optional<Machine> machine(Equipment equipment) {
        return equipment.place().flatMap(objects).filter(Machine.class::isInstance).map(Machine.class::cast);
    }

    public boolean isInMachine(Equipment equipment) {
        return machine(equipment).isPresent();
    }

    /// Whether an object is a place, or is located in it.
    public boolean isIn(ElementId object, ElementId place) {
        List<Element> places = objects.apply(object).map(this::around).orElse(List.of());
        return object.equals(place) || places.stream().map(Element::id).anyMatch(place::equals);
    }

    /// Returns the site where an object is located. A site is located in itself.
    public Optional<ElementId> site(Element element) {
        List<Element> places = around(element);
        Element outermost = places.isEmpty() ? element : places.getLast();
        return outermost instanceof Site site ? Optional.of(site.id()) : Optional.empty();
    }

    public Optional<ElementId> site(ElementId object) {
        return objects.apply(object).flatMap(this::site);
    }
}
