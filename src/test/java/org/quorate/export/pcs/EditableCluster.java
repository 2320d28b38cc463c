package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A small random design that is edited and written as text, as a user would. It shares no code with Quorate's own edits.
final class EditableCluster {

    enum Kind {
        NODE, REMOTE, GUEST, VM, SERVICE, GROUP, DEVICE
    }

    /// A node or resource. It keeps its identity through a rename.
    static final class Part {
        final Kind kind;
        final String firstName;
        String name;
        boolean isStartedByDesign;
        /// The last byte of an address, or the seconds between monitors.
        private int number = 10;
        private String rack = "";
        private boolean hasOtherAgent;
        private boolean isCloned;
        /// The preferred node of a service, the group of a member, or the guest node of a VM.
        private @Nullable Part home;
        private @Nullable Part group;

        Part(Kind kind, String name) {
            this.kind = kind;
            this.name = name;
            firstName = name;
        }

        boolean isRenamed() {
            return !name.equals(firstName);
        }
    }

    final List<Part> parts = new ArrayList<>();
    final List<Part> original;
    private final Random random;
    private final boolean isSticky;
    private int lastAddress = 30;

    EditableCluster(Random random) {
        this.random = random;
        isSticky = random.nextInt(3) > 0;
        List.of("node1", "node2").forEach(name -> add(Kind.NODE, name));
        add(Kind.REMOTE, "far");
        if (random.nextBoolean()) {
            add(Kind.REMOTE, "edge");
        }
        add(Kind.VM, "box").home = add(Kind.GUEST, "inner");
        add(Kind.DEVICE, "shooter");
        for (Part node : all(Kind.NODE, Kind.REMOTE, Kind.GUEST)) {
            node.rack = random.nextInt(3) == 0 ? "a" : "";
        }
        for (String name : List.of("web", "mail", "db", "cache")) {
            add(Kind.SERVICE, name).home = random.nextBoolean() ? any(Kind.NODE, Kind.REMOTE, Kind.GUEST) : null;
        }
        if (random.nextBoolean()) {
            Part group = add(Kind.GROUP, "shop");
            all(Kind.SERVICE).subList(0, 2).forEach(member -> member.group = group);
        }
        original = List.copyOf(parts);
    }

    private Part add(Kind kind, String name) {
        Part part = new Part(kind, name);
        if (kind == Kind.REMOTE || kind == Kind.GUEST) {
            part.number = ++lastAddress;
        }
        parts.add(part);
        return part;
    }

    private List<Part> all(Kind... kinds) {
        return parts.stream().filter(part -> List.of(kinds).contains(part.kind)).toList();
    }

    Part any(Kind... kinds) {
        return any(all(kinds));
    }

    Part any(List<Part> some) {
        return some.get(random.nextInt(some.size()));
    }

    /// Returns what was done; empty if the random edit does not suit the part.
    Optional<String> edit(Part part) {
        boolean isNode = List.of(Kind.NODE, Kind.REMOTE, Kind.GUEST).contains(part.kind);
        boolean isService = part.kind == Kind.SERVICE;
        int choice = random.nextInt(13);
        String edit;
        if (choice < 3 && part.kind != Kind.NODE) {
            part.name += "x";
            edit = "rename";
        } else if (choice < 5 && isNode && part.kind != Kind.NODE) {
            part.number = ++lastAddress;
            edit = "readdress";
        } else if (choice < 6 && (isService || part.kind == Kind.DEVICE)) {
            part.hasOtherAgent = !part.hasOtherAgent;
            edit = "change the agent of";
        } else if (choice == 6 && isNode) {
            part.rack = part.rack.isEmpty() ? "b" : "";
            edit = "switch the attribute of";
        } else if (choice == 6 && isService) {
            part.number += 10;
            edit = "change the monitor of";
        } else if (choice == 7 && part.kind != Kind.NODE && part.kind != Kind.DEVICE && original.contains(part)) {
            remove(part);
            edit = "remove";
        } else if (choice == 8 && isService) {
            part.home = any(Kind.NODE, Kind.REMOTE, Kind.GUEST);
            edit = "move to " + part.home.name + ":";
        } else if (choice == 9 && isService) {
            part.isStartedByDesign = true;
            edit = "specify the role of";
        } else if (choice == 10 && isService && part.group == null) {
            part.isCloned = !part.isCloned;
            edit = "clone or unclone";
        } else if (choice == 11 && isService && !part.isCloned && !all(Kind.GROUP).isEmpty()) {
            part.group = part.group == null ? any(Kind.GROUP) : null;
            edit = "regroup";
        } else if (choice == 12 && !isService) {
            add(random.nextBoolean() ? Kind.REMOTE : Kind.SERVICE, "new" + (char) ('a' + lastAddress++ % 26));
            edit = "add an object beside";
        } else {
            return Optional.empty();
        }
        all(Kind.GROUP).stream().filter(group -> members(group).isEmpty()).forEach(parts::remove);
        return Optional.of(edit + " " + part.firstName);
    }

