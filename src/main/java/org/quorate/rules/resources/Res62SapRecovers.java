package org.quorate.rules.resources;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

/// RES-39 speaks of the order of the central services and their replicator.
final class Res62SapRecovers extends BuiltInRule {

    Res62SapRecovers() {
        super(declare("RES-62"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<Primitive>> systems =
                facts.topology().all(Primitive.class).filter(each -> each.agent().type().equals("SAPInstance")
                        && facts.resources().cloneOf(each.name()).isEmpty())
                        .collect(Collectors.groupingBy(each -> instance(each).replaceFirst("_.*", ""),
                                LinkedHashMap::new, Collectors.toList()));
        return Stream.concat(
                systems.values().stream().flatMap(system -> Stream.concat(together(facts, system).stream(), unmarked(facts, system))),
                facts.topology().all(Primitive.class).filter(each -> Set.of("SAPHana", "SAPHanaController").contains(each.agent().type()))
                        .flatMap(Res62SapRecovers::hana));
    }

    private static String instance(Primitive primitive) {
        return primitive.parameter("InstanceName").orElse("");
    }

    private static Optional<Problem> together(Facts facts, List<Primitive> system) {
        Resources resources = facts.resources();
        return system.stream().filter(each -> instance(each).matches(".*_A?SCS\\d.*")).findFirst().flatMap(central -> system.stream()
                .filter(each -> instance(each).matches(".*_ERS\\d.*")).findFirst()
                .filter(replicator -> !Collections.disjoint(facts.locations().allowed(central), facts.locations().allowed(replicator))
                        && facts.colocations().all().stream().filter(each -> each.weight() < 0)
                                .noneMatch(each -> Stream.of(central, replicator)
                                        .allMatch(one -> each.resources().stream()
                                                .anyMatch(name -> resources.isIn(name, resources.outermost(one))))))
                .map(replicator -> Problem.of("No colocation constraint keeps %s (ERS) apart from %s (ASCS)."
                        .formatted(replicator.name(), central.name()), replicator.id(), central.id())
                        .because("If both run on one node, a failure of that node loses the SAP lock table and its only copy.")
                        .withCase("not-separated")));
    }

    /// The replicator tells where it runs only if it is said to be one.
    private static Stream<Problem> unmarked(Facts facts, List<Primitive> system) {
        return system.stream().filter(each -> instance(each).matches(".*_ERS\\d.*") && !NvSet.names(each.instanceAttributes(), "IS_ERS")
                && facts.toldAttributes().unknown().contains("runs_ers_" + instance(each).replaceFirst("_.*", "")))
                .map(each -> Problem.of("%s is an enqueue replication server but does not set IS_ERS=true."
                        .formatted(each.name()), each.id())
                        .because("After a failure, the central services (ASCS) do not move to its node and lose their locks.")
                        .withCase("unmarked"));
    }

    private static Stream<Problem> hana(Primitive hana) {
        Stream<Problem> register = hana.parameter("AUTOMATED_REGISTER").filter(CibBoolean::isTrue).isPresent() ? Stream.empty()
                : Stream.of(Problem.of(
                        "%s does not set AUTOMATED_REGISTER=true."
                                .formatted(hana.name()), hana.id())
                        .because("After a takeover, the former primary stays stopped until an administrator registers it.")
                        .withCase("manual-register").at("AUTOMATED_REGISTER"));
        Stream<Problem> local = hana.parameter("PREFER_SITE_TAKEOVER").filter(CibBoolean::isFalse).stream().map(_ -> Problem.of(
                "%s has PREFER_SITE_TAKEOVER=false."
                        .formatted(hana.name()), hana.id())
                .because("A failed primary restarts on the same node, which takes longer than a takeover.")
                .withCase("no-takeover").at("PREFER_SITE_TAKEOVER"));
        return Stream.concat(register, local).map(problem -> problem.as(Severity.INFO));
    }
}
