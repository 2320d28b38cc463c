package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.compose.copying.Copying;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.AgentKind;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// A design with templates or references has the same findings and verdicts as its twin without them. The same fix or edit of both
/// gives the same resolved cluster.
class TwinLawTest {

    private static final String CHECK = "the check";
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    /// The last has remote nodes.
    static IntStream seeds() {
        return IntStream.of(0, 1, 3, 6);
    }

    static IntStream moreSeeds() {
        return IntStream.range(7, 7 + ProofSize.CURRENT.of(20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void twinsAgree(int seed) {
        Fault fault = Fault.any(seed);
        Map<String, Set<String>> expected = results(fault.design(), fault.design());
        List<String> differences = new ArrayList<>();

        Design withTemplates = Twins.withTemplates(fault.design(), new Random(seed));
        compare("templates", withTemplatesOfConnections(expected, withTemplates, fault.design()), results(withTemplates, fault.design()),
                differences);
        compare("references", expected, results(Twins.withReferences(fault.design()), fault.design()), differences);

        assertThat(String.join("\n", differences)).as(fault.name()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("moreSeeds")
    @Tag("full")
    void manyTwinsAgree(int seed) {
        twinsAgree(seed);
    }

    /// Pacemaker itself tells the twins apart where a template has the agent of remote connections. Each such template adds one finding,
    /// whose fix leaves the cluster of the plain twin.
    private static Map<String, Set<String>> withTemplatesOfConnections(Map<String, Set<String>> results, Design twin, Design plain) {
        Map<String, Set<String>> expected = new LinkedHashMap<>(results);
        Set<String> findings = new TreeSet<>(results.get(CHECK));
        for (Template template : twin.topology().all(Template.class).filter(each -> AgentKind.REMOTE.includes(each.agent())).toList()) {
            findings.add("REM-36 Template %1$s has the agent ocf:pacemaker:remote, so Pacemaker creates a remote node named %1$s."
                    .formatted(template.name()));
            expected.put("fix REM-36 (Copy the settings of %s to its connections, and delete it)".formatted(template.name()),
                    resolved(() -> plain));
        }
        expected.put(CHECK, findings);
        return expected;
    }

    private static void compare(String twin, Map<String, Set<String>> expected, Map<String, Set<String>> actual, List<String> differences) {
        expected.forEach((subject, lines) -> {
            Set<String> found = actual.getOrDefault(subject, Set.of());
            if (!found.equals(lines)) {
                differences.add("With %s, %s lacks %s and has %s".formatted(twin, subject, except(lines, found), except(found, lines)));
            }
        });
    }

    private static List<String> except(Set<String> lines, Set<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).limit(3).toList();
    }

    private static Map<String, Set<String>> results(Design design, Design plain) {
        Facts facts = Facts.of(design.topology());
        Map<String, Set<String>> results = new LinkedHashMap<>();
        List<Finding> findings = DesignCheck.of(CHECKER, design, facts).findings();
        results.put(CHECK, lines(findings, finding -> finding.rule() + " " + finding.message()));
        results.put("the sweep", lines(Sweep.of(facts, WhatIf.of(facts, Engine.BUILT_IN), false).run(1, (_, _) -> {}, () -> false)
                .failures(),
                failure -> List.of(failure.events(), failure.quorate(), failure.unfenceable(), failure.lost()).toString()));
        for (Finding finding : findings) {
            for (Fix fix : finding.fixes()) {
                results.put("fix %s (%s)".formatted(finding.rule(), fix.label()), resolved(() -> fix.edit().apply(design)));
            }
        }
        for (Element element : oneOfEachKind(plain)) {
            edits(element).forEach(edit -> results.put(edit.label() + " of " + element.id(), resolved(() -> edit.apply(design))));
        }
        return results;
    }

    private static List<Element> oneOfEachKind(Design design) {
        Set<Object> kinds = new HashSet<>();
        return design.topology().elements().stream()
                .filter(each -> each instanceof Primitive || each instanceof ClusterNode || each instanceof Machine)
                .filter(each -> kinds.add(each instanceof Primitive primitive ? primitive.agent() : each.getClass())).toList();
    }

    private static List<Edit> edits(Element element) {
        List<ElementId> ids = List.of(element.id());
        List<Edit> edits = new ArrayList<>(List.of(Edit.rename(element.id(), "renamed"), Edit.remove("Delete", ids),
                Edit.of("Copy", all -> Copying.duplicate(all, ids, Design.EMPTY).map(copy -> copy.edit().apply(all)).orElse(all))));
        if (element instanceof Primitive primitive) {
            for (String name : names(primitive.instanceAttributes()).limit(2).toList()) {
                edits.add(ResourceRemedy.setParameter(primitive, name, "other"));
                edits.add(ResourceRemedy.removeParameter(primitive, name));
                edits.add(Edit.of("Enter " + name, design -> entered(design, primitive.id(), name)));
            }
            names(primitive.metaAttributes()).limit(1).forEach(name -> edits.add(Remedy.removeMeta(primitive, name)));
            primitive.operations().stream().limit(1).forEach(operation -> edits.add(OperationRemedy.allow(primitive, operation, "77s")));
            edits.add(OperationRemedy.add(primitive, Operation.of("monitor", "777s", Map.of())));
        }
        return edits;
    }

    /// What the inspector and the tables do.
    private static Design entered(Design design, ElementId id, String parameter) {
        Primitive stored = design.topology().find(id, Primitive.class).orElseThrow();
        List<NvSet> sets = NvSet.with(stored.instanceAttributes(), parameter, Optional.of(Value.of("other")));
        return Edit.entered("", List.of(stored.withInstanceAttributes(sets))).apply(design);
    }

    private static Stream<String> names(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).map(pair -> pair.name());
    }

    /// Lists each value of the resolved cluster, without the arrangement of sets and without CIB ids.
    private static Set<String> resolved(Supplier<Design> edited) {
        Set<String> lines = new TreeSet<>();
        for (Element element : Facts.of(edited.get().topology()).topology().elements()) {
            if (element instanceof Primitive primitive) {
                String name = primitive.name();
                lines.add(name + " " + List.of(primitive.agent(), primitive.machine(), primitive.wiring()));
                lines.addAll(values(name + " parameter", primitive.instanceAttributes()));
                lines.addAll(values(name + " meta", primitive.metaAttributes()));
                lines.addAll(values(name + " utilization", primitive.utilization()));
                lines.addAll(lines(primitive.operations(), operation -> name + " " + operation.withId(Optional.empty())));
            } else if (!(element instanceof Template)) {
                lines.add(element.toString());
            }
        }
        return lines;
    }

    private static Set<String> values(String owner, List<NvSet> sets) {
        return lines(sets.stream().flatMap(set -> set.pairs().stream()).toList(), pair -> owner + " " + pair.name() + "=" + pair.value());
    }

    private static <T> Set<String> lines(List<T> items, Function<T, String> line) {
        return new TreeSet<>(items.stream().map(line).toList());
    }
}
