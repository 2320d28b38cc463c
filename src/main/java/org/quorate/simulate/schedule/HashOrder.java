package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Models the order of nodes in Pacemaker's hash tables, which decides between nodes whose free capacities cannot be ranked. The order
/// changes when a table grows or is copied, and can differ with another GLib version.
///
/// Source: lib/common/strings.c (`pcmk__str_hash`); GLib 2.74 (`GHashTable`)
final class HashOrder {

    private @Nullable SchedulerNode[] slots = new SchedulerNode[8];
    private int modulus = 7;
    private int count;

    private HashOrder() {
    }

    static List<Integer> of(SchedulingProblem problem, Table table) {
        // Only a location constraint adds the nodes of bundles, so they are inserted last.
        List<SchedulerNode> nodes = problem.nodesInNameOrder.stream().filter(node -> table.at(node.index()) != Scores.ABSENT)
                .sorted(Comparator.comparing(SchedulerNode::ofBundle)).toList();
        for (int generation = 0; generation < table.generation(); generation++) {
            HashOrder copy = new HashOrder();
            nodes.forEach(copy::add);
            nodes = Arrays.stream(copy.slots).filter(Objects::nonNull).toList();
        }
        return nodes.stream().map(SchedulerNode::index).toList();
    }

    private void add(SchedulerNode node) {
        insert(node);
        count++;
        if (count + count / 16 >= slots.length) {
            grow();
        }
    }

    /// GLib grows a table in place: a node that loses its slot to another is moved next.
    private void grow() {
        @Nullable
        SchedulerNode[] unmoved = Arrays.copyOf(slots, 2 * slots.length);
        slots = new SchedulerNode[unmoved.length];
        modulus = IntStream.iterate(slots.length, each -> each - 1).filter(HashOrder::isPrime).findFirst().orElseThrow();
        for (int first = 0; first < unmoved.length; first++) {
            int slot = first;
            for (SchedulerNode node = unmoved[slot]; node != null; node = unmoved[slot]) {
                unmoved[slot] = null;
                slot = insert(node);
            }
        }
    }

    private int insert(SchedulerNode node) {
        // Pacemaker hashes ASCII text as Java does.
        int slot = Integer.remainderUnsigned(node.id().hashCode() * 11, modulus);
        for (int step = 1; slots[slot] != null; step++) {
            slot = (slot + step) % slots.length;
        }
        slots[slot] = node;
        return slot;
    }

    private static boolean isPrime(int number) {
        return IntStream.range(2, number).noneMatch(divisor -> number % divisor == 0);
    }
}
