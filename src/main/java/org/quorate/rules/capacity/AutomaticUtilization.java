package org.quorate.rules.capacity;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.CibBoolean;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.ResourceRemedy;

/// The utilization attributes that VirtualDomain writes on its own resource.
public final class AutomaticUtilization {

    private static final List<String> ATTRIBUTES = List.of("cpu", "host_memory", "hv_memory");
    private static final String SWITCH = "autoset_utilization_";

    private AutomaticUtilization() {
    }

    static List<String> writtenBy(Primitive vm) {
        return ATTRIBUTES.stream().filter(name -> vm.parameter(SWITCH + name).filter(CibBoolean::isFalse).isEmpty()).toList();
    }

    /// Returns the VMs whose agent writes any.
    public static List<Primitive> writers(Facts facts) {
        return Capacity.of(facts).vms().filter(vm -> facts.agent(vm).is(AgentTrait.LIBVIRT) && !writtenBy(vm).isEmpty()).toList();
    }

    /// Returns empty if there are no writers.
    public static Optional<Edit> disabling(List<Primitive> writers) {
        return disabling(writers, ATTRIBUTES);
    }

    /// The same for some of the attributes.
    static Optional<Edit> disabling(List<Primitive> writers, List<String> attributes) {
        return writers.stream()
                .flatMap(vm -> writtenBy(vm).stream().filter(attributes::contains)
                        .map(name -> ResourceRemedy.setParameter(vm, SWITCH + name, "false")))
                .reduce((first, next) -> new Edit("Disable automatic utilization in VirtualDomain", first.mergeKey(),
                        first.then(next)::apply));
    }
}
