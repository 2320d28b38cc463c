package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.ClusterElement;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Words what must happen around work that takes hardware off its power or its network. A node that fails unannounced is fenced.
///
/// Stopping a node moves its resources and guest nodes away first. Unlike standby, it also takes the node out of the membership.
///
/// @param facts those of the earlier design
record SafeShutdown(Facts facts) {

    /// The pcs commands that stop and start something, in the order in which the kinds must stop.
    private enum Procedure {
        MANAGED_VM("VM resource", "resource disable %s --wait", "resource enable %s --wait"),
        REMOTE_NODE("remote node", "resource disable %s --wait", "resource enable %s --wait"),
        CLUSTER_NODE("cluster node", "cluster stop %s", "cluster start %s --wait");

        private final String noun;
        private final String commands;

        Procedure(String noun, String stop, String start) {
            this.noun = noun;
            commands = "pcs %s first, and pcs %s afterwards.".formatted(stop, start);
        }

        String commands(String arguments) {
            return commands.replace("%s", arguments);
        }
    }

    /// @param sentences each with a leading space
    /// @param caution   says that the whole cluster stops, or may have to
    record Precautions(String sentences, Optional<String> caution) {}

    /// @param isPoweredOff false if the objects only lose a network connection
    /// @param isTogether   false if they are worked on one at a time
    Precautions around(List<Element> objects, boolean isPoweredOff, boolean isTogether) {
        Map<Procedure, List<String>> stops = new EnumMap<>(Procedure.class);
        List<String> vms = new ArrayList<>();
        List<Element> others = new ArrayList<>();
        for (Element object : objects) {
            if (!addStops(object, stops, vms) && !(object instanceof VirtualMachine)) {
                others.add(object);
            }
        }
        List<PlannedOutage> outages = (isTogether ? Stream.of(others) : others.stream().map(List::of))
                .map(down -> new PlannedOutage(facts, down.stream().map(Element::id).toList())).toList();
        outages.forEach(outage -> outage.machines().forEach(machine -> addStops(machine, stops, vms)));
        String names = others.isEmpty() ? "" : Ranges.all(others.stream().map(Element::name).toList());
        boolean stopsAll = outages.stream().anyMatch(PlannedOutage::needsClusterStop);
        if (stopsAll) {
            stops.clear();
        }
        StringBuilder text = new StringBuilder();
        stops.forEach((procedure, stopped) -> text.append(objects.size() == 1 || isTogether
                ? " Run " + procedure.commands(ShellQuoting.words(stopped)) : ofSeveral(procedure, stopped)));
        if (isPoweredOff && !vms.isEmpty()) {
            text.append(" Shut down or migrate the %s %s before the work on the host.".formatted(Count.form(vms.size(), "VM", "VMs"),
                    Ranges.all(vms)));
        }
        Optional<String> caution = Optional.empty();
        if (stopsAll) {
            text.append(" The cluster needs %s, so run %s".formatted(names, Procedure.CLUSTER_NODE.commands("--all")));
            caution = Optional.of("The work on %s stops the whole cluster.".formatted(names));
        } else if (!outages.stream().allMatch(PlannedOutage::isPredictable)) {
            text.append(" Unless the cluster survives a failure of %s, run %s".formatted(names, Procedure.CLUSTER_NODE.commands("--all")));
            caution = Optional.of("The work on %s can require a stop of the whole cluster.".formatted(names));
        }
        return new Precautions(text.toString(), caution);
    }

    /// Returns whether the cluster uses the object, or a VM on it.
    ///
    /// @param vms gets the VMs on the object that the cluster does not manage
    private boolean addStops(Element object, Map<Procedure, List<String>> stops, List<String> vms) {
        boolean isOfCluster = addStop(machine(object), stops);
        for (VirtualMachine vm : facts.topology().all(VirtualMachine.class).toList()) {
            if (vm.host().equals(Optional.of(object.id())) && resource(vm.id()).isEmpty()) {
                isOfCluster |= addStop(vm.id(), stops);
                if (!vms.contains(vm.name())) {
                    vms.add(vm.name());
                }
            }
        }
        return isOfCluster;
    }

    private static String ofSeveral(Procedure procedure, List<String> names) {
        String argument = names.size() == 1 ? ShellQuoting.word(names.getFirst()) : "NAME";
        return " For the %s %s, run %s".formatted(Count.form(names.size(), procedure.noun, procedure.noun + "s"), Ranges.all(names),
                procedure.commands(argument));
    }

    /// A node stands for its machine, if the design has none.
    private ElementId machine(Element object) {
        return object instanceof ClusterElement ? facts.nodes().find(object.name()).map(Node::element).orElse(object.id()) : object.id();
    }

    /// Returns whether the cluster uses the machine. A disabled resource needs no stop, and must not be enabled.
    private boolean addStop(ElementId machine, Map<Procedure, List<String>> stops) {
        Optional<Node> node = facts.nodes().all().stream().filter(each -> each.kind() != Node.Kind.GUEST)
                .filter(each -> each.element().equals(machine) || each.machine().equals(Optional.of(machine))).findFirst();
        Optional<String> name = node.map(Node::name).or(() -> resource(machine).map(Primitive::name));
        Procedure procedure = node.map(each -> each.isClusterNode() ? Procedure.CLUSTER_NODE : Procedure.REMOTE_NODE)
                .orElse(Procedure.MANAGED_VM);
        name.filter(each -> procedure == Procedure.CLUSTER_NODE || RemoteNodeSteps.letsRun(facts, each))
                .filter(each -> !stops.getOrDefault(procedure, List.of()).contains(each))
                .ifPresent(each -> stops.computeIfAbsent(procedure, _ -> new ArrayList<>()).add(each));
        return name.isPresent();
    }

    Optional<Primitive> resource(ElementId vm) {
        return facts.topology().all(Primitive.class)
                .filter(each -> !facts.isRemoteConnection(each) && each.machine().equals(Optional.of(vm)))
                .findFirst();
    }
}
