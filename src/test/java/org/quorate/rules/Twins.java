package org.quorate.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;

/// Rewrites a plain design with templates or references (`id-ref`), without changing its meaning.
final class Twins {

    private Twins() {
    }

    /// Each agent gets a template with the operations and most of the values that its primitives have in common.
    static Design withTemplates(Design design, Random random) {
        Map<AgentName, List<Primitive>> byAgent = design.topology().all(Primitive.class)
                .collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new, Collectors.toList()));
        List<Element> changed = new ArrayList<>();
        byAgent.forEach((agent, users) -> {
            String name = "t" + changed.size();
            List<Nv> parameters = common(users.stream().map(Primitive::instanceAttributes).toList(), random);
            List<Nv> meta = common(users.stream().map(Primitive::metaAttributes).toList(), random);
            List<Nv> utilization = common(users.stream().map(Primitive::utilization).toList(), random);
            List<Operation> operations = users.getFirst().operations().stream()
                    .filter(operation -> users.stream().allMatch(user -> named(user, operation).equals(named(users.getFirst(), operation))))
                    .toList();
            changed.add(new Template(ElementId.of(name), name, agent, Optional.empty(), sets(parameters), sets(meta), sets(utilization),
                    Operations.of(operations), Foreign.NONE));
            for (Primitive user : users) {
                changed.add(new Primitive(user.id(), user.name(), AgentName.OF_TEMPLATE, Optional.of(name), user.description(),
                        without(user.instanceAttributes(), parameters), without(user.metaAttributes(), meta),
                        without(user.utilization(), utilization),
                        Operations.of(user.operations().stream().filter(operation -> !operations.contains(operation)).toList()),
                        user.machine(), user.wiring(), user.foreign(), user.times()));
            }
        });
        return Edit.put("Use templates", changed).apply(design);
    }

    private static List<Operation> named(Primitive primitive, Operation like) {
        return primitive.operations().stream().filter(operation -> operation.name().equals(like.name())).toList();
    }

    private static List<Nv> common(List<List<NvSet>> lists, Random random) {
        if (!lists.stream().allMatch(Twins::isPlain)) {
            return List.of();
        }
        return lists.getFirst().getFirst().pairs().stream().filter(pair -> isShareable(pair) && random.nextInt(5) > 0)
                .filter(pair -> lists.stream().allMatch(sets -> sets.getFirst().pairs().contains(pair))).toList();
    }

    private static boolean isPlain(List<NvSet> sets) {
        return sets.size() == 1 && sets.getFirst().rule().isEmpty();
    }

    /// Pacemaker reads the options of a guest node only from the primitive itself.
    private static boolean isShareable(Nv pair) {
        return !pair.name().startsWith("remote-");
    }

    private static List<NvSet> sets(List<Nv> pairs) {
        return pairs.isEmpty() ? List.of() : List.of(NvSet.of(pairs));
    }

    private static List<NvSet> without(List<NvSet> sets, List<Nv> pairs) {
        return pairs.isEmpty() ? sets : sets(sets.getFirst().pairs().stream().filter(pair -> !pairs.contains(pair)).toList());
    }

    /// Each list of operations, set and pair that occurs again refers to its first occurrence.
    static Design withReferences(Design design) {
        Map<Object, String> ids = new HashMap<>();
        List<Primitive> changed = new ArrayList<>();
        for (Primitive primitive : design.topology().all(Primitive.class).toList()) {
            changed.add(primitive.withInstanceAttributes(shared(primitive.instanceAttributes(), ids))
                    .withMetaAttributes(shared(primitive.metaAttributes(), ids)).withOperationSet(shared(primitive.operationSet(), ids)));
        }
        return Edit.put("Use references", changed).apply(design);
    }

    private static Operations shared(Operations operations, Map<Object, String> ids) {
        if (operations.isAbsent()) {
            return operations;
        }
        return ids.containsKey(operations) ? new Operations(Optional.empty(), Optional.of(ids.get(operations)), List.of())
                : new Operations(newId(operations, ids), Optional.empty(), operations.list());
    }

    private static List<NvSet> shared(List<NvSet> sets, Map<Object, String> ids) {
        if (!isPlain(sets) || !sets.getFirst().pairs().stream().allMatch(Twins::isShareable)) {
            return sets;
        }
        NvSet set = sets.getFirst();
        if (ids.containsKey(set)) {
            return List.of(NvSet.referringTo(ids.get(set)));
        }
        List<Nv> pairs = new ArrayList<>();
        for (Nv pair : set.pairs()) {
            pairs.add(ids.containsKey(pair) ? new Nv("", new Value.Shared(ids.get(pair)), Optional.empty())
                    : pair.withId(newId(pair, ids)));
        }
        return List.of(set.withPairs(pairs).withId(newId(set, ids)));
    }

    private static Optional<String> newId(Object part, Map<Object, String> ids) {
        ids.put(part, "shared-" + ids.size());
        return Optional.of(ids.get(part));
    }
}
