package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.OptionCatalogue;
import org.quorate.model.AgentName;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The parameters and operations of a resource that its agent does not declare. Pacemaker accepts them, and pcs refuses them.
///
/// On `resource create`, `--force` would also override a missing required parameter, a duplicate unique value and a missing agent. So the
/// resource is created without these names, and they follow in forced commands that contain nothing else. Nothing is forced for an agent
/// outside the catalogue.
///
/// Source: pcs 0.11.5 lib/cib/resource/primitive.py, lib/resource_agent/facade.py and pcs_transform.py
public record UndeclaredNames(Primitive primitive) {

    /// Pacemaker generates the metadata of these standards: no parameters, and a fixed list of actions.
    private static final Set<String> SYSTEM_SERVICES = Set.of("systemd", "lsb", "service");
    private static final Set<String> SERVICE_ACTIONS = Set.of("start", "stop");
    private static final Set<String> LSB_ACTIONS = Set.of("restart", "force-reload");

    /// The catalogue does not record whether an agent declares these.
    private static final Set<String> UNRECORDED_ACTIONS =
            Set.of("meta-data", "metadata", "manpage", "validate-all", "methods", "usage", "help", "status", "list", "list-status");

    private static final Set<String> TRACE_PARAMETERS = Set.of("trace_ra", "trace_file");
    private static final Set<String> TRACEABLE_PROVIDERS = Set.of("heartbeat", "pacemaker");

    /// pcs removes these from the metadata of a fence agent.
    private static final Set<String> COMMAND_LINE_PARAMETERS = Set.of("help", "version");

    /// The resource as `create` gets it.
    Primitive declaredPart() {
        List<NvSet> declared = primitive.instanceAttributes().stream()
                .map(set -> set.withPairs(set.pairs().stream().filter(pair -> !isUndeclaredParameter(pair.name())).toList())).toList();
        return primitive.withInstanceAttributes(declared)
                .withOperationSet(Operations.of(primitive.operations().stream().filter(operation -> !needsForce(operation)).toList()));
    }

    /// The commands that add the rest after `create`.
    List<Step> steps(PcsVersion version) {
        List<Step> steps = new ArrayList<>(setParameters(parameters()));
        for (Operation operation : primitive.operations().stream().filter(this::needsForce).toList()) {
            List<String> words = Stream.of(version.addOperation(PcsKind.isStonith(primitive)).stream(), Stream.of(primitive.name()),
                    Pairs.operations(List.of(operation)).stream().skip(1)).flatMap(part -> part).toList();
            steps.add(forced(words, operation));
        }
        return steps;
    }

    /// The forced command that changes an operation for which [#needsForce] holds.
    public Step update(Operation operation) {
        return forced(Stream.concat(updateCommand(), Pairs.operations(List.of(operation)).stream()).toList(), operation);
    }

    /// Whether `create` can refuse the operation. From pcs 0.11.12 and 0.12.3 on, `update` and `op add` refuse it too.
    public boolean needsForce(Operation operation) {
        return isUndeclaredAction(operation.name()) || UNRECORDED_ACTIONS.contains(operation.name());
    }

    private Step forced(List<String> words, Operation operation) {
        String lack = isUndeclaredAction(operation.name()) ? "does not" : "may not";
        return new Step.Forced(words, reason(lack, "the operation " + operation.name()), List.of(primitive.id()));
    }

    private Stream<String> updateCommand() {
        return Stream.of(PcsKind.isStonith(primitive) ? "stonith" : "resource", "update", primitive.name());
    }

    public List<Nv> parameters() {
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> isUndeclaredParameter(pair.name())).toList();
    }

    /// The forced command that sets some of the [#parameters]; none for an empty list.
    public List<Step> setParameters(List<Nv> parameters) {
        if (parameters.isEmpty()) {
            return List.of();
        }
        List<String> words = Stream.concat(updateCommand(), parameters.stream().map(Pairs::word)).toList();
        String names = Count.form(parameters.size(), "the parameter ", "the parameters ")
                + Names.listed(parameters.stream().map(Nv::name).toList());
        return List.of(new Step.Forced(words, reason("does not", names), List.of(primitive.id())));
    }

    private String reason(String lack, String names) {
        return "%s needs --force: %s %s declare %s.".formatted(primitive.name(), primitive.agent(), lack, names);
    }

    private boolean isUndeclaredParameter(String name) {
        AgentName agent = primitive.agent();
        if (SYSTEM_SERVICES.contains(agent.standard())) {
            return true;
        }
        boolean isAddedByPcs = PcsKind.isStonith(primitive) ? OptionCatalogue.FENCE_DEVICE.find(name).isPresent()
                : TRACE_PARAMETERS.contains(name) && agent.provider().filter(TRACEABLE_PROVIDERS::contains).isPresent();
        boolean isRemovedByPcs = PcsKind.isStonith(primitive) && COMMAND_LINE_PARAMETERS.contains(name);
        return !isAddedByPcs && metadata().filter(known -> isRemovedByPcs || known.parameter(name).isEmpty()).isPresent();
    }

    private boolean isUndeclaredAction(String name) {
        // pcs gives every resource a monitor
        if (name.equals("monitor") || UNRECORDED_ACTIONS.contains(name)) {
            return false;
        }
        String standard = primitive.agent().standard();
        if (SYSTEM_SERVICES.contains(standard)) {
            return !SERVICE_ACTIONS.contains(name) && (standard.equals("systemd") || !LSB_ACTIONS.contains(name));
        }
        // Pacemaker adds these two to the metadata of a fence agent
        if (PcsKind.isStonith(primitive) && (name.equals("start") || name.equals("stop"))) {
            return false;
        }
        return metadata().filter(known -> known.actions().stream().noneMatch(action -> action.name().equals(name))).isPresent();
    }

    private Optional<AgentMetadata> metadata() {
        return AgentCatalogue.bundled().find(primitive.agent());
    }
}