    private void remove(Part part) {
        parts.remove(part);
        if (part.kind == Kind.VM) {
            parts.remove(part.home);
        }
        for (Part other : parts) {
            other.home = parts.contains(other.home) ? other.home : null;
            other.group = parts.contains(other.group) ? other.group : null;
        }
    }

    private List<String> members(Part group) {
        return parts.stream().filter(part -> part.group == group).map(part -> part.name).toList();
    }

    String yaml() {
        return """
                quorate: 4
                design: {title: Lab}
                cluster:
                  name: lab
                  resourceDefaults: {resource-stickiness: %d}
                  nodes:
                %s
                  resources:
                %s
                  constraints:
                    - location: vms
                      pattern: ^box
                      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
                %s
                """
                .formatted(isSticky ? 100 : 0, items(parts.stream().map(EditableCluster::node).toList()),
                        items(parts.stream().map(this::resource).toList()), items(parts.stream().map(EditableCluster::location).toList()));
    }

    private static String items(List<String> entries) {
        return entries.stream().flatMap(String::lines).map(entry -> "    - {" + entry + "}").collect(Collectors.joining("\n"));
    }

    private static String node(Part part) {
        String attributes = part.rack.isEmpty() ? "" : ", attributes: {rack: " + part.rack + "}";
        return part.kind == Kind.NODE ? "node: " + part.name + attributes : attributes.isEmpty() ? "" : "entry: " + part.name + attributes;
    }

    private String resource(Part part) {
        String name = part.name + ", id: resource." + part.firstName;
        return switch (part.kind) {
            case NODE, GUEST -> "";
            case REMOTE -> "primitive: %s, agent: \"ocf:pacemaker:remote\", parameters: {server: 10.0.0.%d}".formatted(name, part.number);
            case VM -> "primitive: %s, agent: \"ocf:heartbeat:VirtualDomain\", parameters: {config: /etc/box.xml}%s".formatted(name,
                    part.home == null ? "" : ", meta: {remote-node: %s, remote-addr: 10.0.0.%d}".formatted(part.home.name,
                            part.home.number));
            case DEVICE -> "primitive: %s, agent: \"stonith:%s\", parameters: {ip: 10.8.0.1, username: admin}".formatted(name,
                    part.hasOtherAgent ? "fence_apc_snmp" : "fence_virsh");
            case GROUP -> "group: %s, members: %s".formatted(name, members(part));
            case SERVICE -> "primitive: %s, agent: \"ocf:%s:Dummy\", operations: [{name: monitor, interval: %ds}]%s%s".formatted(name,
                    part.hasOtherAgent ? "heartbeat" : "pacemaker", part.number, part.isStartedByDesign ? ", meta: {target-role: Started}"
                            : "",
                    part.isCloned ? "\nclone: %1$s-clone, of: %1$s".formatted(part.name) : "");
        };
    }

    private static String location(Part part) {
        return part.kind != Kind.SERVICE || part.home == null ? ""
                : "location: %s-home, resource: %s, node: %s, score: 500".formatted(part.firstName,
                        part.isCloned ? part.name + "-clone" : part.name, part.home.name);
    }
}
