package org.quorate.rules.fencing.devices;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.model.NvSet;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

final class Fen10OneControllerOneNode extends BuiltInRule {

    Fen10OneControllerOneNode() {
        super(declare("FEN-10").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.FENCING)
                .traits(Trait.INEFFECTIVE_DEVICE, Trait.WRONG_TARGET).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<FenceDevice>> byController = facts.fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.CONTROLLER && device.address().isPresent())
                .collect(Collectors.groupingBy(Fen10OneControllerOneNode::controller, LinkedHashMap::new, Collectors.toList()));
        Stream<Problem> ofAddresses =
                byController.values().stream().flatMap(same -> same.stream().map(FenceDevice::targets).distinct().count() > 1
                        ? Stream.of(problem(facts, same)) : same.stream().flatMap(device -> forSeveral(facts, device).stream()));
        return Stream.concat(ofAddresses, facts.fencing().devices().stream().flatMap(device -> oneCable(facts, device).stream()));
    }

    /// The agent uses the cable of the node that runs it, so one device can serve two nodes that reset each other.
    ///
    /// Source: fence-agents agents/rcd_serial/fence_rcd_serial.py
    private static Optional<Problem> oneCable(Facts facts, FenceDevice device) {
        if (device.agent() != FenceAgent.CONTROLLER || !AgentCatalogue.bundled().hasParameter(device.primitive().agent(), "serial_port")) {
            return Optional.empty();
        }
        List<String> nodes = targetNodes(facts, device);
        Optional<String> text = nodes.size() > 2 ? Optional.of("uses one reset cable for " + Names.listed(nodes, 3))
                : nodes.stream().flatMap(target -> sharedCable(facts, device, target).stream()).findFirst();
        return text.map(each -> Problem.of("%s %s.".formatted(device.name(), each), device.primitive().id()).withCase("cable")
                .because("The agent resets the host at the end of the cable, whichever node must be fenced."));
    }

    private static Optional<String> sharedCable(Facts facts, FenceDevice device, String target) {
        List<String> executors = FencePaths.of(facts).executors(device).stream().map(Node::name)
                .filter(name -> !name.equals(target)).toList();
        return executors.size() < 2 ? Optional.empty()
                : Optional.of("can run on %s, but only one node has the reset cable to %s".formatted(Names.listed(executors, 3), target));
    }

    private static List<String> targetNodes(Facts facts, FenceDevice device) {
        return device.targets().stream().filter(target -> facts.nodes().find(target).isPresent()).toList();
    }

    /// A host map, `pcmk_host_argument` and rules can each give another controller for each node.
    private static Optional<Problem> forSeveral(Facts facts, FenceDevice device) {
        List<String> nodes = targetNodes(facts, device);
        boolean varies = !device.ports().isEmpty() && !ignoresPorts(device)
                || device.primitive().parameter("pcmk_host_argument").isPresent()
                || device.primitive().instanceAttributes().stream().anyMatch(set -> set.rule().isPresent());
        return nodes.size() < 2 || varies ? Optional.empty() : Optional.of(Problem.of("%s uses one BMC (%s) for %s."
                .formatted(device.name(), device.address().orElseThrow(), Names.listed(nodes, 3)), device.primitive().id())
                .at(device.addressParameter())
                .because("The BMC always powers off the same host, whichever node must be fenced."));
    }

    /// An agent that has `port_as_ip` reads a port only as its address, and only if that parameter is set.
    private static boolean ignoresPorts(FenceDevice device) {
        String parameter = "port_as_ip";
        return AgentCatalogue.bundled().hasParameter(device.primitive().agent(), parameter)
                && Stream.of(parameter, "port-as-ip").noneMatch(name -> NvSet.names(device.primitive().instanceAttributes(), name));
    }

    private static String controller(FenceDevice device) {
        return device.address().orElseThrow() + FenceEndpoint.bmcSelector(device.primitive());
    }

    private static Problem problem(Facts facts, List<FenceDevice> same) {
        String address = same.getFirst().address().orElseThrow();
        Problem problem = Problem.of(Names.listed(same.stream().map(FenceDevice::name).toList()) + " use the same BMC ("
                + address + ") for different nodes.", Stream.concat(same.stream().map(device -> device.primitive().id()),
                        Targets.hosts(facts, same.stream().flatMap(device -> device.targets().stream()).toList()).stream()).toList())
                .atValue(address)
                .because("Fencing one of these nodes powers off the wrong host.");
        for (FenceDevice device : same) {
            for (String drawn : drawnAddress(facts, device).filter(other -> !other.equals(address)).stream().toList()) {
                problem = problem.fix(ResourceRemedy.setParameter(device.primitive(), device.addressParameter(), drawn));
            }
        }
        return problem;
    }

    private static Optional<String> drawnAddress(Facts facts, FenceDevice device) {
        return device.targets().size() != 1 ? Optional.empty() : facts.nodes().find(device.targets().iterator().next())
                .flatMap(facts.fenceWiring()::controllerAddress);
    }
}
