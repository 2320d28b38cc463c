package org.quorate.rules.fencing;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FencingDraft;
import org.quorate.fencing.Outlets;
import org.quorate.finding.Fix;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Names;

/// The fixes that change the targets of fence devices and the fencing levels.
public final class FenceRemedy {

    private FenceRemedy() {
    }

    /// Offers to take a name from a device's targets. The last device stays, since nothing starts without one; while a cluster node has
    /// no other device, or a node has only a last resort, a person decides whether this one goes or was meant for that node.
    public static Problem offerRemoval(Problem problem, Facts facts, FenceDevice device, String name) {
        Edit removal = TargetRemedy.remove(device, name);
        boolean goes = isOnlyTarget(device, name);
        if (goes && facts.fencing().devices().size() == 1 && !facts.fencing().isByWatchdog()) {
            return problem;
        }
        boolean needed = goes && (!facts.nodes().clusterNodes().stream().allMatch(facts.fencing()::isCovered)
                || facts.nodes().all().stream().anyMatch(node -> !node.name().equalsIgnoreCase(name) && lacksItsLike(facts, device, name, node)));
        return needed || problem.fixes().stream().anyMatch(Fix::choice) ? problem.choice(removal) : problem.fix(removal);
    }

    /// Whether a node has only a last resort where others have a device like this one, and nothing says that this one is not its own.
    ///
    /// @param name what the device is asked for
    public static boolean lacksItsLike(Facts facts, FenceDevice device, String name, Node node) {
        return node.kind() != Node.Kind.GUEST && !device.agent().isLastResort() && (node.isClusterNode() || device.agent() != FenceAgent.FABRIC)
                && facts.fencing().covering(node.name()).allMatch(each -> each.agent().isLastResort())
                && facts.fencing().devices().stream().anyMatch(each -> !each.equals(device) && each.agent() == device.agent())
                && facts.topology().find(node.machine(), Host.class)
                .filter(host -> facts.fenceWiring().misses(device, name, host)).isEmpty();
    }

    /// Whether a node has further levels, and all of them are last resorts.
    public static boolean leavesLastResort(Facts facts, String node, FencingLevel without) {
        List<String> left = facts.fencing().levels(node).stream().filter(level -> !level.equals(without)).flatMap(level -> level.devices().stream()).toList();
        return !left.isEmpty() && left.stream().allMatch(name -> isLastResort(facts, name));
    }

    private static boolean isLastResort(Facts facts, String device) {
        return facts.fencing().device(device).map(found -> found.agent().isLastResort()).orElse(device.equals(Fencing.WATCHDOG));
    }

    /// Offers to take a device out of a level. A level that keeps others then reports success with less done, such as one of two power
    /// supplies cut: that is for a person to decide. So is the end of a level after which only a last resort comes.
    public static Problem offerRemoval(Problem problem, Facts facts, FencingLevel level, String device) {
        List<String> others = level.devices().stream().filter(name -> !name.equals(device)).toList();
        List<String> weakened = !others.isEmpty() || isLastResort(facts, device) ? List.of() : facts.nodes().all().stream().map(Node::name)
                .filter(node -> facts.fencing().levels(node).contains(level) && leavesLastResort(facts, node, level)).toList();
        if (!weakened.isEmpty()) {
            Optional<Edit> instead = facts.fencing().covering(weakened.getFirst())
                    .filter(each -> problem.fixes().isEmpty() && !each.agent().isLastResort()
                            && weakened.stream().allMatch(node -> each.reach(node) == FenceDevice.Reach.YES && !each.sharesPort(node)))
                    .findFirst().map(each -> setDevices("Change " + device + " to " + each.name() + " in " + level.name(), level,
                            List.of(each.name())));
            return instead.map(problem::choice).orElse(problem).choice(removeLevel(level));
        }
        return others.isEmpty() ? problem.fix(removeLevel(level))
                : problem.choice(setDevices("Remove " + device + " from " + level.name(), level, others));
    }

    private static boolean isOnlyTarget(FenceDevice device, String node) {
        return TargetRemedy.targets(device).remove(node).isEmpty();
    }

