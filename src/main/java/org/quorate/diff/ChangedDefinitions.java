package org.quorate.diff;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// The resources whose agent or parameters change. Pacemaker reloads one if all changed parameters are reloadable, and restarts it
/// otherwise. The connection of a guest node is among them, under the node's name.
///
/// Source: `op-digest` and `op-restart-digest` in lib/pengine/pe_digest.c; held against crm_simulate
final class ChangedDefinitions {

    private final Set<String> restarted = new HashSet<>();
    private final Set<String> reloaded = new HashSet<>();

    ChangedDefinitions(Facts before, Facts after) {
        for (Primitive now : after.topology().all(Primitive.class).toList()) {
            before.topology().named(Primitive.class, now.name()).ifPresent(old -> compare(old, now));
        }
        Map<String, Primitive> earlierVms = guestVms(before);
        for (Map.Entry<String, Primitive> guest : guestVms(after).entrySet()) {
            Primitive old = earlierVms.getOrDefault(guest.getKey(), guest.getValue());
            if (!old.meta("remote-port").equals(guest.getValue().meta("remote-port"))) {
                restarted.add(guest.getKey());
            } else if (!old.meta("remote-addr").equals(guest.getValue().meta("remote-addr"))) {
                // Measured with Pacemaker 2.1.5: only server and port force a restart, and a guest node's connection has addr instead.
                reloaded.add(guest.getKey());
            }
        }
    }

    Set<String> restarted() {
        return restarted;
    }

    Set<String> reloaded() {
        return reloaded;
    }

    private void compare(Primitive old, Primitive now) {
        Map<String, Value> earlier = values(old.instanceAttributes());
        Map<String, Value> later = values(now.instanceAttributes());
        Set<String> changed = new HashSet<>(earlier.keySet());
        changed.addAll(later.keySet());
        changed.removeIf(name -> Objects.equals(earlier.get(name), later.get(name)));
        if (!old.agent().equals(now.agent()) || !changed.stream().allMatch(name -> isReloadable(now, name))) {
            restarted.add(now.name());
        } else if (!changed.isEmpty()) {
            reloaded.add(now.name());
        }
    }

    /// For an unknown agent or parameter, a restart is announced.
    private static boolean isReloadable(Primitive resource, String name) {
        Optional<Parameter> parameter = AgentCatalogue.bundled().find(resource.agent()).flatMap(agent -> agent.parameter(name));
        return parameter.filter(Parameter::reloadable).isPresent();
    }

    private static Map<String, Value> values(List<NvSet> sets) {
        Map<String, Value> values = new HashMap<>();
        for (NvSet set : sets) {
            for (Nv pair : set.pairs()) {
                values.putIfAbsent(pair.name(), pair.value());
            }
        }
        return values;
    }

    private static Map<String, Primitive> guestVms(Facts facts) {
        Map<String, Primitive> vms = new HashMap<>();
        for (Remote remote : facts.remotes()) {
            if (remote.node().kind() == Node.Kind.GUEST) {
                vms.put(remote.node().name(), remote.resource());
            }
        }
        return vms;
    }
}
