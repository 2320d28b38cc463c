package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.sweep.Statement;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.reach.PathWatch;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Situation;

/// The direct effects of a failure in the start state, before any resource is recovered.
///
/// @param nodes      those that are lost, separated from the others, or cut off from a destination
/// @param resources  the primitives that fail, or can no longer start
/// @param statements describe the failure, under the name [#subject]
/// @param isEventful false if the cluster has no need to react, and no path of a service is cut
record FailureScope(Set<Node> nodes, Set<String> resources, List<Statement> statements, boolean isEventful) {

    /// Returns the name of a failure in statements. No node or resource has a space in its name.
    static String subject(GoalFailure failure) {
        return "failure " + String.join(",", failure.words());
    }

    static FailureScope of(SearchContext context, GoalFailure failure) {
        Builder builder = new Builder(context, failure);
        if (failure.events().getFirst() instanceof Event.Crash crash) {
            builder.addCrash(crash);
            return builder.build(true);
        }
        FencingPlan plan = context.runner().plan(failure);
        boolean isEventful = !context.runner().equivalents().isUneventful(plan);
        if (isEventful) {
            builder.addNodes(plan);
            builder.addResources(plan.situation());
            builder.addPaths(plan);
        }
        return builder.build(isEventful);
    }

    private static final class Builder {

        private final SearchContext context;
        private final Facts facts;
        private final GoalFailure failure;
        private final String subject;
        private final Set<Node> nodes = new HashSet<>();
        private final Set<String> resources = new HashSet<>();
        private final List<Statement> statements = new ArrayList<>();

        Builder(SearchContext context, GoalFailure failure) {
            this.context = context;
            this.failure = failure;
            subject = subject(failure);
            facts = context.whatIf().facts();
        }

        FailureScope build(boolean isEventful) {
            add("fails");
            NodeMachines.of(facts).misaddressed().forEach(node -> statements.add(new Statement("misaddressed", List.of(node.name()))));
            return new FailureScope(nodes, resources, statements, isEventful);
        }

        void addCrash(Event.Crash crash) {
            String name = facts.topology().find(crash.part().element()).orElseThrow().name();
            resources.add(name);
            add("crashes", name);
            crash.at().ifPresent(node -> add("crashes on", node));
        }

        /// Pacemaker moves connections and fence devices freely, so only their loss together with a node is stated.
        void addNodes(FencingPlan plan) {
            String signature = context.runner().signature(failure).toString();
            add(signature);
            Map<String, String> placement = context.whatIf().running().placement();
            Set<String> lost = new HashSet<>(plan.apart());
            plan.lost().forEach(node -> lost.add(node.name()));
            plan.duties().forEach(duty -> addNode(duty.cause() + " " + duty.isPossible() + ", holder lost: "
                    + lost.contains(placement.getOrDefault(duty.target().name(), "")), duty.target().name()));
            plan.duties().forEach(this::addEffect);
            plan.unfenced().forEach(node -> addNode("unfenced", node.name()));
            plan.apart().forEach(node -> addNode("apart", node));
            if (lost.stream().flatMap(name -> facts.nodes().find(name).stream()).anyMatch(Node::isClusterNode)) {
                String form = "loses its holder in " + signature;
                facts.nodes().of(Node.Kind.REMOTE).filter(node -> lost.contains(placement.getOrDefault(node.name(), "")))
                        .forEach(node -> statements.add(new Statement(form, List.of(node.name()))));
            }
            if (plan.situation().banned().stream().anyMatch(name -> isFenceDevice(name) && lost.contains(placement.get(name)))) {
                add("a fence device cannot start again");
            }
        }

        private void addEffect(FencingPlan.Duty duty) {
            FenceEffects effects = FenceEffects.of(facts);
            FenceEffect effect = effects.on(duty.target(), duty.outlook().devices());
            if (effect instanceof FenceEffect.Misses) {
                add("is missed by fencing", duty.target().name());
            } else if (effect instanceof FenceEffect.CutsStorage storage) {
                effects.writersDespite(storage).forEach(writer -> add("can still write", duty.target().name(), writer.resource().name()));
            }
        }

        void addResources(Situation situation) {
            situation.gone().forEach(node -> addNode("gone", node));
            situation.standby().forEach(node -> add("standby", node));
            situation.banned().forEach(instance -> addResource("banned", instance));
            situation.failing().forEach(instance -> addResource("failing", instance));
            situation.silent().forEach(instance -> addResource("silent", instance));
        }

        void addPaths(FencingPlan plan) {
            PathEffects effects = plan.failures().condition().paths();
            effects.stranded().forEach(primitive -> addResource("stranded", primitive));
            effects.failedMonitors().keySet().forEach(instance -> addResource("monitor fails", instance));
            effects.limits().attributes().forEach((node, values) -> addNode("sets " + new TreeMap<>(values), node));
            effects.cutLinks().forEach(link -> addNode("no replication of " + link.resource(), link.node()));
            for (PathWatch.Cut cut : context.paths().cuts(plan.failures().outage())) {
                nodes.add(cut.nodes().getLast());
                add("cuts " + cut.purpose(), Stream.concat(Stream.of(cut.destinations()), cut.nodes().stream().map(Node::name))
                        .toArray(String[]::new));
            }
        }

        private void addNode(String form, String name) {
            facts.nodes().find(name).ifPresent(nodes::add);
            add(form, name);
        }

        private void addResource(String form, String instance) {
            if (!isFenceDevice(instance)) {
                resources.add(Assignment.resource(instance));
                add(form, Assignment.resource(instance));
            }
        }

        private boolean isFenceDevice(String instance) {
            return facts.resources().find(Assignment.resource(instance)).orElse(null) instanceof Primitive each
                    && facts.isFenceDevice(each);
        }

        private void add(String form, String... names) {
            List<String> all = new ArrayList<>(names.length + 1);
            all.add(subject);
            Collections.addAll(all, names);
            statements.add(new Statement(form, all));
        }
    }
}
