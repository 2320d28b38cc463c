package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// A single resource: a service, a virtual machine, a remote node's connection, a fence device.
/// Its agent can be in a template, so only a [Topology] can tell which of these it is.
///
/// @param name    the CIB id
/// @param agent   [AgentName#OF_TEMPLATE] where the template says it
/// @param template the name of the [Template] whose configuration it takes over where it says nothing of its own
/// @param machine the machine that this resource stands for: the [VirtualMachine] that it starts and stops, or the
///                [Machine] that an `ocf:pacemaker:remote` connects to; empty for everything else
/// @param wiring  where a fence device draws its power and network from; empty for everything else, or not known
/// @param times   how long its operations typically take
public record Primitive(ElementId id, String name, AgentName agent, Optional<String> template, Optional<String> description,
                        List<NvSet> instanceAttributes, List<NvSet> metaAttributes, List<NvSet> utilization, Operations operationSet,
                        Optional<ElementId> machine, Optional<Wiring> wiring, Foreign foreign, TypicalTimes times) implements Resource {

    public Primitive {
        instanceAttributes = List.copyOf(instanceAttributes);
        metaAttributes = List.copyOf(metaAttributes);
        utilization = List.copyOf(utilization);
    }

    /// A primitive that is made from no template.
    public Primitive(ElementId id, String name, AgentName agent, Optional<String> description, List<NvSet> instanceAttributes,
                     List<NvSet> metaAttributes, List<NvSet> utilization, List<Operation> operations, Optional<ElementId> machine,
                     Optional<Wiring> wiring, Foreign foreign) {
        this(id, name, agent, Optional.empty(), description, instanceAttributes, metaAttributes, utilization, Operations.of(operations),
                machine, wiring, foreign, TypicalTimes.UNKNOWN);
    }

    /// A primitive with its agent's defaults.
    public static Primitive of(ElementId id, String name, AgentName agent) {
        return new Primitive(id, name, agent, Optional.empty(), List.of(), List.of(), List.of(), List.of(), Optional.empty(), Optional.empty(),
                Foreign.NONE);
    }

    public List<Operation> operations() {
        return operationSet.list();
    }

    /// A fence device's own supplies and connection.
    ///
    /// @param unit  the device behind the agent where it is another than the target's management controller: a [Pdu],
    ///              a [Host] or [VirtualMachine] (a management server)
    /// @param power a [Pdu] or [PowerFeed]; empty: that of the unit
    /// @param port  empty: that of the unit
    public record Wiring(Optional<ElementId> unit, Optional<ElementId> power, Optional<Port> port) {

        public Wiring withUnit(Optional<ElementId> newUnit) {
            return new Wiring(newUnit, power, port);
        }
    }

    public Optional<String> parameter(String name) {
        return NvSet.text(instanceAttributes, name);
    }

    public Optional<String> meta(String name) {
        return NvSet.text(metaAttributes, name);
    }

    /// The name of the guest node that it makes, by its `remote-node` meta attribute. Pacemaker never inherits or shares that.
    public Optional<String> guestNode() {
        return meta("remote-node");
    }

    public Primitive withAgent(AgentName newAgent) {
        return new Primitive(id, name, newAgent, template, description, instanceAttributes, metaAttributes, utilization, operationSet,
                machine, wiring, foreign, times);
    }

    public Primitive withTemplate(Optional<String> newTemplate) {
        return new Primitive(id, name, agent, newTemplate, description, instanceAttributes, metaAttributes, utilization, operationSet,
                machine, wiring, foreign, times);
    }

    @Override
    public Primitive withInstanceAttributes(List<NvSet> newInstanceAttributes) {
        return new Primitive(id, name, agent, template, description, newInstanceAttributes, metaAttributes, utilization, operationSet,
                machine, wiring, foreign, times);
    }

    @Override
    public Primitive withMetaAttributes(List<NvSet> newMetaAttributes) {
        return new Primitive(id, name, agent, template, description, instanceAttributes, newMetaAttributes, utilization, operationSet,
                machine, wiring, foreign, times);
    }

    public Primitive withOperationSet(Operations newOperationSet) {
        return new Primitive(id, name, agent, template, description, instanceAttributes, metaAttributes, utilization, newOperationSet,
                machine, wiring, foreign, times);
    }

    public Primitive withMachine(Optional<ElementId> newMachine) {
        return new Primitive(id, name, agent, template, description, instanceAttributes, metaAttributes, utilization, operationSet,
                newMachine, wiring, foreign, times);
    }

    public Primitive withWiring(Optional<Wiring> newWiring) {
        return new Primitive(id, name, agent, template, description, instanceAttributes, metaAttributes, utilization, operationSet, machine,
                newWiring, foreign, times);
    }

    public Primitive withTimes(TypicalTimes newTimes) {
        return new Primitive(id, name, agent, template, description, instanceAttributes, metaAttributes, utilization, operationSet, machine,
                wiring, foreign, newTimes);
    }

    /// Of the id alone: primitives are keys of maps, and hashing all their values is dear.
    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
