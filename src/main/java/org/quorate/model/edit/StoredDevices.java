package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Value;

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
        List<NvSet> parameters = change.apply(device.get()).instanceAttributes();
        for (String name : inheritedAfter(device.get(), change)) {
            if (NvSet.names(device.get().instanceAttributes(), name) && !NvSet.names(parameters, name)) {
                // Without an empty value of its own, the device would get the targets of its template.
                parameters = NvSet.with(parameters, name, Optional.of(Value.of("")));
            }
        }
        return (Element) Components.with((Record) element, "instanceAttributes", parameters);
    }

    /// Returns the names of the parameters that the template of a device has after the same change.
    private List<String> inheritedAfter(Primitive device, UnaryOperator<Primitive> change) {
        List<NvSet> sets = topology.templateOf(device).flatMap(this::asDevice).map(change).map(Primitive::instanceAttributes)
                .orElse(List.of());
        return sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).toList();
    }
}
