package org.quorate.compose.cabling;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.Fresh;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// A topology with the elements that cabling has added or changed so far.
final class CablingDraft {

    private final Design design;
    private final Fresh fresh;
    private final Map<ElementId, Element> changed = new LinkedHashMap<>();

    CablingDraft(Design design) {
        this.design = design;
        fresh = new Fresh(design, Design.EMPTY);
    }

    Topology original() {
        return design.topology();
    }

    Fresh fresh() {
        return fresh;
    }

    <E extends Element> E get(ElementId id, Class<E> type) {
        return type.cast(Optional.ofNullable(changed.get(id)).or(() -> original().find(id)).orElseThrow());
    }

    <E extends Element> List<E> all(Class<E> type) {
        Stream<E> old = original().all(type).map(element -> get(element.id(), type));
        return Stream.concat(old, added(type).stream()).toList();
    }

    <E extends Element> List<E> added(Class<E> type) {
        return changed.values().stream().filter(type::isInstance).map(type::cast).filter(each -> isNew(each.id())).toList();
    }

    boolean isNew(ElementId id) {
        return !original().elements().contains(id);
    }

    void put(Element element) {
        changed.put(element.id(), element);
    }

    Design result() {
        return design.withTopology(original().withElements(original().elements().with(changed.values())));
    }

    static List<ElementId> switchesOn(Element element, ElementId network) {
        return Ports.on(element, network).stream().flatMap(port -> port.through().stream()).distinct().toList();
    }
}
