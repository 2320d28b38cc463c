package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// Reads and edits fence devices as a design stores them: the agent and the parameters can be in the primitive or in its template.
final class StoredDevices {

    private final Topology topology;
    private final Resolution resolution;

    StoredDevices(Elements elements) {
        topology = Topology.EMPTY.withElements(elements);
        resolution = new Resolution(topology);
    }

    /// Returns a fence device with all that it inherits or shares. Empty for other primitives.
    Optional<Primitive> effective(Primitive primitive) {
        return asDevice(primitive).map(resolution::of);
    }

    /// Returns the agent and the own parameters of a fence device or of its template. Empty for other objects.
    Optional<Primitive> asDevice(Element element) {
        Optional<Primitive> resource = switch (element) {
            case Primitive primitive -> Optional.of(topology.withInheritedAgent(primitive));
            case Template template -> Optional.of(
                    Primitive.of(template.id(), template.name(), template.agent()).withInstanceAttributes(template.instanceAttributes()));
            default -> Optional.empty();
        };
        return resource.filter(topology::isFenceDevice);
    }

    /// Changes the own parameters of a fence device or of its template. Other objects stay as they are.
    Element withParameters(Element element, UnaryOperator<Primitive> change) {
        Optional<Primitive> device = asDevice(element);
        if (device.isEmpty()) {
            return element;
        }
        return (Element) Components.with((Record) element, "instanceAttributes", change.apply(device.get()).instanceAttributes());
    }

    /// A device whose own list has lost its last node must not get the list of its template instead.
    ///
    /// @param edited the design after [#withParameters] with the same change for each object
    Design withoutUncoveredLists(Design edited, UnaryOperator<Primitive> change) {
        Design design = edited;
        for (Primitive device : topology.fenceDevices().filter(each -> each.template().isPresent()).toList()) {
            List<NvSet> wanted = change.apply(resolution.of(device)).instanceAttributes();
            design = Changes.element(design, device.id(), Primitive.class, now -> withOnlyNamesOf(wanted, now));
        }
        return design;
    }

    private static Primitive withOnlyNamesOf(List<NvSet> wanted, Primitive device) {
        List<NvSet> sets = device.instanceAttributes();
        for (Nv pair : sets.stream().flatMap(set -> set.pairs().stream()).toList()) {
            sets = NvSet.names(wanted, pair.name()) ? sets : NvSet.with(sets, pair.name(), Optional.empty());
        }
        return device.withInstanceAttributes(sets);
    }
}
