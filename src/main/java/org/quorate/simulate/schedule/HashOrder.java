package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Estimates the order of nodes in Pacemaker's hash tables, which decides between nodes whose free capacities cannot be ranked. The real
/// order also depends on the GLib version and on how a table grew.
///
/// Source: lib/common/strings.c (`pcmk__str_hash`); GLib 2.74 (`GHashTable`)
final class HashOrder {

    private HashOrder() {
    }

    static List<Integer> of(SchedulingProblem problem, Table table) {
        List<SchedulerNode> nodes = problem.nodes.stream().filter(node -> table.at(node.index()) != Scores.ABSENT).toList();
        int size = Math.max(8, 2 * Integer.highestOneBit(nodes.size() + nodes.size() / 16));
        int modulus = IntStream.iterate(size, each -> each - 1).filter(HashOrder::isPrime).findFirst().orElseThrow();
        Map<Integer, Integer> slots = new TreeMap<>();
        for (SchedulerNode node : nodes) {
            // Pacemaker hashes ASCII text as Java does.
            int slot = Integer.remainderUnsigned(node.id().hashCode() * 11, modulus);
            for (int step = 1; slots.containsKey(slot); step++) {
                slot = (slot + step) % size;
            }
            slots.put(slot, node.index());
        }
        return List.copyOf(slots.values());
    }

    private static boolean isPrime(int number) {
        return IntStream.range(2, number).noneMatch(divisor -> number % divisor == 0);
    }
}
