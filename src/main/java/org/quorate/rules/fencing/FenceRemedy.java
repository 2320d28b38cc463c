package org.quorate.rules.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Fencing;
import org.quorate.analysis.Node;
import org.quorate.finding.Fix;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.NaturalId;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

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
                && facts.topology().find(node.machine(), Host.class).filter(host -> facts.fencePaths().wiring().misses(device, name, host)).isEmpty();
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
    /// controller, where the address of the node's own controller is known.
    public static List<Edit> cover(Facts facts, Node node) {
        Stream<Edit> lists = facts.fencing().devices().stream().filter(device -> device.enabled() && takesNames(device, node))
                .flatMap(device -> TargetRemedy.add(device, node.name()).stream());
        Optional<String> address = facts.fencePaths().wiring().controllerAddress(node)
                .filter(free -> facts.fencing().devices().stream().noneMatch(device -> device.address().filter(free::equals).isPresent()));
        Stream<Edit> copies = facts.fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.CONTROLLER && device.enabled() && device.targets().size() == 1)
                .filter(device -> Stream.of("username", "login").anyMatch(name -> NvSet.names(device.primitive().instanceAttributes(), name)))
                .limit(1)
                .flatMap(device -> address.stream().map(ip -> withWatchdog(facts, device, node, copy(device, node.name(), ip))));
        return Stream.concat(copies, lists).toList();
    }

    /// A node joins the list of the watchdog device where its like is in it, and only if its host is known to have a watchdog.
    private static Edit withWatchdog(Facts facts, FenceDevice like, Node node, Edit copy) {
        boolean has = facts.topology().find(node.machine(), Host.class).flatMap(Host::watchdog).isPresent();
        return facts.fencing().device(Fencing.WATCHDOG)
                .filter(device -> has && device.agent() == FenceAgent.WATCHDOG && device.enabled() && facts.fencing().isByWatchdog()
                        && device.reach(node.name()) == FenceDevice.Reach.NO && device.targets().containsAll(like.targets()))
                .flatMap(device -> TargetRemedy.add(device, node.name()))
                .map(adding -> Edit.of(copy.label() + ", and add the node to the watchdog device", copy.then(adding)::apply)).orElse(copy);
    }

    private static boolean takesNames(FenceDevice device, Node node) {
        boolean several = switch (device.agent()) {
            case HYPERVISOR, SBD -> true;
            case FABRIC -> node.isClusterNode();
            case CONTROLLER, CHASSIS, OUTLET, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> false;
        };
        return several && device.listed();
    }

    private static Edit copy(FenceDevice device, String node, String address) {
        String label = "Add a fence device for " + node + " at " + address + ", copied from " + device.name();
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            List<String> taken = elements.of(Resource.class).map(Resource::name).toList();
            String name = Remedy.free(taken, "fence-" + node);
            String parameter = device.primitive().parameter("ipaddr").isPresent() ? "ipaddr" : "ip";
            List<NvSet> attributes = NvSet.with(TargetRemedy.targets(device).retarget(node).instanceAttributes(), parameter,
                    Optional.of(Value.of(address)));
            Primitive copy = Primitive.of(NaturalId.free(elements, Primitive.class, name), name, device.primitive().agent());
            return Edit.put(label, copy.withInstanceAttributes(withoutIds(attributes))
                    .withMetaAttributes(withoutIds(device.primitive().metaAttributes()))
                    .withOperationSet(Operations.of(device.primitive().operations().stream()
                            .map(operation -> operation.withId(Optional.empty())).toList()))).apply(design);
        });
    }

    private static List<NvSet> withoutIds(List<NvSet> sets) {
        return sets.stream().map(set -> set.withId(Optional.empty())
                .withPairs(set.pairs().stream().map(pair -> pair.withId(Optional.empty())).toList())).toList();
    }

    /// Adds a fencing level for a node.
    public static Edit addLevel(String label, String node, int index, List<String> devices) {
        return addLevel(label, node, new FencingLevel.NodeTarget(node), index, devices);
    }

    /// The same for a node whose levels may find it by a pattern or an attribute.
    public static Edit addLevel(String label, String node, FencingLevel.Target target, int index, List<String> devices) {
        return Edit.of(label, design -> {
            String name = Remedy.free(design.topology().all(FencingLevel.class).map(FencingLevel::name).toList(), "fl-" + node + "-" + index);
            return Edit.put(label, new FencingLevel(NaturalId.free(design.topology().elements(), FencingLevel.class, name), name,
                    target, Integer.toString(index), devices, Foreign.NONE)).apply(design);
        });
    }

    public static Edit setDevices(String label, FencingLevel level, List<String> devices) {
        return Remedy.change(label, level.id(), FencingLevel.class, each -> each.withDevices(devices));
    }

    public static Edit removeLevel(FencingLevel level) {
        return Edit.remove("Remove fencing level " + level.name(), List.of(level.id()));
    }
}
