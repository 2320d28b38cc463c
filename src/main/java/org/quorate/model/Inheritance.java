package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Merges a template into a primitive.
///
/// Source: lib/pengine/complex.c (`unpack_template`, `template_op_key`); crm_simulate
public final class Inheritance {

    private Inheritance() {
    }

    static Primitive joined(Primitive own, Template template, boolean inheritsOperations) {
        List<Operation> operations = new ArrayList<>(own.operations());
        if (inheritsOperations) {
            List<String> hidden = operations.stream().map(Inheritance::key).toList();
            template.operationSet().list().stream().filter(each -> !hidden.contains(key(each))).forEach(operations::add);
        }
        return new Primitive(own.id(), own.name(), own.agent(), own.template(), own.description().or(template::description),
                joined(own.instanceAttributes(), template.instanceAttributes()), joined(own.metaAttributes(), template.metaAttributes()),
                joined(own.utilization(), template.utilization()), own.operationSet().withList(operations), own.machine(), own.wiring(),
                own.foreign(), own.times());
    }

    /// Whether a primitive gets operations from its template. Pacemaker merges the two lists before it follows references, so it
    /// ignores the template's list if the primitive has one too and either is a reference.
    static boolean passesOperations(Operations ofTemplate, Operations own) {
        return own.isAbsent() || (own.reference().isEmpty() && ofTemplate.reference().isEmpty());
    }

    /// A primitive's operation hides all of the template's with the same key, whatever their intervals.
    public static String key(Operation operation) {
        String role = operation.options().getOrDefault("role", "");
        return operation.name() + " " + switch (role.toLowerCase(Locale.ROOT)) {
            case "started", "unpromoted", "slave" -> "";
            default -> role;
        };
    }

    /// The set with the higher score wins, and at equal scores the primitive's. Values that never count are left out.
    private static List<NvSet> joined(List<NvSet> own, List<NvSet> inherited) {
        List<NvSet> joined = new ArrayList<>();
        for (NvSet set : inherited) {
            addWithout(joined, set, pair -> specifies(own, pair.name(), set.rank()));
        }
        for (NvSet set : own) {
            addWithout(joined, set, pair -> specifies(inherited, pair.name(), hasValue(pair) ? set.rank() + 1 : Long.MIN_VALUE));
        }
        return joined;
    }

    private static void addWithout(List<NvSet> sets, NvSet set, Predicate<Nv> isOverridden) {
        List<Nv> pairs = set.pairs().stream().filter(isOverridden.negate()).toList();
        if (!pairs.isEmpty() || set.pairs().isEmpty()) {
            sets.add(set.withPairs(pairs));
        }
    }

    private static boolean specifies(List<NvSet> sets, String name, long leastRank) {
        return sets.stream().filter(set -> set.rule().isEmpty() && set.rank() >= leastRank)
                .anyMatch(set -> set.pair(name).filter(Inheritance::hasValue).isPresent());
    }

    private static boolean hasValue(Nv pair) {
        return !(pair.value() instanceof Value.Absent) && pair.text().filter("#default"::equalsIgnoreCase).isEmpty();
    }
}
