package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.QdeviceTimes;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.whatif.ObjectGap.Subjects;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.PathCaveats;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Lists what a prediction depends on beyond the configuration: agent decisions, node state, operator actions and client needs.
public final class PredictionCaveats {

    private PredictionCaveats() {
    }

    /// Returns each assumption of some outcomes once.
    static Stream<Gap> in(Facts facts, List<Outcome> outcomes) {
        return Stream.of(ObjectGap.merged(Stream.concat(ofMachines(facts), outcomes.stream().flatMap(each -> ofObjects(facts, each)))),
                PathCaveats.ofInterfaces(facts, moved(facts, outcomes)), MissingSiteLinks.of(facts).gap().stream(),
                ofLateVote(facts).stream(),
                outcomes.stream().flatMap(each -> ofCluster(facts, each)).distinct()).flatMap(gaps -> gaps);
    }

    private static Stream<ObjectGap> ofObjects(Facts facts, Outcome outcome) {
        return Stream.of(machineNames(facts, outcome), ofAgents(facts, outcome), ReplicaCaveats.gaps(facts, outcome), ofOperators(outcome),
                ofCycles(facts, outcome), ofTargets(facts, outcome), RecoveryCaveats.ofClouds(facts, outcome),
                ofHypervisors(facts, outcome), ReplicaCaveats.ofScores(facts, outcome)).flatMap(gaps -> gaps);
    }

    private static Stream<Gap> ofCluster(Facts facts, Outcome outcome) {
        return Stream.of(PathCaveats.ofClients(facts, outcome.after()), ofPower(facts.topology(), outcome).stream(),
                PathCaveats.ofLinks(facts, outcome.after()), ofZones(facts, outcome), RecoveryCaveats.in(facts, outcome),
                ColdStartCaveats.gaps(outcome), RemoteConsequences.gaps(facts, outcome), ofStorage(facts, outcome::isDown).stream(),
                PathCaveats.ofQnetd(facts, outcome.partitions(), outcome.after()).stream(), RemoteResets.gap(facts, outcome).stream())
                .flatMap(gaps -> gaps);
    }

    /// Returns the limit of the predictions if the vote of qnetd can come after Corosync has stopped waiting for it.
    public static Optional<Gap> ofLateVote(Facts facts) {
        return facts.topology().quorumDevice().map(QdeviceTimes::of)
                .filter(times -> times.longestSilence() > facts.totem().detection() + times.syncTimeout())
                .map(times -> new Gap("whether qnetd votes within sync_timeout", "yes; otherwise quorum is lost until it votes",
                        ("qnetd can take %s to notice a lost node, which outlasts sync_timeout: assuming that it votes in time. Otherwise, "
                                + "nodes that need the vote lose quorum until it comes. Lower the timeout of the quorum device")
                                .formatted(Durations.seconds(times.longestSilence()))));
    }

    private static Stream<ObjectGap> ofMachines(Facts facts) {
        boolean hasHosts = facts.topology().all(Host.class).findAny().isPresent();
        return facts.nodes().clusterNodes().stream().filter(node -> hasHosts && node.machine().isEmpty())
                .map(node -> new ObjectGap(List.of("machine"), node.name(), PredictionCaveats::unlinked));
    }

    private static Gap unlinked(Subjects nodes) {
        return new Gap("the machine of " + nodes.all(), "none of the hosts of the design",
                "%s %s not linked to a host: assuming that no host in the design runs %s".formatted(nodes.some(), nodes.form("is", "are"),
                        nodes.form("it", "them")));
    }

    private static Stream<ObjectGap> ofOperators(Outcome outcome) {
        return outcome.after().former().stream().filter(each -> outcome.after().up().contains(each.node()))
                .map(each -> new ObjectGap(List.of("former primary", each.node(), each.until()), each.resource(),
                        resources -> formerPrimary(resources, each.node(), each.until())));
    }

    private static Gap formerPrimary(Subjects resources, String node, String until) {
        return new Gap("whether an administrator has recovered the former primary of %s on %s".formatted(resources.all(), node),
                "no; it stays stopped until " + until,
                "The former primary of %s on %s needs manual recovery: assuming that it stays stopped until %s".formatted(resources.some(),
                        node, until));
    }

    /// Returns one assumption for all remote nodes that sbd fences in these outcomes.
    static Optional<Gap> ofRemoteSbd(Facts facts, List<Outcome> outcomes) {
        Set<String> fenced = outcomes.stream().flatMap(outcome -> outcome.fenced().stream()).filter(FencingOutcome::possible)
                .filter(each -> each.devices().stream().anyMatch(device -> needsSbd(facts, device))).map(FencingOutcome::node)
                .collect(Collectors.toSet());
        return RemoteWatchdogs.assumption(facts,
                facts.nodes().of(Node.Kind.REMOTE).map(Node::name).filter(fenced::contains).toList());
    }

