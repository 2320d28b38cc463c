package org.quorate.analysis.fencing.effect;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.fencing.effect.FenceEffect.CutsStorage;
import org.quorate.analysis.fencing.effect.FenceEffect.Misses;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Derives the [FenceEffect] of a fencing level from the machines that its devices stop and the disks that they cut off.
/// Only what the design states can make a level miss. Safe for several threads.
public final class FenceEffects {

    /// A resource that keeps writing after storage fencing.
    public record Writer(Resource resource, List<WrittenVolume> volumes) {}

    private record Writers(List<Writer> all) {}

    private record MissingLevels(List<List<String>> all) {}

    private static final FenceEffect STOPS = new FenceEffect.Stops();

    private final Facts facts;
    private final NodeMachines machines;

    private FenceEffects(Facts facts) {
        this.facts = facts;
        machines = NodeMachines.of(facts);
    }

    public static FenceEffects of(Facts facts) {
        return facts.keep(FenceEffects.class, () -> new FenceEffects(facts));
    }

    /// @param level the names of devices that all report success
    public FenceEffect on(Node node, List<String> level) {
        return facts.keep(FenceEffect.class, List.of(node, level), () -> derive(node, level));
    }

    private FenceEffect derive(Node node, List<String> level) {
        if (facts.fencing().isPretence(level)) {
            String reports = Count.form(level.size(), "reports", "report");
            return new Misses(Cause.PRETENCE, "%s %s success without powering anything off".formatted(Names.listed(level), reports));
        }
        List<FenceDevice> devices = level.stream().flatMap(name -> facts.fencing().device(name).stream()).toList();
        if (devices.isEmpty() || devices.size() < level.size()) {
            return STOPS;
        }
        List<FenceDevice> fabrics = new ArrayList<>();
        List<FenceDevice> outlets = new ArrayList<>();
        List<Misses> misses = new ArrayList<>();
        for (FenceDevice device : devices) {
            Optional<Misses> miss = miss(device, node);
            if (miss.isPresent()) {
                misses.add(miss.get());
            } else if (device.agent() == FenceAgent.FABRIC) {
                fabrics.add(device);
            } else if (device.agent() == FenceAgent.OUTLET) {
                outlets.add(device);
            } else if (device.agent() != FenceAgent.PRETENCE) {
                return STOPS;
            }
        }
        if (!outlets.isEmpty()) {
            Optional<Verdict.Reason> powered = FencePaths.of(facts).leftPowered(outlets, node);
            if (powered.isEmpty()) {
                return STOPS;
            }
            misses.add(new Misses(powered.get().cause(), powered.get().text()));
        }
        return fabrics.isEmpty() ? misses.getFirst() : cutBy(fabrics);
    }

    private static CutsStorage cutBy(List<FenceDevice> fabrics) {
        boolean areListed = fabrics.stream().noneMatch(device -> disksCutBy(device).isEmpty());
        return new CutsStorage(areListed ? fabrics.stream().flatMap(device -> disksCutBy(device).stream()).distinct().toList() : List.of(),
                fabrics.stream().allMatch(device -> device.behaviour().is(AgentTrait.RESERVATION)));
    }

    /// Returns the disks that a storage fencing device lists.
    public static List<String> disksCutBy(FenceDevice device) {
        return device.behaviour().value(Verb.DISKS).filter(_ -> device.agent() == FenceAgent.FABRIC).stream()
                .flatMap(list -> Stream.of(list.split("[,\\s]+"))).filter(disk -> !disk.isEmpty()).toList();
    }

    /// Returns why a device that reports success leaves a node running.
    public Optional<Misses> miss(FenceDevice device, Node node) {
        if (device.agent() == FenceAgent.SBD && SbdDiskMatch.of(facts, device).filter(SbdDiskMatch::isDisjoint).isPresent()) {
            return Optional.of(new Misses(Cause.OTHER_DISK, "%s writes only to disks that sbd does not read".formatted(device.name())));
        }
        FenceWiring wiring = facts.fenceWiring();
        Optional<Machine> stated = facts.topology().find(node.machine(), Machine.class);
        // sbd on a remote node reads the slot of its own machine, whichever connection leads there.
        boolean readsOwnSlot = device.agent() == FenceAgent.SBD && node.kind() == Node.Kind.REMOTE && device.receivesNameOf(node.name());
        Optional<Machine> stopped = readsOwnSlot ? stated : wiring.stoppedMachine(device, node);
        Optional<Machine> addressed = machines.otherThanStated(node);
        if (stopped.isPresent() && addressed.isPresent()) {
            return mayStop(stopped.get(), addressed.get()) ? Optional.empty()
                    : Optional.of(new Misses(Cause.OTHER_MACHINE, "%s powers off %s while the address of node %s belongs to %s"
                            .formatted(device.name(), stopped.get().name(), node.name(), addressed.get().name())));
        }
        Optional<String> other = stopped.filter(machine -> stated.filter(own -> !mayStop(machine, own)).isPresent())
                .map(Machine::name).or(() -> wiring.otherNodeAsPlug(device, node).map(Node::name));
        Cause cause = device.agent() == FenceAgent.OUTLET ? Cause.WRONG_OUTLET : Cause.OTHER_MACHINE;
        return other.map(name -> new Misses(cause, "%s powers off %s instead of %s".formatted(device.name(), name, node.name())))
                .or(() -> FencePaths.of(facts).wrongTarget(device, node).map(reason -> new Misses(reason.cause(), reason.text())));
    }

