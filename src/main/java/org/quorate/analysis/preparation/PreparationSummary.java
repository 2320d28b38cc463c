package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// The needs of some machines in words, one text for each topic.
public record PreparationSummary(String title, Map<String, String> topics) {

    private static final int MOST_PARTS = 12;
    private static final String PACKAGES = "Packages";
    private static final String SIMILAR_PACKAGES = "Packages (names may differ)";
    private static final String DEPLOYED = "Set up by the deployment";

    private record Entry(String topic, String text) {
    }

    /// Returns a summary for each role. The topics that are alike for all roles follow in a summary of their own.
    public static List<PreparationSummary> of(List<Preparation> roles) {
        List<PreparedHost> hosts = roles.stream().flatMap(role -> role.hosts().stream()).toList();
        List<PreparationSummary> summaries = new ArrayList<>(roles.stream().map(role -> ofRole(role, hosts)).toList());
        if (summaries.size() > 1) {
            Map<String, String> common = new LinkedHashMap<>(summaries.getFirst().topics());
            summaries.forEach(summary -> common.entrySet().retainAll(summary.topics().entrySet()));
            summaries.forEach(summary -> summary.topics().keySet().removeAll(common.keySet()));
            summaries.add(new PreparationSummary("All of these machines", common));
        }
        return summaries;
    }

    private static PreparationSummary ofRole(Preparation role, List<PreparedHost> hosts) {
        Map<Entry, Set<String>> entries = new LinkedHashMap<>();
        role.needs().forEach((need, machines) -> entries(need, hosts)
                .forEach(entry -> entries.computeIfAbsent(entry, _ -> new HashSet<>()).addAll(machines)));
        entries.entrySet().removeIf(entry -> entry.getKey().topic().equals(SIMILAR_PACKAGES)
                && entries.getOrDefault(new Entry(PACKAGES, entry.getKey().text()), Set.of()).containsAll(entry.getValue()));
        Map<String, String> topics = new LinkedHashMap<>();
        if (role.role() == HostRole.GUEST_NODE) {
            topics.put("Inside the VM", "boot it manually, prepare it, and shut it down");
        }
        for (List<Entry> ofTopic : Groups.of(entries.keySet(), Entry::topic)) {
            List<String> parts = new ArrayList<>();
            for (List<Entry> alike : Groups.of(ofTopic, entry -> entries.getOrDefault(entry, Set.of()))) {
                Set<String> machines = entries.getOrDefault(alike.getFirst(), Set.of());
                String texts = Names.first(alike.stream().map(Entry::text).toList(), 2 * MOST_PARTS);
                if (machines.size() == role.hosts().size()) {
                    parts.addFirst(texts);
                } else {
                    parts.add("%s (on %s)".formatted(texts, Ranges.sorted(machines)));
                }
            }
            topics.put(ofTopic.getFirst().topic(), joined(parts));
        }
        String title = "%s, %s%s".formatted(Ranges.of(role.names()), role.role().label(), role.hosts().size() == 1 ? "" : "s");
        return new PreparationSummary(title, topics);
    }

    private static String joined(List<String> parts) {
        return parts.size() <= MOST_PARTS ? String.join("; ", parts)
                : parts.getFirst() + "; %d more, which the host script lists".formatted(parts.size() - 1);
    }

