package org.quorate.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes processes, connections and node attributes agree with the hardware and the stand-ins.
///
/// All machines share one bridge. To cut a connection, both ends get a neighbour entry for a MAC address that does not exist, so packets
/// are lost silently, for exactly that pair, and no packet filter is needed.
final class Machines {

    private record Running(int boot, Set<String> blocked, Map<String, String> attributes) {}

    private final Namespaces namespaces;
    private final Hardware hardware;
    private final ResourceStandIns resources;
    private final Journal journal;
    private final Map<LabMachine, Running> running = new LinkedHashMap<>();
    private int boots;

    Machines(Namespaces namespaces, Hardware hardware, ResourceStandIns resources, Journal journal) {
        this.namespaces = namespaces;
        this.hardware = hardware;
        this.resources = resources;
        this.journal = journal;
    }

    List<LabMachine> running() {
        return List.copyOf(running.keySet());
    }

    Optional<Integer> boot(String name) {
        return hardware.machine(name).map(running::get).map(Running::boot);
    }

    Optional<LabMachine> withBoot(int boot) {
        return running.entrySet().stream().filter(each -> each.getValue().boot() == boot).map(Map.Entry::getKey).findFirst();
    }

    /// Returns the running cluster nodes that a machine reaches.
    List<String> peers(LabMachine machine) {
        LabNetwork network = resources.network();
        return running.keySet().stream().filter(LabMachine::isClusterNode)
                .filter(other -> network.reaches(machine, other)).map(LabMachine::name)
                .sorted().toList();
    }

    /// @param bootMillis the boot time of a VM, and of a host that was reset
    void update(ToLongFunction<LabMachine> bootMillis) throws IOException {
        Set<LabMachine> resets = hardware.takeResets();
        resources.crashUnsupported();
        powerOff(resets);
        resources.replicate();
        connect();
        for (LabMachine machine : hardware.machines()) {
            if (!running.containsKey(machine) && shouldRun(machine)) {
                powerOn(machine, machine.vm().isPresent() || resets.contains(machine) ? bootMillis.applyAsLong(machine) : 0);
            }
        }
        for (Map.Entry<LabMachine, Running> each : running.entrySet()) {
            setAttributes(each.getKey().name(), each.getValue());
        }
    }

    private boolean shouldRun(LabMachine machine) {
        return hardware.canRun(machine) && machine.vm().map(vm -> !resources.nodes(vm).isEmpty()).orElse(true);
    }

    private void powerOff(Set<LabMachine> resets) throws IOException {
        List<Integer> ended = new ArrayList<>();
        // Repeats, because VMs end with their hosts.
        for (int before = -1; before < ended.size();) {
            before = ended.size();
            for (LabMachine machine : running()) {
                if (resets.contains(machine) || !shouldRun(machine)) {
                    ended.add(Objects.requireNonNull(running.remove(machine)).boot());
                    journal.add(Observation.Kind.POWERED_OFF, machine.name());
                    resources.poweredOff(machine.name());
                }
            }
        }
        if (!ended.isEmpty()) {
            namespaces.control(Stream.concat(Stream.of("off"), ended.stream())).orThrow("A node could not be powered off");
        }
    }

    private void powerOn(LabMachine machine, long bootMillis) throws IOException {
        Running started = new Running(++boots, unreachable(machine), new HashMap<>());
        List<String> commands = new ArrayList<>(List.of("link set lo up", "link set eth0 up"));
        for (LabMachine.Address address : machine.addresses()) {
            commands.add("address replace %s/%s dev eth0".formatted(address.ip(), address.isIpv6() ? "64 nodad" : "24"));
            commands.add("route replace %s/0 dev eth0".formatted(address.isIpv6() ? "::" : "0.0.0.0"));
        }
        started.blocked().forEach(ip -> commands.add(block(ip)));
        namespaces
                .control(Stream.of("on", started.boot(), machine.number(), machine.name(), bootMillis / 1000, String.join("\n", commands)))
                .orThrow(machine.name() + " could not boot");
        running.put(machine, started);
        journal.add(Observation.Kind.POWERED_ON, machine.name());
    }

    /// Changes all machines at the same time. A change that fails is repeated by the next call.
    private void connect() throws IOException {
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        for (Map.Entry<LabMachine, Running> each : running.entrySet()) {
            Set<String> wanted = unreachable(each.getKey());
            Set<String> blocked = each.getValue().blocked();
            if (!wanted.equals(blocked)) {
                List<String> commands = new ArrayList<>();
                wanted.forEach(ip -> commands.add(block(ip)));
                blocked.stream().filter(ip -> !wanted.contains(ip)).forEach(ip -> commands.add("neighbour delete " + ip + " dev eth0"));
                List<String> command = namespaces.command(Stream.of("ip", each.getValue().boot(), String.join("\n", commands)));
                changes.add(Programs.builder(command).start().onExit().thenAccept(process -> {
                    if (process.exitValue() == 0) {
                        blocked.clear();
                        blocked.addAll(wanted);
                    }
                }));
            }
        }
        changes.forEach(CompletableFuture::join);
    }

    private static String block(String ip) {
        return "neighbour replace %s lladdr 02:ff:ff:ff:ff:ff nud permanent dev eth0".formatted(ip);
    }

    private Set<String> unreachable(LabMachine from) {
        LabNetwork network = resources.network();
        return hardware.machines().stream().filter(to -> from.isClusterNode() || to.isClusterNode())
                .flatMap(to -> to.addresses().stream().filter(address -> !network.reaches(from, to, address))).map(LabMachine.Address::ip)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// An update that fails is repeated by the next call.
    private void setAttributes(String node, Running state) throws IOException {
        Map<String, String> wanted = resources.attributes(node);
        Set<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(state.attributes().keySet());
        for (String name : names) {
            String value = wanted.get(name);
            if (!Objects.equals(value, state.attributes().get(name)) && setAttribute(state.boot(), node, name, value)) {
                state.attributes().compute(name, (_, _) -> value);
            }
        }
    }

    private boolean setAttribute(int boot, String node, String name, @Nullable String value) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("attrd_updater", "--node=" + node, "--name=" + name, value == null ? "--delete" : "--update=" + value));
        Optional<Long> dampening = resources.dampening(name);
        dampening.ifPresent(millis -> command.add("--delay=" + millis + "ms"));
        boolean isSet = namespaces.run(boot, command.toArray(String[]::new)).succeeded();
        if (isSet) {
            dampening.ifPresent(journal::expectActivity);
        }
        return isSet;
    }
}