    private static boolean needsSbd(Facts facts, String device) {
        return device.equals(Fencing.WATCHDOG) || facts.fencing().device(device).filter(each -> each.agent() == FenceAgent.SBD).isPresent();
    }

    /// When a feed or a PDU is dead, what hangs on nothing that is known stays alive, perhaps only for that reason.
    private static Optional<Gap> ofPower(Topology topology, Outcome outcome) {
        List<Element> causes = outcome.dead().stream().filter(death -> death.cause().isEmpty())
                .flatMap(death -> topology.find(death.part().element()).stream()).toList();
        boolean feed = causes.stream().anyMatch(PowerFeed.class::isInstance);
        if (!feed && causes.stream().noneMatch(Pdu.class::isInstance)) {
            return Optional.empty();
        }
        List<String> open = topology.elements().stream().filter(element -> switch (element) {
            case Pdu pdu -> feed && pdu.feed().isEmpty();
            case Equipment equipment -> equipment.supplies().stream().anyMatch(supply -> supply.source().isEmpty());
            default -> false;
        }).map(Element::name).toList();
        return open.isEmpty() ? Optional.empty()
                : Optional.of(new Gap("what feeds " + Names.listed(open, 4), "something that never fails",
                        "The power source of %s is unknown: assuming that it does not fail".formatted(Names.listed(open, 4))));
    }

    /// Pacemaker asks a device without a host list for its targets. The machine's name is a caveat of its own.
    private static Stream<ObjectGap> ofTargets(Facts facts, Outcome outcome) {
        return outcome.fenced().stream().filter(FencingOutcome::possible)
                .flatMap(each -> each.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                        .filter(device -> facts.nodes().find(each.node()).filter(device::isUnknownFor).isPresent())
                        .filter(device -> !device.asksForNameOf(each.node()))
                        .map(device -> new ObjectGap(List.of("targets", device.name()), each.node(),
                                nodes -> targets(device.name(), nodes))));
    }

    private static Gap targets(String device, Subjects nodes) {
        return new Gap("whether %s can fence %s".formatted(device, nodes.all()), "yes; if the device does not list the node, fencing fails",
                "The targets of %s are unknown: assuming that they include %s. Otherwise, fencing fails".formatted(device, nodes.some()));
    }

    /// A storage that is down may hold the data of resources that are linked to no storage, or serve resources that do not name it.
    public static Optional<Gap> ofStorage(Facts facts, Predicate<Part> isDown) {
        if (facts.topology().all(SharedStorage.class).noneMatch(each -> isDown.test(Part.of(each.id())))) {
            return Optional.empty();
        }
        StorageUse use = StorageUse.of(facts);
        List<String> down = use.withUnknownImpact().stream().filter(each -> isDown.test(Part.of(each.id()))).map(Element::name).toList();
        List<String> unlinked = use.unlinked().stream().map(Element::name).toList();
        return down.isEmpty() ? Optional.empty()
                : unlinked.isEmpty() ? Optional.of(new Gap("what uses " + Names.listed(down, 4), "nothing",
                        "No resource is linked to %s: assuming that no service depends on the storage".formatted(Names.listed(down, 4))))
                : Optional.of(new Gap("whether the data of %s is on %s".formatted(Names.listed(unlinked, 4), Names.listed(down, 4)),
                        "no; no volume is linked to " + Count.form(unlinked.size(), "this resource", "these resources"),
                        "No volume is linked to %s: assuming that the data is not on %s".formatted(Names.listed(unlinked, 4),
                                Names.listed(down, 4))));
    }

    /// A node that has failed may have failed with a hypervisor that the design does not name.
    private static Stream<ObjectGap> ofHypervisors(Facts facts, Outcome outcome) {
        List<ObjectGap> gaps = new ArrayList<>();
        for (FencingOutcome each : outcome.fenced()) {
            Optional<FenceDevice> manager = each.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                    .filter(device -> device.agent() == FenceAgent.HYPERVISOR && Platform.of(device.behaviour()).isEmpty()).findFirst();
            if (each.possible() && manager.isPresent() && outcome.isDown(Part.of(each.element())) && lacksHost(facts, each.node())) {
                String device = manager.get().name();
                gaps.add(new ObjectGap(List.of("hypervisor", device), each.node(), nodes -> hypervisor(nodes, device)));
            }
        }
        return gaps.stream();
    }

