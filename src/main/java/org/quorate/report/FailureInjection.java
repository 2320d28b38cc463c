package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;

/// Describes the steps that cause an event on a real cluster.
final class FailureInjection {

    /// the machine dies and keeps its power, so that its management controller answers
    private static final String CRASH = "echo c > /proc/sysrq-trigger";

    private final Review review;
    private final ClusterCommands commands;
    private final NetworkSteps network;

    FailureInjection(Review review) {
        this.review = review;
        commands = ClusterCommands.of(review.facts());
        network = new NetworkSteps(review.facts());
    }

    /// @param earlier what was done before it, in its order
    /// @param placement the node of each running instance before it
    List<Deed> of(Event event, List<Event> earlier, Map<String, String> placement) {
        return switch (event) {
            case Event.Return(Part part) when earlier.lastIndexOf(new Event.Shutdown(part)) > earlier.lastIndexOf(event) ->
                    List.of(Deed.command(commands.start(name(part))));
            case Event.Crash(Part part, var at) -> crash(part, at, placement);
            case Event.Fail(Part part) when part.aspect() == Part.Aspect.LINK -> network.cutLink(name(part), part.number());
            case Event.Fail(Part part) -> List.of(fail(part));
            case Event.Standby(String node, boolean on) ->
                    List.of(Deed.command(commands.standby(node, on)));
            case Event.Maintenance(String node, boolean on) ->
                    List.of(Deed.command(commands.maintenance(node, on)));
            case Event.Shutdown(Part node) -> List.of(Deed.command(commands.stop(name(node))));
            case Event.Ticket(String name, boolean granted) ->
                    List.of(Deed.command("crm_ticket --ticket %s --%s --force".formatted(word(name), granted ? "grant" : "revoke")));
            case Event.Split split -> network.split(split, earlier);
            case Event.Move(String resource, String node) -> move(resource, node);
            case Event.ColdStart(var without) -> List.of(Deed.byHand("Power off all equipment at the same time, without a shutdown."),
                    Deed.byHand("Restore the power%s. Count the time from when the cluster nodes have booted."
                            .formatted(without.map(part -> ", but keep %s switched off".formatted(name(part))).orElse(""))));
            case Event.Join _ -> network.join(earlier);
            case Event.Return(Part part) when part.aspect() == Part.Aspect.LINK -> network.restoreLink(name(part), part.number());
            case Event.Return(Part part) -> restore(part, earlier);
            case Event.Cut(String resource, String node, boolean on) -> List.of(Deed.byHand(
                    "%s the replication port of %s in the firewall of %s.".formatted(on ? "Block" : "Unblock", resource, node)));
            case Event.Reachability(Unreachable(String address, var node), boolean isLost) -> List.of(Deed.byHand(
                    "%s all traffic to %s in the firewall of %s.".formatted(isLost ? "Block" : "Unblock", address,
                            node.orElse("each node"))));
            case Event.StartFails _, Event.StopFails _ ->
                    List.of(Deed.byHand("Cause this failure manually: " + review.whatIf().words().phrase(event) + "."));
        };
    }

    /// The constraint must be cleared, or it would decide the next failover. crm_resource works the same on every distribution.
    private List<Deed> move(String name, String node) {
        Resources resources = review.facts().resources();
        Optional<Resource> outermost = resources.find(name).map(resources::outermost);
        boolean isPromotable = outermost.filter(each -> each instanceof Clone clone && clone.isPromotable()).isPresent();
        String command = "crm_resource --resource " + word(outermost.map(Resource::name).orElse(name));
        String role = review.facts().software().pacemaker().isBefore("2.1") ? " --master" : " --promoted";
        Deed move = Deed.command("%s --move --node %s%s".formatted(command, word(node), isPromotable ? role : ""));
        if (!isPromotable && outermost.filter(each -> each instanceof Clone || each instanceof Bundle).isPresent()) {
            move = Deed.byHand("Move an instance of %s to %s: ban it from other nodes with crm_resource --ban.".formatted(name, node));
        }
        return List.of(move, Deed.command("crm_resource --wait"), Deed.command(command + " --clear"));
    }

    private List<Deed> restore(Part part, List<Event> earlier) {
        if (element(part).orElse(null) instanceof QuorumDevice device) {
            return List.of(Deed.command(device.host().orElse(device.name()), "systemctl start corosync-qnetd"));
        }
        if (!isNode(part)
                && element(part).filter(each -> each instanceof Host || (each instanceof VirtualMachine vm && vm.isInZone())).isEmpty()) {
            return List.of(Deed.byHand("Return %s to service.".formatted(name(part))));
        }
        String node = review.facts().nodes().on(part.element()).map(Node::name).orElse(name(part));
        return Stream.concat(network.afterRestart(node, earlier).stream(), Stream.of(Deed.byHand(
                "Wait until %s has rebooted, or power it on if it stays off. Then start its cluster services.".formatted(name(part)))))
                .toList();
    }

    private Optional<Element> element(Part part) {
        return review.design().topology().find(part.element());
    }

    private String name(Part part) {
        return element(part).map(Element::name).orElse(part.element().value());
    }

