package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.quorate.simulate.sweep.Statement;

/// Gives two names the same colour if the statements describe them alike, and relate them alike to names of the same colours.
/// This algorithm is known as colour refinement. A colour is a hash value, so the colours of two markings can be compared.
final class Colouring {

    private static final long MARK = hash("marked");

    /// A statement with the numbers of its names.
    private static final class Edge {

        private final long form;
        private final int[] members;

        Edge(long form, int[] members) {
            this.form = form;
            this.members = members;
        }
    }

    private final Map<String, Integer> numbers;
    private final List<Edge> edges;
    private final long[] colours;

    private Colouring(Map<String, Integer> numbers, List<Edge> edges, long[] initial) {
        this.numbers = numbers;
        this.edges = edges;
        colours = refined(edges, initial);
    }

    static Colouring of(List<Statement> statements) {
        Map<String, Integer> numbers = new HashMap<>();
        for (Statement statement : statements) {
            statement.names().forEach(name -> numbers.putIfAbsent(name, numbers.size()));
        }
        return new Colouring(numbers, List.of(), new long[numbers.size()]).with(statements);
    }

    /// Adds statements. A name that the first statements did not have is like no other.
    Colouring with(List<Statement> statements) {
        List<Edge> all = new ArrayList<>(edges);
        Map<String, Long> forms = new HashMap<>();
        for (Statement statement : statements) {
            long form = forms.computeIfAbsent(statement.form(), Colouring::hash);
            int[] members = new int[statement.names().size()];
            int known = 0;
            for (String name : statement.names()) {
                Integer number = numbers.get(name);
                if (number == null) {
                    form = combined(form, hash(name));
                } else {
                    members[known++] = number;
                }
            }
            all.add(new Edge(form, Arrays.copyOf(members, known)));
        }
        return new Colouring(numbers, all, colours);
    }

    /// Sets some names apart from the others of their colours. The new colours then show how each name is related to them.
    Colouring marking(Collection<String> names) {
        long[] marked = colours.clone();
        for (String name : names) {
            Integer number = numbers.get(name);
            if (number != null) {
                marked[number] = combined(marked[number], MARK);
            }
        }
        return new Colouring(numbers, edges, marked);
    }

    long of(String name) {
        Integer number = numbers.get(name);
        return number == null ? hash(name) : colours[number];
    }

    /// Returns a value that is equal for two markings of alike names.
    long overall() {
        return LongStream.of(colours).sum();
    }

    private static long[] refined(List<Edge> edges, long[] initial) {
        long[] current = initial;
        int classes = count(current);
        while (true) {
            current = round(edges, current);
            int more = count(current);
            if (more == classes) {
                return current;
            }
            classes = more;
        }
    }

    /// The sums do not depend on the order of the statements.
    private static long[] round(List<Edge> edges, long[] colours) {
        long[] next = colours.clone();
        for (Edge edge : edges) {
            long whole = edge.form;
            for (int member : edge.members) {
                whole = combined(whole, colours[member]);
            }
            for (int position = 0; position < edge.members.length; position++) {
                next[edge.members[position]] += combined(whole, position);
            }
        }
        return next;
    }

    private static int count(long[] colours) {
        long[] sorted = colours.clone();
        Arrays.sort(sorted);
        int count = 0;
        for (int i = 0; i < sorted.length; i++) {
            if (i == 0 || sorted[i] != sorted[i - 1]) {
                count++;
            }
        }
        return count;
    }

    private static long hash(String text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = combined(hash, text.charAt(i));
        }
        return hash;
    }

    /// Uses the mixing function of SplitMix64.
    private static long combined(long first, long second) {
        long bits = (first + 1) * 0x9e3779b97f4a7c15L + second;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
