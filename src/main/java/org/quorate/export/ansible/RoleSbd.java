package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.values.Durations;
import org.quorate.export.ansible.AnsibleText.Expression;
import org.quorate.export.pcs.command.PcsPlan.Watchdogs;
import org.quorate.finding.LeftOut;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;

/// SBD in a playbook: the role's variables, and tasks for the disk headers.
///
/// The role initialises a disk that has no header with `watchdog-timeout`, and with that value times 2 as `msgwait`. The value must be a
/// YAML number, because Jinja multiplies a string by repeating it. The role never rewrites a header.
///
/// Source: tasks/shell_pcs/sbd.yml and templates/sbd of linux-system-roles/ha_cluster 1.32.1; sbd(8)
final class RoleSbd {
    private static final String TIMEOUT = "SBD_WATCHDOG_TIMEOUT";
    private static final Map<String, String> TEXT_OPTIONS =
            Map.of("SBD_DELAY_START", "delay-start", "SBD_STARTMODE", "startmode", "SBD_TIMEOUT_ACTION", "timeout-action");
    /// The options of `sbd create` for the header fields.
    private static final Map<String, String> CREATE_OPTIONS = Map.of("watchdog", "-1", "allocate", "-2", "loop", "-3", "msgwait", "-4");
    private static final Map<String, Integer> DEFAULT_HEADER = Map.of("watchdog", 5, "allocate", 2, "loop", 1, "msgwait", 10);
    private static final String SOFTDOG = "softdog";

    private final Topology topology;
    private final List<String> disks;
    private final Map<String, Integer> header;
    private final Map<String, String> settings = new LinkedHashMap<>();
    /// By node name. The key "" stands for all nodes.
    private final Map<String, String> watchdogDevices = new LinkedHashMap<>();

    RoleSbd(Topology topology, Watchdogs sbd) {
        this.topology = topology;
        disks = List.copyOf(sbd.disks().keySet());
        header = new LinkedHashMap<>(disks.isEmpty() ? Map.of() : topology.cluster().sbd().map(Sbd::header).orElse(Map.of()));
        header.keySet().retainAll(CREATE_OPTIONS.keySet());
        sbd.enable().stream().map(word -> word.split("=", 2)).filter(pair -> pair.length == 2).forEach(pair -> {
            if (pair[0].equals("watchdog")) {
                String[] deviceAndNode = pair[1].split("@", 2);
                watchdogDevices.put(deviceAndNode.length > 1 ? deviceAndNode[1] : "", deviceAndNode[0]);
            } else {
                settings.put(pair[0], pair[1]);
            }
        });
    }

    /// The value of `ha_cluster_sbd_options`.
    List<Object> options() {
        List<Object> options = new ArrayList<>();
        settings.forEach((name, value) -> Optional.ofNullable(TEXT_OPTIONS.get(name))
                .ifPresent(option -> options.add(map("name", option, "value", value))));
        watchdogTimeout().ifPresent(seconds -> options.add(map("name", "watchdog-timeout", "value", seconds)));
        return options;
    }

    /// In seconds. With disks, sbd takes the timeout from their header, so the header's value can stand in for a missing setting.
    private Optional<Integer> watchdogTimeout() {
        return configuredTimeout().or(() -> Optional.ofNullable(header.get("watchdog")));
    }

    private Optional<Integer> configuredTimeout() {
        return Optional.ofNullable(settings.get(TIMEOUT)).flatMap(Durations::millis).map(millis -> millis / 1000)
                .filter(seconds -> seconds > 0 && seconds <= Integer.MAX_VALUE / 2).map(Long::intValue);
    }

    /// The SBD keys of the node's entry in `ha_cluster_node_options`.
    Map<String, Object> nodeOptions(ClusterNode node) {
        boolean softdog = topology.find(node.machine(), Host.class).flatMap(Host::watchdog).filter(SOFTDOG::equals).isPresent();
        return map("sbd_watchdog_modules", softdog ? List.of(SOFTDOG) : List.of(), "sbd_watchdog",
                Optional.ofNullable(watchdogDevices.getOrDefault(node.name(), watchdogDevices.get(""))), "sbd_devices", disks);
    }

    private Map<String, Integer> headerOfRole() {
        Map<String, Integer> written = new LinkedHashMap<>(DEFAULT_HEADER);
        watchdogTimeout().ifPresent(seconds -> written.putAll(Map.of("watchdog", seconds, "msgwait", 2 * seconds)));
        return written;
    }

    /// The design's header. Fields that the design does not specify have the values that the role would write.
    private Map<String, Integer> newHeader() {
        Map<String, Integer> written = headerOfRole();
        Optional.ofNullable(header.get("watchdog")).ifPresent(seconds -> written.put("msgwait", 2 * seconds));
        written.putAll(header);
        return written;
    }

    /// A sentence for the playbook's header.
    Optional<String> summary() {
        return disks.isEmpty() ? Optional.empty()
                : Optional.of("SBD disks without a header are initialised with a watchdog timeout of %d s and msgwait %d s."
                        .formatted(newHeader().get("watchdog"), newHeader().get("msgwait")) + " Existing headers are not changed.");
    }

    /// Tasks that initialise new disks before the role does, if the role cannot write the design's header.
    List<Object> tasksBeforeRole() {
        if (newHeader().equals(headerOfRole())) {
            return List.of();
        }
        List<Object> create = new ArrayList<>(List.of("sbd", "-d", new Expression("item.item")));
        newHeader().keySet().stream().sorted(Comparator.comparing(field -> CREATE_OPTIONS.getOrDefault(field, "")))
                .forEach(field -> create.addAll(List.of(CREATE_OPTIONS.getOrDefault(field, ""), String.valueOf(newHeader().get(field)))));
        create.add("create");
        return List.of(map("name", "Install sbd", "ansible.builtin.package", map("name", "sbd")),
                readHeaders("Find SBD disks without a header", map("register", "sbd_headers", "failed_when", false)),
                map("name", "Initialise those disks with the design's timeouts", "run_once", true, "ansible.builtin.command",
                        map("argv", create), "loop", new Expression("sbd_headers.results"), "when", "item.rc != 0"));
    }

    /// A task that fails if a disk already had a header with other timeouts than the design's.
    List<Object> tasksAfterRole() {
        List<String> differences = header.entrySet().stream()
                .map(field -> "sbd_header.stdout is not search('(?m)[(]%s[)] *: %d$')".formatted(field.getKey(), field.getValue()))
                .toList();
        return header.isEmpty() ? List.of()
                : List.of(readHeaders("Check that the SBD disk headers have the design's timeouts", map("register", "sbd_header",
                        "failed_when", String.join(" or ", differences), "when", "not ansible_check_mode")));
    }

    private Map<String, Object> readHeaders(String name, Map<String, Object> keywords) {
        Map<String, Object> task = map("name", name, "run_once", true, "ansible.builtin.command",
                map("argv", List.of("sbd", "-d", new Expression("item"), "dump")), "loop", disks, "changed_when", false, "check_mode",
                false);
        task.putAll(keywords);
        return task;
    }

    Stream<LeftOut> leftOut() {
        return Stream.ofNullable(settings.get(TIMEOUT)).filter(_ -> configuredTimeout().isEmpty())
                .map(value -> LeftOut.of("%s=%s: the role needs a positive number of seconds.".formatted(TIMEOUT, value)));
    }
}
