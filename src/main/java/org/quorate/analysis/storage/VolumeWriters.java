package org.quorate.analysis.storage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;

/// Lists the mounts, VMs and targets that write to shared volumes, and the pairs that can damage each other's data.
public final class VolumeWriters {

    public enum Kind {
        MOUNT, CLUSTER_MOUNT, TARGET, VM
    }

    /// @param element a resource, or a VM
    /// @param device  the volume, a partition of it, or an image file
    public record Writer(Kind kind, Element element, String device) {}

    public record Conflict(Writer first, Writer second) {}

    /// A file server coordinates the clients of `host:/path` or `//host/share`.
    private static final Pattern SHARE = Pattern.compile("[^/]+:/.*|//.+");

    private final Facts facts;
    private final List<SharedVolume> volumes;
    /// by the device of the whole volume, or by the image file
    private final Map<String, List<Writer>> writers = new LinkedHashMap<>();

    public VolumeWriters(Facts facts) {
        this.facts = facts;
        volumes = SharedVolume.in(facts.topology());
        facts.topology().all(Primitive.class).forEach(this::addResource);
        facts.topology().all(VirtualMachine.class).forEach(this::addVm);
    }

    /// Returns the conflicts of each volume that has any.
    public List<List<Conflict>> conflicts() {
        List<List<Conflict>> all = new ArrayList<>();
        writers.forEach((whole, own) -> {
            List<Conflict> conflicts = new ArrayList<>();
            for (int i = 1; i < own.size(); i++) {
                Writer second = own.get(i);
                own.subList(0, i).stream().filter(first -> overlap(whole, first, second) && areUncoordinated(first, second))
                        .forEach(first -> conflicts.add(new Conflict(first, second)));
            }
            if (!conflicts.isEmpty()) {
                all.add(conflicts);
            }
        });
        return all;
    }

    public Stream<Writer> all() {
        return writers.values().stream().flatMap(List::stream);
    }

    private void addResource(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        // a read-only mount owns its device without writing to it
        Stream<String> owned = agent.is(AgentTrait.MOUNT) ? Stream.empty() : agent.owned(Asset.DEVICE);
        Stream.concat(agent.value(Verb.WRITES).stream(), owned).distinct()
                .forEach(device -> wholeVolume(device).ifPresent(whole -> add(whole, new Writer(kind(agent), resource, device))));
    }

    private static Kind kind(AgentBehaviour agent) {
        if (agent.mayBe(AgentTrait.CLUSTER_MOUNT)) {
            return Kind.CLUSTER_MOUNT;
        }
        return agent.is(AgentTrait.STORAGE) ? Kind.MOUNT : Kind.TARGET;
    }

    private void addVm(VirtualMachine vm) {
        for (String disk : vm.disks()) {
            if (SHARE.matcher(disk).matches() && wholeVolume(disk).isPresent()) {
                continue;
            }
            boolean isSharedImage = !vm.storage().isEmpty() && !disk.startsWith("/dev/") && !disk.endsWith(".iso");
            wholeVolume(disk).or(() -> Optional.of(disk).filter(_ -> isSharedImage)).filter(whole -> !isLeftToCluster(vm, whole))
                    .ifPresent(whole -> add(whole, new Writer(Kind.VM, vm, disk)));
        }
    }

    /// Nodes share disks on purpose if SBD or resources decide who writes.
    private boolean isLeftToCluster(VirtualMachine vm, String whole) {
        return facts.nodes().on(vm.id()).filter(node -> node.isClusterNode() || writers.getOrDefault(whole, List.of()).stream()
                .anyMatch(writer -> writer.element() instanceof Primitive resource && eligible(resource).contains(node))).isPresent();
    }

    private Optional<String> wholeVolume(String device) {
        return volumes.stream().filter(volume -> volume.holds(device)).findFirst().flatMap(volume -> volume.lun().device());
    }

    private void add(String whole, Writer writer) {
        writers.computeIfAbsent(whole, _ -> new ArrayList<>()).add(writer);
    }

    private static boolean overlap(String whole, Writer first, Writer second) {
        return first.device().equals(second.device()) || first.device().equals(whole) || second.device().equals(whole);
    }

    /// A VM has its own kernel, so it conflicts with any other writer. So does the client of a target with a mount.
    private boolean areUncoordinated(Writer first, Writer second) {
        if (!(first.element() instanceof Primitive one && second.element() instanceof Primitive other)) {
            return !first.element().equals(second.element());
        }
        List<Node> these = eligible(one);
        List<Node> those = eligible(other);
        if (these.isEmpty() || those.isEmpty() || (first.kind() == Kind.CLUSTER_MOUNT && second.kind() == Kind.CLUSTER_MOUNT)) {
            return false;
        }
        boolean stayTogether = facts.colocations().areTied(one.name(), other.name()) || (these.size() == 1 && these.equals(those));
        return !stayTogether || first.kind() != second.kind();
    }

    private List<Node> eligible(Primitive resource) {
        return facts.locations().allowed(facts.resources().outermost(resource));
    }
}