    /// What would cover a node: a device that takes further names, or a new device like one that works on a management
    /// controller, where the address of the node's own controller is known, or else its outlets.
    public static List<Edit> cover(Facts facts, Node node) {
        Stream<Edit> lists = facts.fencing().devices().stream().filter(device -> device.enabled() && takesNames(device, node))
                .flatMap(device -> TargetRemedy.add(device, node.name()).stream()).map(edit -> edit.completed(FencingBuilder::complete));
        Optional<String> address = facts.fenceWiring().controllerAddress(node)
                .filter(free -> facts.fencing().devices().stream().noneMatch(device -> device.address().filter(free::equals).isPresent()));
        Stream<Edit> copies = facts.fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.CONTROLLER && device.enabled() && device.targets().size() == 1)
                .filter(device -> Stream.of("username", "login").anyMatch(name -> NvSet.names(device.primitive().instanceAttributes(), name)))
                .limit(1)
                .flatMap(device -> address.stream().map(ip -> withWatchdog(facts, device, node, withOutlets(facts, node, copy(device, node, ip)))));
        List<Edit> edits = Stream.concat(copies, lists).toList();
        return edits.isEmpty() && hasFencingPdus(facts, node) && !hasMappedOutlet(facts, node) ? List.of(mapOutlets(facts, node)) : edits;
    }

    /// Whether a device maps an outlet of the node's host already, for example to the node's former name.
    private static boolean hasMappedOutlet(Facts facts, Node node) {
        Host host = facts.topology().find(node.machine(), Host.class).orElseThrow();
        for (FenceDevice device : facts.fencing().devices()) {
            List<String> own = facts.fenceWiring().pdu(device).map(pdu -> Outlets.on(pdu, host)).orElse(List.of());
            if (device.ports().values().stream().flatMap(List::stream).anyMatch(own::contains)) {
                return true;
            }
        }
        return false;
    }

    private static Edit mapOutlets(Facts facts, Node node) {
        Host host = facts.topology().find(node.machine(), Host.class).orElseThrow();
        List<String> outlets = Outlets.pdusOf(host, facts.topology()).stream()
                .map(pdu -> "outlet %s of %s".formatted(String.join(", ", Outlets.on(pdu, host)), pdu.name())).toList();
        return Edit.of("Map %s to %s".formatted(node.name(), Names.listed(outlets)),
                design -> new FencingBuilder(design).addOutlets(List.of(node)).build());
    }

    /// Whether all outlets of a node are known, and each of its PDUs already fences other nodes.
    private static boolean hasFencingPdus(Facts facts, Node node) {
        List<Pdu> pdus = facts.topology().find(node.machine(), Host.class).map(host -> Outlets.pdusOf(host, facts.topology())).orElse(List.of());
        List<Pdu> fencing = facts.fencing().devices().stream().filter(device -> device.enabled() && device.agent() == FenceAgent.OUTLET)
                .flatMap(device -> facts.fenceWiring().pdu(device).stream()).toList();
        return !pdus.isEmpty() && fencing.containsAll(pdus);
    }

    private static Edit withOutlets(Facts facts, Node node, Edit copy) {
        return !hasFencingPdus(facts, node) ? copy : Edit.of(copy.label() + ", and a level for its PDUs",
                design -> new FencingBuilder(copy.apply(design)).addOutlets(List.of(node)).build());
    }

    /// A node joins the list of the watchdog device where its like is in it, and only if its host is known to have a watchdog.
    private static Edit withWatchdog(Facts facts, FenceDevice like, Node node, Edit copy) {
        boolean has = facts.topology().find(node.machine(), Host.class).flatMap(Host::watchdog).isPresent();
        return facts.fencing().device(Fencing.WATCHDOG)
                .filter(device -> has && device.agent() == FenceAgent.WATCHDOG && device.enabled() && facts.fencing().isByWatchdog()
                        && device.reach(node.name()) == FenceDevice.Reach.NO && device.targets().containsAll(like.targets()))
                .map(_ -> Edit.of(copy.label() + ", and add the node to the watchdog device",
                        design -> new FencingBuilder(copy.apply(design)).addWatchdog(List.of(node)).build())).orElse(copy);
    }

    private static boolean takesNames(FenceDevice device, Node node) {
        boolean several = switch (device.agent()) {
            case HYPERVISOR, SBD -> true;
            case FABRIC -> node.isClusterNode();
            case CONTROLLER, CHASSIS, OUTLET, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> false;
        };
        return several && device.listed();
    }

    private static Edit copy(FenceDevice device, Node node, String address) {
        String label = "Add a fence device for " + node.name() + " at " + address + ", copied from " + device.name();
        return Edit.of(label, design -> {
            FencingDraft draft = new FencingDraft(design);
            String name = draft.freeName(FenceDevices.nameFor(node.name()));
            Primitive copy = FenceDevices.copy(draft.freeId(Primitive.class, name), name, TargetRemedy.targets(device), node.name(), address);
            return new FencingBuilder(design).addDevice(node, copy).build();
        });
    }

    /// Appends levels to each node.
    public static Edit addLevels(String label, Collection<Node> nodes, Function<Node, List<List<String>>> levels) {
        return Edit.of(label, design -> {
            FencingBuilder builder = new FencingBuilder(design);
            nodes.forEach(node -> levels.apply(node).forEach(devices -> builder.addLevel(node, devices)));
            return builder.build();
        });
    }

    public static Edit setDevices(String label, FencingLevel level, List<String> devices) {
        return Remedy.change(label, level.id(), FencingLevel.class, each -> each.withDevices(devices));
    }

    public static Edit removeLevel(FencingLevel level) {
        return Edit.remove("Remove fencing level " + level.name(), List.of(level.id()));
    }
}
