package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A stable sort that compares exactly what GLib's `g_list_sort` compares: some of the scheduler's comparisons are no orders.
final class MergeSort {

    private MergeSort() {
    }

    static <T> List<T> sorted(List<T> list, Comparator<? super T> order) {
        @SuppressWarnings("unchecked")
        T[] items = (T[]) list.toArray(new Object[0]);
        sort(items, items.clone(), 0, items.length, order);
        return Arrays.asList(items);
    }

    private static <T> void sort(T[] items, T[] spare, int from, int to, Comparator<? super T> order) {
        if (to - from < 2) {
            return;
        }
        int middle = from + (to - from) / 2;
        sort(items, spare, from, middle, order);
        sort(items, spare, middle, to, order);
        System.arraycopy(items, from, spare, from, middle - from);
        int left = from;
        int right = middle;
        for (int next = from; left < middle; next++) {
            boolean takesLeft = right == to || order.compare(spare[left], items[right]) <= 0;
            items[next] = takesLeft ? spare[left++] : items[right++];
        }
    }
}
