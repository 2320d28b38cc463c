package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agents.AgentDescription;
import org.quorate.agents.AgentDescriptions;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.FenceTargetEditor;

/// Provides [FenceTargets] to the model's edits, for the agents of the built-in catalogue.
public final class CatalogueTargetEditor implements FenceTargetEditor {

    @Override
    public Primitive renamed(Topology topology, Primitive resource, String old, String name) {
        AgentDescription description = AgentDescriptions.of(topology).describe(resource.agent());
        if (topology.isFenceDevice(resource)) {
            return FenceTargets.of(resource, description).rename(old, name);
        }
        // An entry is NODE or NODE:VALUE, and the first can follow a scheme such as gcomm://.
        Pattern entry = Pattern.compile("(?<![^\\s,;/])" + Pattern.quote(old) + "(?![^\\s,;:?])", Pattern.CASE_INSENSITIVE);
        String replacement = Matcher.quoteReplacement(name);
        List<NvSet> sets = resource.instanceAttributes();
        for (String parameter : description.of(resource).nodeLists()) {
            Optional<String> list = resource.parameter(parameter).map(text -> entry.matcher(text).replaceAll(replacement));
            if (list.isPresent()) {
                sets = NvSet.with(sets, parameter, list.map(Value::of));
            }
        }
        return resource.withInstanceAttributes(sets);
    }

    @Override
    public boolean targetsOnly(Primitive device, Set<String> nodes) {
        return FenceTargets.of(device).remove(nodes).isEmpty();
    }

    @Override
    public Primitive without(Primitive device, Set<String> nodes) {
        return FenceTargets.of(device).without(nodes);
    }

    @Override
    public Primitive restored(Primitive before, Primitive after, Primitive now) {
        return FenceTargets.of(now).restore(FenceTargets.of(before), FenceTargets.of(after));
    }
}
