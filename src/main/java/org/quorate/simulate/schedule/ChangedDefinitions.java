package org.quorate.simulate.schedule;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;

/// Finds the running instances that a new configuration restarts or reloads, because their [Definition] changes or their node is
/// unfenced again. Restarts that follow from orderings are left to the scheduler.
///
/// Source: lib/pacemaker/pcmk_sched_actions.c (`pcmk__check_action_config`), pcmk_sched_fencing.c (`pcmk__order_vs_unfence`),
/// lib/pengine/pe_actions.c (`pe_fence_op`); held against crm_simulate
public final class ChangedDefinitions {

    /// A node is not unfenced again if only these differ from the digest of its last unfencing.
    private static final Set<String> PRIVATE_PARAMETERS = Set.of("passwd", "password", "user");

    private final ClusterState earlier;
    private final ClusterState pushed;
    private final Definitions before;
    private final Definitions after;
    private final Map<String, String> restarted = new LinkedHashMap<>();
    private final Set<String> reloaded = new HashSet<>();
    /// The fence device because of which a node is unfenced, by node.
    private final Map<Integer, String> unfenced = new HashMap<>();

    /// @param pushed the same cluster at the moment when it has got the new configuration
    public ChangedDefinitions(ClusterState earlier, ClusterState pushed) {
        this.earlier = earlier;
        this.pushed = pushed;
        SchedulingProblem problem = pushed.problem();
        before = new Definitions(earlier, problem.now);
        after = new Definitions(pushed, problem.now);
        List<Item> primitives = problem.items.stream().filter(item -> item.isPrimitive() && !item.orphan).toList();
        for (Item item : primitives) {
            pushed.activity(item).nodes().forEach(node -> compare(item, node));
        }
        if (problem.options.unfencing() && problem.options.fencing() && problem.options.hasDevice()) {
            primitives.stream().filter(item -> item.fenceDevice).forEach(this::compareUnfencing);
            primitives.stream().filter(item -> item.fenceDevice || item.needsUnfencing).forEach(this::restartIfUnfenced);
        }
    }

    /// Returns each instance that restarts, with the resource that causes this; often its own.
    public Map<String, String> restarted() {
        return Collections.unmodifiableMap(restarted);
    }

    /// Returns the primitives whose changed parameters are all reloadable.
    public Set<String> reloaded() {
        return Collections.unmodifiableSet(reloaded);
    }

    /// Whether a primitive would restart on some node, even if it does not run at present.
    public boolean needsRestart(String primitive) {
        for (String node : pushed.problem().nodeNames()) {
            Optional<Definition> old = before.of(primitive, node);
            if (old.isPresent() && after.of(primitive, node).filter(now -> needsRestart(primitive, old.get(), now)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void compare(Item item, int node) {
        Definition old = before.of(item.base, name(node)).orElse(null);
        Definition now = after.of(item.base, name(node)).orElse(null);
        if (old == null || now == null) {
            return;
        }
        boolean hasNewParameters = !old.changedParameters(now).isEmpty();
        boolean restarts = needsRestart(item.base, old, now);
        if (restarts) {
            restarted.put(item.id, item.base);
        } else if (hasNewParameters && pushed.isManaged(item)) {
            reloaded.add(item.base);
        }
        // This holds for every fence device, even if it cannot unfence.
        if (item.fenceDevice && (restarts || hasNewParameters || old.reschedules(now))) {
            unfenced.putIfAbsent(node, item.base);
        }
    }

    private boolean needsRestart(String primitive, Definition old, Definition now) {
        Set<String> changed = old.changedParameters(now);
        boolean hasOwnStart = !old.startParameters().isEmpty() || !now.startParameters().isEmpty();
        if (!old.agent().equals(now.agent()) || !old.startParameters().equals(now.startParameters())) {
            return true;
        }
        if (pushed.problem().isImplied(primitive)) {
            changed.remove(Definitions.GUEST_ADDRESS);
        }
        return changed.stream().anyMatch(name -> hasOwnStart || !isReloadable(now, name));
    }

    /// For an unknown agent or parameter, a restart is announced.
    private static boolean isReloadable(Definition definition, String name) {
        return AgentCatalogue.bundled().find(definition.agent()).flatMap(agent -> agent.parameter(name)).filter(Parameter::reloadable)
                .isPresent();
    }

    /// Each node has the digests of all devices that provide unfencing, and the agent of every device that was probed there.
    private void compareUnfencing(Item device) {
        boolean provides = providesUnfencing(device);
        boolean isNewProvider = provides && earlier.problem().instances(device.base).stream()
                .flatMap(id -> earlier.problem().item(id).stream()).noneMatch(ChangedDefinitions::providesUnfencing);
        for (SchedulerNode node : pushed.problem().nodes) {
            Definition old = before.of(device.base, node.name()).orElse(null);
            Definition now = after.of(device.base, node.name()).orElseThrow();
            boolean hasOtherAgent = old != null && !old.agent().equals(now.agent()) && (provides || !node.isRemote());
            boolean hasOtherDigest = provides && old != null && !PRIVATE_PARAMETERS.containsAll(old.changedParameters(now));
            if (isNewProvider || hasOtherAgent || hasOtherDigest) {
                unfenced.putIfAbsent(node.index(), device.base);
            }
        }
    }

    private static boolean providesUnfencing(Item device) {
        return "unfencing".equalsIgnoreCase(device.meta.get("provides"));
    }

    private void restartIfUnfenced(Item item) {
        for (int node : pushed.activity(item).nodes()) {
            boolean wasNeverUnfenced = pushed.node(node).attributes().getOrDefault("#node-unfenced", "0").equals("0");
            if (unfenced.containsKey(node) || wasNeverUnfenced) {
                restarted.putIfAbsent(item.id, unfenced.getOrDefault(node, item.base));
            }
        }
    }

    private String name(int node) {
        return pushed.problem().nodes.get(node).name();
    }
}
