package org.quorate.compose.services;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.compose.Draft;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;

/// The resources that the resource inspector edits together. A member means its group, a cloned resource its clone, and a VM the resource
/// that starts it.
public final class ResourceSelection {

    private final Draft draft;
    private final List<Resource> selected;
    private final List<Resource> placed;
    private final Set<String> parts;

    public ResourceSelection(Draft draft, List<Resource> selected) {
        this.draft = draft;
        this.selected = List.copyOf(selected);
        placed = selected.stream().map(draft.facts().resources()::outermost).distinct().toList();
        parts = placed.stream().flatMap(resource -> parts(draft.facts(), resource)).collect(Collectors.toUnmodifiableSet());
    }

    /// Empty unless each object is a resource or a managed VM. Fence devices are not placed by the administrator and do not count.
    public static Optional<ResourceSelection> of(Design design, Facts facts, Collection<ElementId> ids) {
        Draft draft = new Draft(design, facts);
        List<Resource> resources = ids.stream().flatMap(id -> facts.topology().find(id).stream())
                .flatMap(element -> resource(draft, element).stream()).toList();
        return ids.isEmpty() || resources.size() < ids.size() ? Optional.empty() : Optional.of(new ResourceSelection(draft, resources));
    }

    private static Optional<Resource> resource(Draft draft, Element element) {
        return switch (element) {
            case VirtualMachine vm when draft.role(vm).isManaged() ->
                    draft.resourceOf(vm).flatMap(own -> draft.facts().topology().find(own.id(), Resource.class));
            case Primitive primitive when draft.topology().isFenceDevice(primitive) -> Optional.empty();
            case Resource resource -> Optional.of(resource);
            default -> Optional.empty();
        };
    }

    /// The names of a resource and of everything in it.
    static Stream<String> parts(Facts facts, Resource resource) {
        return Stream.of(Stream.of(resource.name()), Resources.children(resource).stream(),
                facts.resources().primitives(resource).map(Primitive::name)).flatMap(names -> names);
    }

    /// The resources as selected, with templates and references resolved.
    public List<Resource> selected() {
        return selected;
    }

    /// The outermost resources, which constraints refer to.
    public List<Resource> placed() {
        return placed;
    }

    /// The same resources in a design with other constraints.
    ResourceSelection in(Design changed) {
        return new ResourceSelection(draft.next(changed), selected);
    }

    Draft draft() {
        return draft;
    }

    Facts facts() {
        return draft.facts();
    }

    /// Whether a name in a constraint means one of the resources or a part of one, directly or through a tag or template.
    boolean isMeantBy(String name) {
        return facts().resources().meant(name).stream().anyMatch(parts::contains);
    }

    /// The other top-level resources: services first, fence devices last.
    List<String> otherResources() {
        return facts().resources().topLevel().filter(resource -> !parts.contains(resource.name()))
                .sorted(Comparator.comparingInt(this::rarity)).map(Resource::name).toList();
    }

    private int rarity(Resource resource) {
        if (!(resource instanceof Primitive primitive)) {
            return 0;
        }
        return facts().isFenceDevice(primitive)
                ? 2 : facts().runsOnClusterNodesOnly(primitive) || primitive.machine().isPresent() ? 1 : 0;
    }

    /// Whether a resource is a promotable clone or bundle, or is in one.
    boolean isPromotable(String name) {
        return facts().resources().find(name).map(facts().resources()::outermost)
                .filter(each -> (each instanceof Clone clone && clone.isPromotable())
                        || (each instanceof Bundle bundle && bundle.isPromotable()))
                .isPresent();
    }

    /// The resource's name or the number of resources, for the label of an edit.
    String title() {
        return placed.size() == 1 ? placed.getFirst().name() : Count.of(placed.size(), "resource");
    }
}
