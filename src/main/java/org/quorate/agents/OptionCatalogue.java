package org.quorate.agents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.OptionHistory;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.text.Identifiers;

/// What Pacemaker itself lets one set, with the versions that know it.
///
/// Source: Pacemaker 2.1.5 `pacemaker-controld|schedulerd|fenced metadata`; Pacemaker 3.0.2 lib/common/options.c and
/// ChangeLog.md; Pacemaker Explained, chapters Resources, Collective Resources, Operations and Fencing.
public enum OptionCatalogue {
    CLUSTER_PROPERTIES,
    PRIMITIVE_META,
    GROUP_META,
    CLONE_META,
    BUNDLE_META,
    /// meta attributes of fence devices
    FENCE_META,
    /// parameters that every fence device has, whatever its agent
    FENCE_DEVICE,
    OPERATION;

    /// Read from its file when first asked for.
    private final class Content {

        private final List<Parameter> parameters = MetadataJson.parameters(MetadataJson.read("/agents/options/"
                + Identifiers.of(OptionCatalogue.this) + ".json").orElseThrow(), Releases.PACEMAKER).stream()
                .map(parameter -> parameter.withHistory(kind())).toList();
        private final Map<String, Parameter> byName = parameters.stream().collect(Collectors.toMap(Parameter::name, each -> each, (first, _) -> first));
    }

    private final java.util.concurrent.atomic.AtomicReference<Content> content = new java.util.concurrent.atomic.AtomicReference<>();

    /// The meta attributes of a resource's type.
    public static OptionCatalogue metaOf(Resource resource) {
        return switch (resource) {
            case Clone _ -> CLONE_META;
            case Group _ -> GROUP_META;
            case Bundle _ -> BUNDLE_META;
            case Primitive _ -> PRIMITIVE_META;
        };
    }

    /// In alphabetical order.
    public List<Parameter> all() {
        return content().parameters;
    }

    private Content content() {
        Content present = content.get();
        if (present == null) {
            present = new Content();
            content.set(present);
        }
        return present;
    }

    public Optional<Parameter> find(String name) {
        return Optional.ofNullable(content().byName.get(name));
    }

    private OptionHistory.Kind kind() {
        return this == CLUSTER_PROPERTIES ? OptionHistory.Kind.PROPERTY : OptionHistory.Kind.META;
    }
}
