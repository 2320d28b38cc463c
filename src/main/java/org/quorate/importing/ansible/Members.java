package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.importing.draft.CorosyncDraft;
import org.quorate.model.ClusterPart;
import org.quorate.model.Sbd;

/// Reads the cluster nodes and the settings of corosync and SBD.
final class Members {

    private final Playbook playbook;
    private final Usage usage;
    /// The settings of each node. Those from `ha_cluster_node_options` come first, because they override the inventory.
    private final Map<String, List<Variable>> nodes = new LinkedHashMap<>();

    Members(Playbook playbook, ClusterHosts hosts, Usage usage) {
        this.playbook = playbook;
        this.usage = usage;
        Set<ClusterPart> affected = Set.of(ClusterPart.NODES, ClusterPart.NODE_ATTRIBUTES);
        hosts.settings().forEach((host, settings) -> usage.attempt(affected, () -> {
            // A file of host variables does not contain the name of its host.
            Variable name = host.contains(" ") ? settings.required("node_name") : settings.get("node_name");
            add(name.exists() ? name.text() : host, settings);
        }));
        usage.attempt(affected, () -> playbook.variable("node_options").items()
                .forEach(settings -> usage.attempt(affected, settings, () -> add(settings.required("node_name").text(), settings))));
        hosts.listedBeside(names()).forEach(this::add);
    }

    private void add(String name, Variable settings) {
        nodes.computeIfAbsent(name, _ -> new ArrayList<>()).addFirst(settings);
    }

    Set<String> names() {
        return nodes.keySet();
    }

    Variable setting(String node, String key) {
        List<Variable> values = nodes.getOrDefault(node, List.of()).stream().map(settings -> settings.get(key)).toList();
        return values.stream().filter(Variable::exists).findFirst().orElse(values.getFirst());
    }

    boolean configuresCorosync() {
        return Stream.of("transport", "totem", "quorum").map(playbook::variable).anyMatch(Variable::exists);
    }

    /// Returns the file that the role creates with `pcs cluster setup`, which has the defaults of pcs where no variable is set.
    String corosyncConf(String clusterName, Optional<Sbd> sbd) {
        Variable transport = playbook.variable("transport");
        Variable totem = playbook.variable("totem");
        Variable quorum = playbook.variable("quorum");
        CorosyncDraft conf = new CorosyncDraft();
        addNodes(conf);
        String type = transport.get("type").exists() ? transport.get("type").text() : "knet";
        conf.totem(Map.of("cluster_name", clusterName));
        conf.totem(Map.of("transport", type));
        conf.totem(transport.get("options").pcsOptions("transport"));
        conf.compression(transport.get("compression").pcsOptions("compression"));
        conf.crypto(CorosyncDraft.cryptoOfSetup(type, transport.get("crypto").pcsOptions("crypto")));
        conf.totem(totem.get("options").pcsOptions("totem"));
        List<Map<String, String>> links = transport.get("links").items().stream().map(link -> link.pcsOptions("link")).toList();
        Iterator<String> freeNumbers = IntStream.iterate(0, number -> number + 1).mapToObj(Integer::toString)
                .filter(number -> links.stream().noneMatch(link -> number.equals(link.get("linknumber")))).iterator();
        links.forEach(link -> conf.link(link.containsKey("linknumber") ? "" : freeNumbers.next(), link));
        conf.quorum(quorum.get("options").pcsOptions("quorum"));
        Variable device = quorum.get("device");
        if (device.exists()) {
            String model = device.get("model").exists() ? device.get("model").text() : "net";
            conf.device(model, device.get("generic_options").pcsOptions("device"),
                    device.get("model_options").pcsOptions(model, "pcs-address"),
                    device.get("heuristics_options").pcsOptions("heuristics"));
        }
        if (!nodes.isEmpty() && sbd.filter(settings -> settings.disks().isEmpty()).isPresent()) {
            conf.breakTies();
        }
        return conf.text();
    }

    /// Without `corosync_addresses`, pcs uses the address under which it reaches the node.
    private void addNodes(CorosyncDraft conf) {
        for (String name : names()) {
            List<String> stated = setting(name, "corosync_addresses").texts();
            String pcsAddress = setting(name, "pcs_address").text().replaceFirst("^\\[(.+)](?::\\d+)?$|^([^:]+):\\d+$", "$1$2");
            Map<String, String> addresses = new LinkedHashMap<>();
            stated.forEach(address -> addresses.put(Integer.toString(addresses.size()), address));
            addresses.putIfAbsent("0", pcsAddress.isEmpty() ? name : pcsAddress);
            conf.node(name, Integer.toString(conf.nodeCount() + 1), addresses);
        }
    }

    Optional<Sbd> sbd() {
        if (!playbook.variable("sbd_enabled").isTrue(false)) {
            return Optional.empty();
        }
        List<String> disks = ofFirstNode("sbd_devices", Variable::texts).orElse(List.of());
        Map<String, String> settings = new LinkedHashMap<>();
        for (Variable option : playbook.variable("sbd_options").items()) {
            String name = option.required("name").text();
            Variable value = option.get("value");
            String text = value.text();
            if (!name.matches("delay-start|startmode|timeout-action|watchdog-timeout")) {
                usage.warn(option.line(), "The role ignores the SBD option %s, so it is not imported.".formatted(name));
                continue;
            }
            settings.put("SBD_" + name.replace('-', '_').toUpperCase(Locale.ROOT), text);
            if (name.equals("watchdog-timeout") && value.isString() && !disks.isEmpty() && text.matches("\\d+")) {
                usage.warn(value.line(), "The value is a string, so the role creates SBD disks with msgwait %s%s. Remove the quotes."
                        .formatted(text, text));
            }
        }
        ofFirstNode("sbd_watchdog", Variable::text).ifPresent(device -> settings.put("SBD_WATCHDOG_DEV", device));
        return Optional.of(new Sbd(disks, settings, Map.of()));
    }

    /// A design has one set of SBD settings.
    private <T> Optional<T> ofFirstNode(String key, Function<Variable, T> read) {
        List<Variable> values = names().stream().map(node -> setting(node, key)).filter(Variable::exists).toList();
        Optional<T> first = values.stream().findFirst().map(read);
        values.stream().filter(value -> !first.equals(Optional.of(read.apply(value)))).forEach(value -> usage.warn(value.line(),
                "%s differs between the nodes, but a design has one value. The first node's value is imported.".formatted(key)));
        return first;
    }
}
