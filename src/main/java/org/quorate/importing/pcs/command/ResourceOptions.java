package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Implements the commands that change the parameters, meta attributes and utilization of a resource.
final class ResourceOptions {

    private ResourceOptions() {
    }

    static void update(ClusterState state, Arguments words) {
        String id = words.next("a resource");
        Refusal.unless(words.hasMore(), "pcs expects options after the resource");
        Map<String, String> parameters = words.lastValues();
        Map<String, String> meta = new LinkedHashMap<>();
        List<Map<String, String>> operations = new ArrayList<>();
        for (Optional<String> keyword = words.nextIf("op|meta"); keyword.isPresent(); keyword = words.nextIf("op|meta")) {
            if (keyword.get().equals("meta")) {
                words.pairs(meta);
                continue;
            }
            Arguments section = words.until("op", "meta");
            while (section.hasMore()) {
                operations.add(Operations.parseOne(section));
            }
        }
        // Here pcs accepts any name of an operation.
        if (operations.isEmpty()) {
            state.validatesNames(words);
        }
        state.resourceToChange(id).ifPresent(resource -> {
            Refusal.unless(resource.is("primitive", "clone"), "update does not apply to the group or bundle %s (use 'resource meta')", id);
            Refusal.unless(resource.is("primitive") || operations.isEmpty(), "the clone %s cannot have operations", id);
            resource.update(resource.is("clone") ? "meta_attributes" : "instance_attributes", parameters);
            resource.update("meta_attributes", meta);
            // pcs ignores an operation without options.
            operations.stream().filter(options -> options.size() > 1).forEach(options -> Operations.replace(state, resource, options));
        });
    }

    static void meta(ClusterState state, Arguments words) {
        String id = words.next("a resource");
        Map<String, String> values = words.pairs();
        Refusal.unless(!values.isEmpty(), "pcs expects NAME=VALUE after the resource");
        state.resourceToChange(id).ifPresent(resource -> {
            if (resource.is("bundle")) {
                state.notes().warn("pcs 0.11.5 refuses 'resource meta' for a bundle. It is read as 'resource bundle update'.");
            }
            resource.update("meta_attributes", values);
        });
    }

    static void utilization(ClusterState state, Arguments words) {
        Optional<String> id = words.nextIf(Arguments.NAME);
        Map<String, String> values = integers(words.pairs());
        if (!values.isEmpty()) {
            state.resourceToChange(id.orElseThrow(() -> new Refusal("pcs expects a resource"))).ifPresent(resource -> {
                Refusal.unless(resource.is("primitive"), "%s is not a primitive resource", resource.id());
                resource.update("utilization", values);
            });
        }
    }

    static Map<String, String> integers(Map<String, String> utilization) {
        utilization.forEach((name, value) -> Refusal.unless(value.matches("(?:[+-]?\\d+)?"), "the value of %s is not an integer", name));
        return utilization;
    }

    static void scsiDevices(ClusterState state, Arguments words) {
        String id = words.next("a fence device");
        Optional<Element> device = state.resourceToChange(id);
        Set<String> paths = new TreeSet<>();
        device.ifPresent(known -> paths.addAll(List.of(known.value("instance_attributes", "devices").split(",", -1))));
        paths.remove("");
        do {
            String action = words.nextIf("set|add|remove|delete").orElseThrow(() -> new Refusal("pcs expects set, add or remove"));
            List<String> named = words.until("add", "remove", "delete").names("a device path");
            if (action.equals("set")) {
                paths.clear();
            }
            for (String path : named) {
                boolean changed = action.matches("set|add") ? paths.add(path) : paths.remove(path);
                Refusal.unless(changed || device.isEmpty(), "the path %s cannot be added twice or removed without being listed", path);
            }
        } while (words.hasMore());
        device.ifPresent(known -> {
            Refusal.unless(known.get("type").matches("fence_scsi|fence_mpath"), "%s does not use fence_scsi or fence_mpath", id);
            Refusal.unless(!paths.isEmpty(), "%s must keep at least one device", id);
            known.update("instance_attributes", Map.of("devices", String.join(",", paths)));
        });
    }
}