    private static List<Entry> entries(Need need, List<PreparedHost> hosts) {
        return switch (need) {
            case Need.Program(var name, var packages) -> packages(name, packages);
            case Need.PythonModule(var name, var packages) -> packages(name, packages);
            case Need.Agent(var name, _, var packages) ->
                    Stream.concat(packages(name, packages).stream(), entry("Agents", name).stream()).toList();
            case Need.Application(var agent) -> entry("Configured applications", agent);
            case Need.ManualCheck(var subject) -> entry("Verify manually", subject);
            case Need.Service(var unit, var state) -> service(unit, state);
            case Need.OpenPort(var port, var use, _) -> entry("Open ports", "%s (%s)".formatted(port, use));
            case Need.OwnAddresses _ -> entry("Addresses", "configured as in the design");
            case Need.Bond(var network, _, var ports) -> entry("Bonds", "%s (%d ports)".formatted(network, ports));
            case Need.NameResolution(var roles) -> names(hosts.stream().filter(host -> roles.contains(host.role())).toList());
            case Need.TimeSynchronisation _ -> entry("Time", "the clock is synchronised");
            case Need.HaclusterPassword _ -> entry("Account", "set the same password for hacluster");
            case Need.NoOtherCluster _ -> List.of();
            case Need.Authkey(var program) -> entry(DEPLOYED, "/etc/" + program + "/authkey");
            case Need.PacemakerSetting(var name, var value) -> entry("Pacemaker settings", name + "=" + value);
            case Need.Watchdog(var device) -> entry("Watchdog", device);
            case Need.SbdDaemon(var unit, var startedBy) -> entry("SBD", "%s enabled before %s starts".formatted(unit, startedBy));
            case Need.SbdSetting(var name, var value, var unset) -> value.equals(unset) ? List.of() : entry("SBD", name + "=" + value);
            case Need.WatchdogTimeoutLimit(var seconds) -> entry("SBD", "SBD_WATCHDOG_TIMEOUT=%d or less".formatted(seconds));
            case Need.SbdDisk disk -> entry("Disks and files", disk.device());
            case Need.StartTimeout(var unit, var seconds) -> entry("SBD", "TimeoutStartSec=%d for %s.service".formatted(seconds, unit));
            case Need.ExistingPath path -> entry("Disks and files", path.path());
            case Need.NfsMount mount -> entry("NFS mounts", "the disks of VMs on " + mount.storage());
            case Need.Libvirt(var packages) ->
                    Stream.concat(packages("libvirtd", packages).stream(), service("libvirt", Need.ServiceState.RUNNING).stream()).toList();
            case Need.VmDefinition _ -> entry("VMs", "the libvirt definition, disks and bridges of each VM, without autostart");
            case Need.Qnetd _ -> service("corosync-qnetd (with its certificate)", Need.ServiceState.RUNNING);
            case Need.FenceStatus _ -> entry("Fence devices", "report the status of their targets");
        };
    }

    private static List<Entry> names(List<PreparedHost> hosts) {
        List<PreparedHost> nodes = hosts.stream().filter(host -> host.role() != HostRole.QNETD_HOST).toList();
        Set<String> names = new LinkedHashSet<>();
        for (PreparedHost node : nodes) {
            String address = node.addresses().getFirst();
            names.add(nodes.size() <= MOST_PARTS && Addresses.isNumeric(address) ? "%s (%s)".formatted(node.name(), address) : node.name());
        }
        hosts.stream().flatMap(host -> host.addresses().stream()).filter(address -> !Addresses.isNumeric(address)).forEach(names::add);
        List<String> all = List.copyOf(names);
        if (all.isEmpty()) {
            return List.of();
        }
        return entry("Names", "must resolve " + (nodes.size() <= MOST_PARTS ? Names.listed(all) : Ranges.of(all)));
    }

    private static List<Entry> packages(String component, PackageChoice packages) {
        if (packages.usual().isEmpty()) {
            return entry("Without a known package", component.replace("|", " or "));
        }
        List<Entry> entries = new ArrayList<>();
        packages.repository().ifPresent(repository -> entries.add(new Entry("Repositories", repository)));
        packages.usual().forEach(name -> entries.add(new Entry(packages.confirmed() ? PACKAGES : SIMILAR_PACKAGES, name)));
        return entries;
    }

    private static List<Entry> service(String unit, Need.ServiceState state) {
        return switch (state) {
            case RUNNING -> entry("Running", unit);
            case STARTED_BY_DEPLOYMENT -> entry(DEPLOYED, unit);
            case STOPPED_UNTIL_JOINED -> entry("Until it joins",
                    "systemctl disable --now %s (with --keys-in-place, copy the authkey and start it instead)".formatted(unit));
            case MANAGED -> entry("Installed and disabled", unit);
            case REPLACED, UNUSED -> entry("Disabled if installed", unit);
        };
    }

    private static List<Entry> entry(String topic, String text) {
        return List.of(new Entry(topic, text));
    }
}