    private static Gap hypervisor(Subjects nodes, String device) {
        return new Gap("whether the hypervisor of %s is up".formatted(nodes.all()), "yes; otherwise fencing fails",
                "The hypervisor of %s is unknown: assuming that it is up. Otherwise, %s fails".formatted(nodes.some(), device));
    }

    private static boolean lacksHost(Facts facts, String node) {
        return facts.nodes().find(node).flatMap(each -> facts.topology().find(each.machine(), VirtualMachine.class))
                .flatMap(VirtualMachine::host).isEmpty();
    }

    private static Stream<Gap> ofZones(Facts facts, Outcome outcome) {
        return outcome.fenced().stream().filter(FencingOutcome::possible)
                .flatMap(each -> each.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                        .flatMap(device -> facts.nodes().find(each.node())
                                .flatMap(node -> CloudZones.assumption(facts, device, node, outcome::isDown)).stream()));
    }

    /// Many controllers refuse to cycle a machine that is off.
    private static Stream<ObjectGap> ofCycles(Facts facts, Outcome outcome) {
        return outcome.fenced().stream().filter(FencingOutcome::possible).flatMap(each -> each.devices().stream()
                .flatMap(name -> facts.fencing().device(name).stream())
                .filter(device -> device.primitive().parameter("method").filter("cycle"::equalsIgnoreCase).isPresent())
                .map(device -> new ObjectGap(List.of("cycle", device.name()), each.node(), nodes -> cycle(device.name(), nodes))));
    }

    private static Gap cycle(String device, Subjects nodes) {
        return new Gap("whether %s (method=cycle) fences %s while that is off".formatted(device, nodes.all()),
                "yes; many controllers refuse, and then nothing is recovered",
                ("%s uses method=cycle: assuming that it can fence %s while the host is powered off. "
                        + "Many BMCs refuse this, which blocks recovery").formatted(device, nodes.some()));
    }

    private static Stream<ObjectGap> ofAgents(Facts facts, Outcome outcome) {
        return outcome.fates().stream().filter(fate -> fate.turn() == Turn.RESTARTED && fate.role().before() && fate.role().after())
                .map(Fate::resource).filter(name -> facts.resources().find(name).orElse(null) instanceof Primitive)
                .filter(name -> outcome.after().replication().known(name).isEmpty())
                .map(name -> new ObjectGap(List.of("preferred instance"), name, PredictionCaveats::preferredInstance));
    }

    private static Gap preferredInstance(Subjects resources) {
        return new Gap("which instance of %s its agent prefers after the failure".formatted(resources.all()),
                "the one that was promoted; many agents have another one take over",
                "The agent of %s chooses the instance to promote: assuming the same instance as before. Many agents choose another one"
                        .formatted(resources.some()));
    }

    /// Returns the primitives that move to each node.
    private static Map<Node, Set<Primitive>> moved(Facts facts, List<Outcome> outcomes) {
        Map<Node, Set<Primitive>> moved = new LinkedHashMap<>();
        for (Fate fate : outcomes.stream().flatMap(outcome -> outcome.fates(Turn.MOVED)).toList()) {
            Optional<Node> node = fate.to().flatMap(facts.nodes()::find);
            if (node.isPresent() && facts.resources().find(fate.resource()).orElse(null) instanceof Primitive primitive) {
                moved.computeIfAbsent(node.get(), _ -> new LinkedHashSet<>()).add(primitive);
            }
        }
        return moved;
    }

    /// A CIB does not say what the virtual machines of its nodes are called.
    private static Stream<ObjectGap> machineNames(Facts facts, Outcome outcome) {
        return outcome.fenced().stream().filter(FencingOutcome::possible)
                .filter(each -> facts.topology().all(VirtualMachine.class).noneMatch(machine -> machine.name().equals(each.node())))
                .flatMap(each -> each.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                        .filter(device -> device.asksForNameOf(each.node()))
                        .map(device -> new ObjectGap(List.of("VM name", device.name()), each.node(),
                                nodes -> machineName(nodes, device.name()))));
    }

    private static Gap machineName(Subjects nodes, String device) {
        return new Gap("the name of %s's virtual machine for %s".formatted(nodes.all(), device), nodes.all(),
                nodes.form("The VM name of %1$s is unknown: assuming that %2$s finds it as %1$s",
                        "The VM names of %1$s are unknown: assuming that %2$s finds them by their node names")
                        .formatted(nodes.some(), device));
    }
}