    /// A VM stops with its host, which can be any host if the design states none. A VM that has a host's name may be that host.
    private static boolean mayStop(Machine poweredOff, Machine machine) {
        if (poweredOff instanceof Host host && machine instanceof VirtualMachine vm) {
            return vm.drifting() || vm.host().map(host.id()::equals).orElse(true);
        }
        return poweredOff.id().equals(machine.id()) || poweredOff.name().equalsIgnoreCase(machine.name());
    }

    /// Returns the effect of stopping a guest node's VM, if the node keeps running.
    public Optional<Misses> missOfGuest(Node guest) {
        return FencingMatrix.missOfGuest(facts, guest).map(reason -> new Misses(reason.cause(), reason.text()));
    }

    /// Returns the primitives and bundles that write to something that storage fencing is known not to cut off.
    public List<Writer> writersDespite(CutsStorage effect) {
        return facts.keep(Writers.class, effect, () -> new Writers(findWriters(effect))).all();
    }

    /// The same for the resources that can run on a node.
    public List<Writer> writersDespite(CutsStorage effect, Node node) {
        return writersDespite(effect).stream()
                .filter(writer -> facts.locations().allows(facts.resources().outermost(writer.resource()), node)).toList();
    }

    private List<Writer> findWriters(CutsStorage effect) {
        DiskIdentity identity = new DiskIdentity(facts.topology());
        List<Writer> found = new ArrayList<>();
        for (Resource resource : facts.resources().all().toList()) {
            List<WrittenVolume> uncut =
                    WrittenVolumes.of(facts).by(resource).stream().filter(volume -> escapes(volume, effect, identity)).toList();
            if (!uncut.isEmpty()) {
                found.add(new Writer(resource, uncut));
            }
        }
        return List.copyOf(found);
    }

    private static boolean escapes(WrittenVolume volume, CutsStorage effect, DiskIdentity identity) {
        return volume instanceof WrittenVolume.OverNetwork ? effect.isReservation()
                : !effect.disks().isEmpty() && effect.disks().stream().allMatch(disk -> identity.differs(disk, volume));
    }

    /// Returns a clause that names what storage fencing leaves writable.
    public static String uncut(List<String> level, List<Writer> writers) {
        List<String> volumes = writers.stream().flatMap(writer -> writer.volumes().stream()).map(WrittenVolume::name).distinct().toList();
        return "%s %s not cut off %s".formatted(Names.listed(level), Count.form(level.size(), "does", "do"), Names.listed(volumes, 3));
    }

    /// Whether the level that decides in an outlook leaves a node able to write.
    ///
    /// @param outlook is asked only if the node has such a level
    public boolean misses(Node node, Supplier<FenceAvailability.Outlook> outlook) {
        MissingLevels missing = facts.keep(MissingLevels.class, node, () -> new MissingLevels(facts.fencing().steps(node.name()).stream()
                .map(Fencing.Step::devices).filter(level -> miss(node, level).isPresent()).toList()));
        return !missing.all().isEmpty() && missing.all().contains(outlook.get().devices());
    }

    /// Returns why a level leaves a node able to write, in any placement of the resources.
    public Optional<Misses> miss(Node node, List<String> level) {
        return switch (on(node, level)) {
            case FenceEffect.Stops _ -> Optional.empty();
            case Misses misses -> Optional.of(misses);
            case CutsStorage storage -> Optional.of(writersDespite(storage, node)).filter(found -> !found.isEmpty())
                    .map(found -> new Misses(Cause.OTHER_DISK, uncut(level, found)));
        };
    }
}
