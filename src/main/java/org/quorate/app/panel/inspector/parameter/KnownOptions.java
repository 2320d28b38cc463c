package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// What is known of the parameters and meta attributes of an element.
public final class KnownOptions {

    /// what a fence agent has for its command line, and what the cluster gives it
    private static final Set<String> NOT_SET_BY_HAND = Set.of("action", "help", "version", "usage", "nodename");

    static final Set<String> WRITTEN_BY_PACEMAKER =
            Set.of("cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh");
    private static final Set<String> ON_OPERATIONS_ONLY = Set.of("description", "enabled", "role");

    private KnownOptions() {
    }

    public static List<Parameter> parameters(Record owner, Topology topology, AgentCatalogue catalogue) {
        Optional<AgentName> agent = switch (owner) {
            case Primitive primitive -> Optional.of(primitive.agent());
            case Template template -> Optional.of(template.agent());
            default -> Optional.empty();
        };
        List<Parameter> all = new ArrayList<>(agent.flatMap(catalogue::find).map(AgentMetadata::parameters).orElse(List.of()));
        if (owner instanceof Primitive primitive && topology.isFenceDevice(primitive)) {
            all.removeIf(parameter -> NOT_SET_BY_HAND.contains(parameter.name()));
            all.addAll(OptionCatalogue.FENCE_DEVICE.all());
            all.replaceAll(parameter -> isNeeded(primitive, parameter.name()) ? parameter.asRequired() : parameter);
        }
        Set<String> obsolete = all.stream().flatMap(parameter -> parameter.obsoletes().stream()).collect(Collectors.toSet());
        all.replaceAll(parameter -> hasOtherName(owner, parameter, obsolete) ? parameter.asOptional() : parameter);
        all.sort(Comparator.comparing(Parameter::required).reversed().thenComparing(Parameter::name));
        return all;
    }

    /// Of two names for one parameter, only the present one is required, and only while the former one is not set.
    private static boolean hasOtherName(Record owner, Parameter parameter, Set<String> obsolete) {
        return obsolete.contains(parameter.name()) || (owner instanceof Primitive primitive
                && parameter.obsoletes().filter(former -> NvSet.names(primitive.instanceAttributes(), former)).isPresent());
    }

    /// What a fence device cannot do without, unless another parameter says it.
    private static boolean isNeeded(Primitive device, String name) {
        if (name.equals(FenceTargets.HOST_LIST)) {
            return FenceAgent.of(device.agent().type()).isSingleTarget() && !NvSet.names(device.instanceAttributes(), FenceTargets.HOST_MAP);
        }
        return Stream.of(FenceLogin.values()).anyMatch(need -> need.parameter().equals(name))
                && FenceLogin.lacking(device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), name, Optional.empty())))
                        .stream().anyMatch(need -> need.parameter().equals(name));
    }

    public static List<Parameter> meta(Record owner, Topology topology, AgentCatalogue catalogue) {
        return owner instanceof Primitive primitive && topology.isFenceDevice(primitive)
                ? OptionCatalogue.FENCE_META.all() : OptionCatalogue.PRIMITIVE_META.all();
    }

    public static List<Parameter> ofCluster(Record owner, Topology topology, AgentCatalogue catalogue) {
        return OptionCatalogue.CLUSTER_PROPERTIES.all().stream().filter(property -> !WRITTEN_BY_PACEMAKER.contains(property.name())).toList();
    }

    /// Meta attributes that make sense for more than one resource.
    public static List<Parameter> ofAllResources(Record owner, Topology topology, AgentCatalogue catalogue) {
        return OptionCatalogue.PRIMITIVE_META.all().stream().filter(attribute -> !attribute.name().startsWith("remote-")
                && !attribute.name().equals("container-attribute-target")).toList();
    }

    /// What an operation's meta attributes and the defaults of operations may say; the rest counts on the operation alone.
    ///
    /// Source: Pacemaker 2.1.5 lib/pengine/pe_actions.c, unpack_operation, and Pacemaker Explained, "Operation Defaults"
    public static List<Parameter> ofOperations(Record owner, Topology topology, AgentCatalogue catalogue) {
        return OptionCatalogue.OPERATION.all().stream().filter(option -> !ON_OPERATIONS_ONLY.contains(option.name())).toList();
    }
}