    private boolean isNode(Part part) {
        return review.facts().nodes().all().stream().map(Node::element).anyMatch(part.element()::equals);
    }

    /// Ends each running instance of a resource, or only the one on the given node.
    private List<Deed> crash(Part part, Optional<String> at, Map<String, String> placement) {
        Optional<Resource> resource = review.facts().topology().find(part.element(), Resource.class)
                .filter(each -> !(each instanceof Primitive primitive && review.facts().isRemoteConnection(primitive)));
        if (resource.isEmpty()) {
            return List.of(Deed.command(name(part), CRASH));
        }
        if (resource.get() instanceof Bundle bundle && bundle.child().isEmpty()) {
            return List.of(Deed.byHand("Kill the container of %s on %s.".formatted(bundle.name(), at.orElse("its node"))));
        }
        return review.facts().resources().primitives(resource.get()).flatMap(service -> {
            List<String> nodes =
                    placement.entrySet().stream().filter(instance -> Assignment.resource(instance.getKey()).equals(service.name()))
                            .map(Map.Entry::getValue).distinct().toList();
            return at.map(List::of).orElse(nodes.isEmpty() ? List.of("its node") : nodes).stream().map(node -> crash(service, node));
        }).toList();
    }

    private Deed crash(Primitive service, String node) {
        if (service.guestNode().isPresent()) {
            return Deed.command(node, "virsh destroy " + word(domain(service)));
        }
        // a kill would not do: some units have no process, and systemd starts others again before the monitor looks
        return service.agent().standard().equals("systemd") ? Deed.command(node, "systemctl stop " + word(service.agent().type()))
                : ServiceFailure.command(service).map(command -> Deed.command(node, command))
                        .orElseGet(() -> Deed
                                .byHand("Make %s fail on %s: %s.".formatted(service.name(), node, ServiceFailure.manual(service))));
    }

    /// libvirt's name of the machine that a resource runs, which is that of its file
    private static String domain(Primitive vm) {
        return vm.parameter("config").map(file -> file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.xml$", ""))
                .or(vm::guestNode).orElse(vm.name());
    }

    private Deed fail(Part part) {
        String name = name(part);
        return switch (part.aspect()) {
            case CONTROLLER -> Deed.byHand("Unplug the BMC of %s.".formatted(name));
            case API -> Deed.byHand("Block access to the cloud API on all cluster nodes.");
            case SUPPLY -> Deed.byHand("Unplug power cord %d of %s.".formatted(part.number(), name));
            case PORT -> Deed.byHand(DirectCable.at(review.design().topology(), part.element(), part.number())
                    .map(cable -> "Unplug the cable %s.".formatted(cable.phrase()))
                    .orElse("Unplug port %d of %s.".formatted(part.number(), name)));
            case CABLE -> Deed.byHand("Unplug the cable between %s.".formatted(
                    SiteCables.of(review.design().topology()).find(part.element(), part.number()).map(SiteCable::ends)
                            .orElse("the sites")));
            case GATEWAY -> Deed.byHand("Disconnect the gateway of %s.".formatted(name));
            case WHOLE, LINK, POWER, SWITCHES -> switch (element(part).orElse(null)) {
                case Host host -> Deed.command(review.facts().nodes().on(host.id()).map(Node::name).orElse(host.name()), CRASH);
                case VirtualMachine vm when vm.isInZone() ->
                        Deed.command(review.facts().nodes().on(vm.id()).map(Node::name).orElse(vm.name()), CRASH);
                case Site zone when CloudZones.isZone(review.facts(), zone.id()) ->
                        Deed.byHand("Power off all VMs in %s at the same time, without a shutdown.".formatted(name));
                case VirtualMachine vm -> Deed.command(vm.host().flatMap(review.design().topology()::find).map(Element::name)
                        .or(() -> host(vm)).orElse("its host"), "virsh destroy " + word(vm.name()));
                case Primitive device when review.facts().isFenceDevice(device) ->
                        Deed.byHand("Unplug the network cable of the hardware that fence device %s connects to.".formatted(name));
                case Element _ when isNode(part) -> Deed.command(name, CRASH);
                case QuorumDevice device -> Deed.command(device.host().orElse(name), "systemctl stop corosync-qnetd");
                case PowerFeed feed -> Deed.byHand("Power off feed %s.".formatted(feed.name()));
                case Rack _, Site _ -> Deed.byHand("Power off all equipment in %s at the same time.".formatted(name));
                case SiteLink _ -> Deed.byHand("Disconnect site link %s.".formatted(name));
                case Switch _ -> Deed.byHand("Power off switch %s.".formatted(name));
                case null, default -> Deed.byHand("Power off %s.".formatted(name));
            };
        };
    }

    /// where the cluster runs a machine
    private Optional<String> host(VirtualMachine vm) {
        return review.design().topology().all(Primitive.class).filter(each -> each.machine().equals(Optional.of(vm.id()))).findFirst()
                .flatMap(each -> Optional.ofNullable(review.whatIf().running().placement().get(each.name())));
    }
}
