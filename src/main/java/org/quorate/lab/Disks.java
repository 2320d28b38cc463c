package org.quorate.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlText;
import org.quorate.model.AgentName;
import org.quorate.model.Machine;
import org.quorate.model.Numbers;

/// Writes the files of a lab before its first machine boots: an overlay for /usr, the agents, and /etc and /var of each machine.
record Disks(Path root, Facts facts, LabConfiguration configuration) {

    void write(Optional<Path> remoted) throws IOException {
        // Some distributions link /usr/sbin to /usr/bin.
        String sbin = "overlay/" + Path.of("/usr/sbin").toRealPath().getFileName() + "/";
        for (String script : List.of("control", "boot")) {
            put(script, Programs.script(script));
        }
        for (String script : List.of("confine", "init", "requests", "observe")) {
            put("overlay/lib/lab/" + script, Programs.script(script));
        }
        put(sbin + "sbd", Programs.script("sbd"));
        if (remoted.isPresent()) {
            Files.copy(remoted.get(), root.resolve(sbin + Computer.REMOTED));
        }
        writeAgents(sbin);
        writeMachines();
    }

    /// Also replaces agents that the design does not use, because a user can add resources in a node's shell.
    private void writeAgents(String sbin) throws IOException {
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        Map<AgentName, AgentName> agents = new HashMap<>(configuration.agents());
        try (Stream<Path> programs = Files.list(Path.of("/usr/sbin"))) {
            Stream.concat(catalogue.entries().stream().map(AgentCatalogue.Entry::name),
                    programs.map(each -> each.getFileName().toString()).filter(name -> name.startsWith("fence_")).map(AgentName::stonith))
                    .forEach(agent -> agents.putIfAbsent(LabConfiguration.standIn(agent), agent));
        }
        Files.createDirectories(root.resolve("overlay/lib/ocf/resource.d"));
        String resourceAgent = Programs.script("resource-agent");
        String fenceAgent = Programs.script("fence-agent");
        for (Map.Entry<AgentName, AgentName> agent : agents.entrySet()) {
            Optional<String> provider = agent.getKey().provider();
            String file = provider.map(name -> name + "/").orElse("") + agent.getKey().type();
            put((provider.isPresent() ? "agents/" : sbin) + file, provider.isPresent() ? resourceAgent : fenceAgent);
            put("overlay/lib/lab/metadata/" + file, StandInMetadata.of(agent.getValue(), catalogue));
        }
    }

    private void writeMachines() throws IOException {
        List<LabMachine> machines = LabMachine.of(facts);
        byte[] key = new byte[128];
        new SecureRandom().nextBytes(key);
        for (LabMachine machine : machines) {
            String disk = "disks/" + machine.number();
            // An ordinary user can map only one user ID, so hacluster is a second name for the namespace's root.
            put(disk + "/etc/passwd", "root:x:0:0::/root:/bin/bash\nhacluster:x:0:0::/:/bin/false\n");
            put(disk + "/etc/group", "root:x:0:\nhaclient:x:0:hacluster\n");
            put(disk + "/etc/nsswitch.conf", "hosts: files\n");
            put(disk + "/etc/hosts", hosts(machines));
            put(disk + "/etc/lab", environment(machine));
            put(disk + "/etc/pacemaker/authkey", HexFormat.of().formatHex(key));
            if (machine.isClusterNode()) {
                put(disk + "/etc/corosync/authkey", HexFormat.of().formatHex(key));
                put(disk + "/etc/corosync/corosync.conf", configuration.corosync());
                put(disk + "/var/lib/pacemaker/cib/cib.xml", XmlText.of(configuration.cib()));
            }
        }
    }

    private static String hosts(List<LabMachine> machines) {
        Map<String, String> addresses = new LinkedHashMap<>(Map.of("localhost", "127.0.0.1"));
        machines.stream().flatMap(each -> each.addresses().stream()).filter(each -> !each.ip().equals(each.written()))
                .forEach(each -> addresses.put(each.written(), each.ip()));
        machines.forEach(each -> addresses.putIfAbsent(each.name(), each.addresses().getFirst().ip()));
        return addresses.entrySet().stream().map(each -> each.getValue() + " " + each.getKey() + "\n").collect(Collectors.joining());
    }

    private String environment(LabMachine machine) {
        List<String> lines =
                new ArrayList<>(List.of("LAB_ROLE=" + machine.role(), "LAB_NODES=" + facts.nodes().clusterNodes().size()));
        lines.add(switch (machine.role()) {
            case CLUSTER -> "LAB_QDEVICE=" + facts.topology().quorumDevice().map(_ -> "yes").orElse("");
            case REMOTE, GUEST -> "PCMK_remote_port=" + machine.port();
            case QNETD -> "LAB_PORT=" + machine.port();
        });
        if (machine.hasWatchdog(facts)) {
            lines.add("SBD_WATCHDOG_TIMEOUT=" + facts.sbd().watchdogTimeout() / 1000);
        }
        actionLimit(facts, machine).ifPresent(limit -> lines.add("PCMK_node_action_limit=" + limit));
        return String.join("\n", lines) + "\n";
    }

    /// By default, a node runs two actions per core at a time. The cores in the design count, not those of this computer.
    static Optional<Integer> actionLimit(Facts facts, LabMachine machine) {
        boolean isSet = facts.topology().cluster().property("node-action-limit").flatMap(Numbers::integer).orElse(0) > 0;
        return facts.topology().find(machine.place(), Machine.class).flatMap(Machine::cores).filter(_ -> !isSet).map(cores -> 2 * cores);
    }

    private void put(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(text.startsWith("#!") ? "rwxr-xr-x" : "rw-------"));
    }
}
