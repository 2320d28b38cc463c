package org.quorate.simulate.schedule;

import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.CibBoolean;

/// Tells which nodes can take a resource in a state, and compares utilization with capacity.
/// With the default placement strategy, no resource has any.
public final class Loads {

    /// The utilization of a top-level resource.
    ///
    /// @param amounts of one instance, for each utilization attribute
    public record Demand(List<Long> amounts, int instances) {

        public boolean isEmpty() {
            return amounts.stream().allMatch(amount -> amount <= 0);
        }
    }

    private final SchedulingProblem problem;
    private final ClusterState state;
    private final Table[] scores;
    private final int attributes;
    private final Map<String, Demand> demands = new HashMap<>();
    /// The capacity of all nodes together. Shares of it make the amounts of different attributes comparable.
    private final double[] totals;

    public Loads(ClusterState state) {
        this.state = state;
        problem = state.problem().in(state);
        scores = problem.initialIn(state);
        boolean counts = problem.options.strategy() != ClusterOptions.Strategy.DEFAULT && problem.capacity.length > 0;
        attributes = counts ? problem.capacity[0].length : 0;
        totals = new double[attributes];
        for (int attribute = 0; attribute < attributes; attribute++) {
            totals[attribute] = 1;
            for (int[] capacity : problem.capacity) {
                totals[attribute] += Math.max(0, capacity[attribute]);
            }
        }
        problem.top.forEach(item -> demands.putIfAbsent(item.id, demand(item)));
    }

    private Demand demand(Item item) {
        Long[] amounts = Collections.nCopies(attributes, 0L).toArray(Long[]::new);
        int instances = 1;
        if (item.variant == Variant.CLONE && !item.children.isEmpty()) {
            add(item.children.getFirst(), item.cloneNodeMax, amounts);
            instances = item.children.size();
        } else if (item.variant == Variant.BUNDLE && !item.replicas.isEmpty()) {
            add(item.replicas.getFirst().container(), item.replicas.size(), amounts);
            instances = item.replicas.size();
        } else {
            add(item, 1, amounts);
        }
        return new Demand(List.of(amounts), instances);
    }

    /// @param times how many instances one node can run
    private void add(Item item, int times, Long[] amounts) {
        item.children.forEach(child -> add(child, times, amounts));
        for (int attribute = 0; item.isPrimitive() && attribute < Math.min(attributes, item.needs.length); attribute++) {
            amounts[attribute] += (long) times * Math.max(0, item.needs[attribute]);
        }
    }

    public Demand demand(String topLevel) {
        return demands.getOrDefault(topLevel, new Demand(Collections.nCopies(attributes, 0L), 1));
    }

    /// Whether a top-level resource could run alone on a node: it is in service, large enough, and not banned by the scheduler.
    public boolean canTake(String node, String topLevel) {
        NodeState now = state.node(node);
        if (!now.online() || now.standby() || now.maintenance() || !fits(node, List.of(demand(topLevel)))) {
            return false;
        }
        SchedulerNode configured = problem.node(node).orElseThrow();
        return !isConfiguredToRest(configured) && problem.item(topLevel).map(item -> admits(item, node, configured.index())).orElse(true);
    }

    /// The state of a remote node shows these attributes only after the first event.
    private static boolean isConfiguredToRest(SchedulerNode node) {
        return CibBoolean.isTrue(node.attributes().getOrDefault("standby", "false"))
                || CibBoolean.isTrue(node.attributes().getOrDefault("maintenance", "false"));
    }

    /// The instances of a clone have the same scores. The parts of a bundle run on nodes of their own.
    private boolean admits(Item item, String node, int index) {
        return switch (item.variant) {
            case PRIMITIVE -> scores[item.index].at(index) != -Scores.INFINITY && !state.limits().refused(item.base).contains(node);
            case GROUP -> item.children.stream().allMatch(member -> admits(member, node, index));
            case CLONE -> item.children.stream().limit(1).allMatch(instance -> admits(instance, node, index));
            case BUNDLE -> true;
        };
    }

    /// Whether a node holds one instance of each demand.
    public boolean fits(String node, List<Demand> together) {
        for (int attribute = 0; attribute < attributes; attribute++) {
            long sum = 0;
            for (Demand demand : together) {
                sum += demand.amounts().get(attribute);
            }
            if (sum > capacity(node, attribute)) {
                return false;
            }
        }
        return true;
    }

    private long capacity(String node, int attribute) {
        return problem.node(node).map(found -> Math.max(0, problem.capacity[found.index()][attribute])).orElse(0);
    }

    public Filling filling(Demand own, List<Demand> others) {
        return new Filling(own, others);
    }

    /// Measures how far other resources can fill nodes. The size of a resource is its largest share of any attribute's total.
    public final class Filling {

        private final Demand own;
        /// The others use only multiples of these amounts.
        private final long[] steps = new long[attributes];
        private double available;

        private Filling(Demand own, List<Demand> others) {
            this.own = own;
            for (Demand other : others) {
                double size = 0;
                for (int attribute = 0; attribute < attributes; attribute++) {
                    long amount = other.amounts().get(attribute);
                    steps[attribute] = BigInteger.valueOf(steps[attribute]).gcd(BigInteger.valueOf(amount)).longValue();
                    size = Math.max(size, amount / totals[attribute]);
                }
                available += size * other.instances();
            }
        }

        /// Returns the size of all other resources.
        public double available() {
            return available;
        }

        /// Returns the least size of other resources beside which the own one no longer fits on a node.
        public double toExclude(String node) {
            double least = Double.POSITIVE_INFINITY;
            for (int attribute = 0; attribute < attributes; attribute++) {
                if (steps[attribute] > 0) {
                    long free = capacity(node, attribute) - own.amounts().get(attribute);
                    long tooMuch = (free / steps[attribute] + 1) * steps[attribute];
                    least = Math.min(least, tooMuch / totals[attribute]);
                }
            }
            return least;
        }
    }
}
