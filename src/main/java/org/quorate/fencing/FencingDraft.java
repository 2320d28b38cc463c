package org.quorate.fencing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Collects new, changed and removed objects, so that a large design is copied only once. Its objects include what they
/// inherit or share.
public final class FencingDraft {

    private final Design design;
    private final Map<ElementId, Element> elements = new LinkedHashMap<>();
    private final Map<String, ElementId> devices = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Set<ElementId> removed = new LinkedHashSet<>();

    public FencingDraft(Design design) {
        this.design = design;
        Resolution resolution = new Resolution(design.topology());
        design.topology().elements().forEach(element -> put(resolution.of(element)));
    }

    public void put(Element element) {
        elements.put(element.id(), element);
        names.add(element.name());
        if (element instanceof Primitive primitive && design.topology().isFenceDevice(primitive)) {
            devices.putIfAbsent(element.name(), element.id());
        }
    }

    public void remove(Element element) {
        removed.add(element.id());
    }

    public <E extends Element> Stream<E> all(Class<E> type) {
        return elements.values().stream().filter(element -> !removed.contains(element.id())).filter(type::isInstance).map(type::cast);
    }

    public Optional<Primitive> device(String name) {
        return Optional.ofNullable(devices.get(name)).map(elements::get).map(Primitive.class::cast);
    }

    public void changeDevice(String name, UnaryOperator<Primitive> change) {
        device(name).map(change).ifPresent(this::put);
    }

    /// @param node gives the level its name
    public FencingLevel addLevel(String node, FencingLevel.Target target, int index, List<String> deviceNames) {
        String name = freeName(LevelFactory.nameFor(node, index));
        FencingLevel level = LevelFactory.create(freeId(FencingLevel.class, name), name, target, index, deviceNames);
        put(level);
        return level;
    }

    /// Gives a level another index. A name that pcs gives follows the index, because older pcs cannot create any other.
    public void moveLevel(FencingLevel level, int index) {
        String name = level.name();
        if (level.target() instanceof FencingLevel.NodeTarget(String node)
                && name.equals(LevelFactory.nameFor(node, Integer.parseInt(level.index().strip())))) {
            names.remove(name);
            name = freeName(LevelFactory.nameFor(node, index));
        }
        put(new FencingLevel(level.id(), name, level.target(), Integer.toString(index), level.devices(), level.foreign()));
    }

    /// A valid CIB id that no object has as its name.
    public String freeName(String wanted) {
        String name = wanted.replaceAll("[^A-Za-z0-9._-]", "-");
        return Identifiers.unique(name, 2, names::add);
    }

    public ElementId freeId(Class<? extends Element> kind, String name) {
        return NaturalId.free(elements::containsKey, kind, name);
    }

    public Design design() {
        Design kept = Changes.resolved(design, Elements.of(elements.values()));
        return removed.isEmpty() ? kept : Edit.remove("", List.copyOf(removed)).apply(kept);
    }
}
