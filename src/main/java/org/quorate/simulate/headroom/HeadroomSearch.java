package org.quorate.simulate.headroom;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.headroom.Headroom.Accuracy;
import org.quorate.simulate.headroom.Headroom.NodeLoad;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// Counts the free places on each node after each failure. Unless all guests are interchangeable, it then corrects the count by
/// adding guests and simulating the failures, because small guests can take the only place to which a large one could fail over.
public final class HeadroomSearch {

    /// Limits the nodes of a trial design. The scheduler's work grows with their square.
    private static final int MOST_NODES = 300;

    private final Facts facts;
    private final Requirements required;
    private final GuestSize size;
    private final BooleanSupplier cancelled;
    private final Hosting hosting;
    private final ExtraGuests extra;

    private record Bound(long room, Occupancy worst) {}

    /// @param cancelled ends the search with a [CancellationException]
    public HeadroomSearch(Facts design, Requirements required, GuestSize size, BooleanSupplier cancelled) {
        facts = Placement.startable(design);
        this.required = required;
        this.size = size;
        this.cancelled = cancelled;
        hosting = new Hosting(facts, Placement.estimate(facts), size);
        extra = new ExtraGuests(facts, hosting);
    }

    public Headroom all() {
        String limit = Capacity.MEMORY;
        List<Row> rows = new ArrayList<>();
        if (!hosting.hosts().isEmpty() && hosting.unsizedNodes().isEmpty()) {
            WhatIf present = trial(0);
            List<Loss> losses = Loss.all(facts, required, hosting);
            limit = limit(Occupancy.of(hosting, present, losses.getFirst().cases().getFirst()));
            for (Loss loss : losses) {
                rows.add(row(present, loss, limit));
            }
        }
        return new Headroom(size, Collections.unmodifiableMap(hosting.guest()), limit, Capacity.of(facts).isByUtilization(),
                Capacity.of(facts).isHeeded(), hosting.reserved(limit), hosting.vms().stream().map(Primitive::name).toList(),
                hosting.unsizedGuests(), hosting.unsizedNodes(),
                facts.nodes().clusterNodes().stream().map(Node::name).filter(node -> !hosting.takesNewGuests(node)).toList(),
                List.copyOf(rows));
    }

    /// One more row for a result that has rows.
    public Row row(Headroom known, Loss loss) {
        return row(trial(0), loss, known.limit());
    }

    ExtraGuests extra() {
        return extra;
    }

    private String limit(Occupancy normal) {
        return hosting.guest().keySet().stream().min(Comparator.<String>comparingLong(
                name -> normal.available().stream().mapToLong(node -> hosting.slots(node, normal.usedOn(node), name)).sum())
                .thenComparing(name -> !GuestSize.MEMORY.contains(name))).orElseThrow();
    }

    private WhatIf trial(int count) {
        stopIfCancelled();
        return WhatIf.of(Facts.withoutFixes(extra.with(count), facts.observed()), Engine.BUILT_IN);
    }

    private void stopIfCancelled() {
        if (cancelled.getAsBoolean()) {
            throw new CancellationException();
        }
    }

    private Row row(WhatIf present, Loss loss, String limit) {
        List<Occupancy> worstFirst = loss.cases().stream().map(failure -> {
            stopIfCancelled();
            return Occupancy.of(hosting, present, failure);
        }).sorted(Comparator.<Occupancy>comparingLong(each -> each.slots(hosting)).thenComparing(each -> !each.isBlocked())
                .thenComparingInt(each -> -each.stopped().size())).toList();
        Bound counted = new Bound(worstFirst.getFirst().slots(hosting), worstFirst.getFirst());
        boolean isExact = counted.worst().isBlocked() || (hosting.isUniform() && loss.kind() != Loss.Kind.SCENARIO
                && worstFirst.stream().allMatch(each -> each.stopped().isEmpty() && !each.running().isEmpty()));
        Optional<Bound> exact = isExact ? Optional.of(counted) : simulate(counted.room(), worstFirst);
        Bound bound = exact.orElse(counted);
        Accuracy accuracy = bound.room() > 0 && !(loss.complete() && hosting.unsizedGuests().isEmpty()) ? Accuracy.AT_MOST
                : exact.isPresent() ? Accuracy.EXACT : Accuracy.ABOUT;
        Occupancy worst = bound.worst();
        List<NodeLoad> nodes = loads(bound, limit);
        long needed = nodes.stream().mapToLong(NodeLoad::used).sum()
                + worst.stopped().stream().mapToLong(name -> hosting.demands().getOrDefault(name, Map.of()).getOrDefault(limit, 0)).sum();
        long offered = nodes.stream().mapToLong(node -> worst.available().contains(node.node()) ? node.offered() : node.used()).sum();
        return new Row(loss, loss.isGoal(facts, required), worst.failure(), bound.room(), accuracy, worst.stopped(), worst.obstacle(),
                needed, offered, nodes);
    }

    /// Finds a number of guests that fits while one more does not, in growing steps away from the estimate and then by bisection.
    ///
    /// @return empty: more guests fit than can be simulated
    private Optional<Bound> simulate(long estimate, List<Occupancy> cases) {
        int most = Math.max(1, MOST_NODES - facts.nodes().all().size());
        int fitting = 0;
        int failing = most + 1;
        List<Occupancy> order = new ArrayList<>(cases);
        // A single guest is enough to reveal a failure that stops every guest, such as that of their storage.
        if (estimate >= most) {
            return firstMisfit(1, order.stream().filter(each -> !each.stopped().isEmpty()).toList()).map(worst -> new Bound(0, worst));
        }
        int count = (int) estimate + 1;
        for (int step = 1; failing - fitting > 1; step *= 2) {
            Optional<Occupancy> misfit = firstMisfit(count, order);
            if (misfit.isPresent()) {
                failing = count;
                order.remove(misfit.get());
                order.addFirst(misfit.get());
            } else {
                fitting = count;
            }
            int next = misfit.isPresent() ? count - step : count + step;
            count = next > fitting && next < failing ? next : (fitting + failing) / 2;
        }
        return failing > most ? Optional.empty() : Optional.of(new Bound(fitting, order.getFirst()));
    }

    private Optional<Occupancy> firstMisfit(int count, List<Occupancy> cases) {
        if (cases.isEmpty()) {
            return Optional.empty();
        }
        WhatIf trial = trial(count);
        return cases.stream().filter(each -> {
            stopIfCancelled();
            Map<String, Long> running = Occupancy.instances(trial.play(each.failure().steps()).getLast().after());
            return !running.keySet().containsAll(extra.names(count))
                    || each.running().entrySet().stream().anyMatch(old -> running.getOrDefault(old.getKey(), 0L) < old.getValue());
        }).findFirst();
    }

    private List<NodeLoad> loads(Bound bound, String limit) {
        Occupancy worst = bound.worst();
        List<NodeLoad> loads = new ArrayList<>();
        long left = bound.room();
        for (Node host : hosting.hosts()) {
            String name = host.name();
            long free = worst.available().contains(name) ? Math.min(left, hosting.slots(name, worst.usedOn(name))) : 0;
            left -= free;
            Optional<String> place =
                    facts.topology().find(host.machine(), Host.class).flatMap(Host::place).flatMap(facts.topology()::find)
                            .map(Element::name);
            loads.add(new NodeLoad(name, place, worst.up().contains(name), hosting.offer(name).getOrDefault(limit, 0),
                    worst.usedOn(name).getOrDefault(limit, 0L), worst.moved().getOrDefault(name, Map.of()).getOrDefault(limit, 0L), free));
        }
        return List.copyOf(loads);
    }
}
