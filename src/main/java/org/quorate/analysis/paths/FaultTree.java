package org.quorate.analysis.paths;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;

/// What needs what in order to work, by number, so that thousands of failures can be tried.
///
/// A part works while all that it needs works, and one of each group of alternatives (the power supplies of a host). Everything is
/// taken to work at first, so that cycles (a PDU managed over a switch that it feeds) stay alive; only what fails by itself kills.
public final class FaultTree {

    private final List<Part> parts;
    private final Map<Part, Integer> index;
    private final Map<ElementId, Integer> wholeElements = new HashMap<>();
    private final int[][] all;
    private final int[][][] any;
    private final int[][] users;
    private final Lazy<List<NeededRoute>> routes;
    private final Map<Part, Outage> singleFailures = new ConcurrentHashMap<>();

    /// A part that works only while a route is open.
    record NeededRoute(Part part, Route route) {
    }

    FaultTree(Map<Part, Needs> needs, Lazy<List<NeededRoute>> routes) {
        this.routes = routes;
        parts = List.copyOf(needs.keySet());
        index = new HashMap<>();
        parts.forEach(part -> index.put(part, index.size()));
        parts.stream().filter(part -> part.aspect() == Part.Aspect.WHOLE)
                .forEach(part -> wholeElements.put(part.element(), index.get(part)));
        all = new int[parts.size()][];
        any = new int[parts.size()][][];
        users = new int[parts.size()][0];
        for (int i = 0; i < all.length; i++) {
            Needs own = needs.get(parts.get(i));
            all[i] = numbers(own.all());
            // an alternative of which nothing is known always works
            any[i] = own.any().isEmpty() ? new int[0][] : own.any().stream().filter(group -> index.keySet().containsAll(group)).map(this::numbers).toArray(int[][]::new);
            use(all[i], i);
            for (int[] group : any[i]) {
                use(group, i);
            }
        }
    }

    public static FaultTree of(Facts facts) {
        return facts.keep(FaultTree.class, () -> FaultTreeReading.read(facts));
    }

    /// @param user no lower than those before
    private void use(int[] inputs, int user) {
        for (int input : inputs) {
            int count = users[input].length;
            if (count == 0 || users[input][count - 1] != user) {
                users[input] = Arrays.copyOf(users[input], count + 1);
                users[input][count] = user;
            }
        }
    }

    /// What a part needs.
    ///
    /// @param all everything here
    /// @param any one of each group
    record Needs(List<Part> all, List<List<Part>> any) {

        static final Needs NOTHING = new Needs(List.of(), List.of());
    }

    private int[] numbers(Collection<Part> wanted) {
        int[] numbers = new int[wanted.size()];
        int count = 0;
        for (Part part : wanted) {
            Integer number = index.get(part);
            if (number != null) {
                numbers[count++] = number;
            }
        }
        return Arrays.copyOf(numbers, count);
    }

    /// All parts; their numbers are their places here.
    public List<Part> parts() {
        return parts;
    }

    /// Returns the cloud APIs that fence devices use.
    public List<Part> cloudApis() {
        return parts.stream().filter(part -> part.aspect() == Part.Aspect.API).toList();
    }

    /// The number of a part; empty when the design does not have it.
    public OptionalInt number(Part part) {
        Integer number = index.get(part);
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /// Returns whether a set of part numbers includes a whole element. Rules ask this for every node in every failure domain.
    boolean includes(BitSet numbers, ElementId element) {
        Integer number = wholeElements.get(element);
        return number != null && numbers.get(number);
    }

    /// What no longer works when these parts fail, by number, themselves among it.
    public BitSet dead(BitSet failed) {
        return outage(failed).numbers();
    }

    /// What no longer works when these parts fail.
    public Outage outage(BitSet failed) {
        return outage(failed, failed.stream().mapToObj(parts::get).toList(), Set.of());
    }

    /// @param failed one after the other
    public Outage outage(Collection<Part> failed) {
        return outage(failed, Set.of());
    }

    /// The same while some destinations do not answer.
    public Outage outage(Collection<Part> failed, Set<Unreachable> unreachable) {
        BitSet numbers = new BitSet();
        failed.forEach(part -> number(part).ifPresent(numbers::set));
        return outage(numbers, List.copyOf(failed), unreachable);
    }

    /// The outage of one part, which is kept.
    public Outage outage(Part failed) {
        return singleFailures.computeIfAbsent(failed, _ -> outage(List.of(failed)));
    }

    private Outage outage(BitSet failed, List<Part> order, Set<Unreachable> unreachable) {
        Map<Part, Route> cutOff = new LinkedHashMap<>();
        BitSet dead = spread(failed);
        while (true) {
            Outage outage = new Outage(this, failed, dead, order, unreachable, cutOff);
            List<NeededRoute> cut = routes.get().stream().filter(each -> !each.route().isOpen(outage) && outage.works(each.part())).toList();
            if (cut.isEmpty()) {
                return outage;
            }
            for (NeededRoute each : cut) {
                cutOff.putIfAbsent(each.part(), each.route());
                dead.set(index.get(each.part()));
            }
            dead = spread(dead);
        }
    }

    /// Returns some parts and everything that they need, in the order of the design.
    List<Part> withInputs(BitSet numbers) {
        BitSet found = new BitSet();
        Deque<Integer> open = new ArrayDeque<>(numbers.stream().boxed().toList());
        while (!open.isEmpty()) {
            int next = open.remove();
            if (!found.get(next)) {
                found.set(next);
                Arrays.stream(all[next]).forEach(open::add);
                Arrays.stream(any[next]).flatMapToInt(Arrays::stream).forEach(open::add);
                routes.get().stream().filter(each -> each.part().equals(parts.get(next))).forEach(each -> each.route().used().forEach(open::add));
            }
        }
        return found.stream().mapToObj(parts::get).toList();
    }

    /// Returns for each part the number of the last failure that it needed to fail; -1 if it failed by itself, or works.
    ///
    /// @param failed one after the other
    int[] causes(List<Part> failed) {
        int[] causes = new int[parts.size()];
        Arrays.fill(causes, -1);
        BitSet dead = new BitSet();
        BitSet reached = new BitSet();
        int[] first = numbers(failed);
        Arrays.stream(first).forEach(reached::set);
        Deque<Integer> open = new ArrayDeque<>();
        for (int number : first) {
            open.add(number);
            while (!open.isEmpty()) {
                int gone = open.remove();
                dead.set(gone);
                for (int user : users[gone]) {
                    if (!reached.get(user) && falls(user, dead)) {
                        reached.set(user);
                        causes[user] = gone;
                        open.add(user);
                    }
                }
            }
        }
        return causes;
    }

    private BitSet spread(BitSet from) {
        BitSet dead = (BitSet) from.clone();
        Deque<Integer> open = new ArrayDeque<>();
        dead.stream().forEach(open::add);
        while (!open.isEmpty()) {
            int gone = open.remove();
            for (int user : users[gone]) {
                if (!dead.get(user) && falls(user, dead)) {
                    dead.set(user);
                    open.add(user);
                }
            }
        }
        return dead;
    }

    private boolean falls(int part, BitSet dead) {
        for (int input : all[part]) {
            if (dead.get(input)) {
                return true;
            }
        }
        for (int[] group : any[part]) {
            if (isDead(group, dead)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isDead(int[] group, BitSet dead) {
        for (int input : group) {
            if (!dead.get(input)) {
                return false;
            }
        }
        return true;
    }
}
