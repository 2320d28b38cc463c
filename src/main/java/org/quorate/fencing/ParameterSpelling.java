package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.Verb;
import org.quorate.model.AgentKind;
import org.quorate.model.Elements;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Reads `power-wait` as `power_wait`, as the agents that use the library of fence-agents do.
///
/// The library accepts hyphens only in current names. Pacemaker does not accept them in its own parameters.
///
/// Source: fence-agents lib/fencing.py.py (`_parse_input_stdin`)
public final class ParameterSpelling {

    /// Every agent that uses the library has this parameter.
    private static final String OF_LIBRARY = "shell_timeout";

    private ParameterSpelling() {
    }

    /// Returns the same topology if no name changes.
    public static Topology normalised(Topology topology) {
        if (topology.fenceDevices().noneMatch(ParameterSpelling::hasHyphens)) {
            return topology;
        }
        return topology.withElements(Elements.of(
                topology.elements().stream().map(element -> element instanceof Primitive device ? normalised(device) : element).toList()));
    }

    public static Primitive normalised(Primitive device) {
        if (!hasHyphens(device)) {
            return device;
        }
        return device.withInstanceAttributes(device.instanceAttributes().stream().map(set -> normalised(device, set)).toList());
    }

    private static NvSet normalised(Primitive device, NvSet set) {
        return set.withPairs(set.pairs().stream().map(pair -> new Nv(meaning(device, pair.name()), pair.value(), pair.id())).toList());
    }

    /// Returns the spelling under which a resource sets a parameter, so that an edit does not add a second one.
    public static String asWritten(Primitive resource, String parameter) {
        return names(resource).stream().filter(name -> meaning(resource, name).equals(parameter)).findFirst().orElse(parameter);
    }

    private static boolean hasHyphens(Primitive device) {
        return names(device).stream().anyMatch(name -> !meaning(device, name).equals(name));
    }

    private static List<String> names(Primitive device) {
        return device.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).toList();
    }

    private static String meaning(Primitive device, String written) {
        String name = written.replace('-', '_');
        return !name.equals(written) && acceptsHyphens(device, name) ? name : written;
    }

    private static boolean acceptsHyphens(Primitive device, String name) {
        if (!AgentKind.FENCE.includes(device.agent()) || !device.agent().type().startsWith("fence_") || name.startsWith("pcmk_")) {
            return false;
        }
        Optional<AgentMetadata> metadata = AgentCatalogue.bundled().find(device.agent());
        if (metadata.isEmpty()) {
            return !name.equals("stonith_timeout") && AgentDescriptions.bundled().of(device).value(Verb.CUTS).isPresent();
        }
        return metadata.get().parameter(OF_LIBRARY).isPresent()
                && metadata.get().parameter(name).filter(parameter -> !parameter.deprecated()).isPresent();
    }
}
