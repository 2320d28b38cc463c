package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.NodeScores;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;

/// Rules and templates are read twice: by the facts from the design, and by the scheduler from the CIB. Both understand them alike.
class FactsAgreementTest {

    private static final List<String> ATTRIBUTES =
            List.of("#uname", "#id", "#is_dc", "%1", "#kind", "#cluster-name", "#site-name", "text", "size", "version");
    private static final List<String> OPERATIONS = List.of("eq", "ne", "lt", "lte", "gt", "gte", "defined", "not_defined");
    private static final List<String> VALUES =
            List.of("node1", "Node2", "rem", "cluster", "remote", "test", "true", "b", "B", "2", "10", "1.5", "1.10", "1.10.0");
    private static final List<Optional<String>> TYPES =
            List.of(Optional.empty(), Optional.of("string"), Optional.of("integer"), Optional.of("number"),
                    Optional.of("version"));

    @Test
    void locationConstraintsGiveTheSameScores() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            Designs designs = Designs.cluster().named("test").nodes(3).remote("rem").entry("rem").resource("a-size")
                    .param("a-size", "b", "2").meta("a-size", "b", "10").property("symmetric-cluster", "" + random.nextBoolean())
                    .with(location("first", random)).with(location("second", random));
            for (String node : List.of("node1", "node2")) {
                for (String name : List.of("text", "size", "version")) {
                    designs = random.nextInt(3) == 0 ? designs : designs.attribute(node, name, any(random, VALUES));
                }
            }
            Facts facts = designs.facts();
            NodeScores scores = facts.preferences().scores(facts.resources().find("a-size").orElseThrow());
            SchedulingProblem problem = SchedulingProblem.of(facts);
            Table table = problem.initialIn(ClusterState.fresh(problem))[problem.item("a-size").orElseThrow().index];

            for (SchedulerNode node : problem.nodes) {
                assertThat(scores.on(node.name()).orElse(Scores.ABSENT)).as("design %d, %s", i, node.name())
                        .isEqualTo(table.at(node.index()));
            }
        }
    }

    private static LocationConstraint location(String name, Random random) {
        LocationConstraint.Subject subject = switch (random.nextInt(3)) {
            case 0 -> new LocationConstraint.Named("a-size");
            case 1 -> new LocationConstraint.Pattern(any(random, List.of("a-(.*)", "!^a", "!rem", "!(")));
            default -> new LocationConstraint.Sets(List.of(ResourceSet.of(List.of("a-size"),
                    any(random, List.of(Map.of(), Map.of("role", "Promoted"), Map.of("role", "Started"), Map.of("score", "7"))))));
        };
        LocationConstraint.Place place = random.nextInt(3) > 0 ? new LocationConstraint.ByRules(List.of(rule(random, 2)))
                : new LocationConstraint.OnNode(any(random, VALUES), new Score(any(random, List.of("5", "-INFINITY"))));
        return new LocationConstraint(Designs.id("constraint." + name), name, subject, sometimes(random, "Promoted", "Stopped", "Started"),
                place, sometimes(random, "exclusive", "never"), Foreign.NONE);
    }

    private static Optional<String> sometimes(Random random, String... values) {
        return random.nextInt(4) == 0 ? Optional.of(any(random, List.of(values))) : Optional.empty();
    }

    private static CibRule rule(Random random, int depth) {
        List<CibRule.Expression> expressions = IntStream.rangeClosed(0, random.nextInt(3)).<CibRule.Expression>mapToObj(
                _ -> depth > 0 && random.nextInt(4) == 0 ? new CibRule.NestedRule(rule(random, depth - 1)) : comparison(random)).toList();
        Optional<String> attribute = sometimes(random, "size", "%1");
        return new CibRule(Optional.empty(), Optional.of("10").filter(_ -> attribute.isEmpty()), attribute, sometimes(random, "and", "or"),
                sometimes(random, "Promoted", "Unpromoted"), expressions);
    }

    private static CibRule.Expression comparison(Random random) {
        if (random.nextInt(6) == 0) {
            return new CibRule.DateExpression(Optional.empty(), "lt", Optional.empty(),
                    Optional.of(any(random, List.of("2001-01-01", "2999-01-01"))), Optional.empty(), Optional.empty());
        }
        String operation = any(random, OPERATIONS);
        return new CibRule.NodeExpression(Optional.empty(), any(random, ATTRIBUTES), operation,
                operation.endsWith("defined") ? Optional.empty() : Optional.of(any(random, VALUES)), any(random, TYPES),
                sometimes(random, "param", "meta"));
    }

    @Test
    void aPrimitiveTakesTheSameFromItsTemplate() {
        Random random = new Random(2);
        for (int i = 0; i < 300; i++) {
            Designs designs = Designs.cluster().nodes(2)
                    .with(new Template(Designs.id("template.t"), "t", AgentName.ocf("heartbeat", "nginx"), Optional.empty(), sets(random),
                            sets(random),
                            sets(random), operations(random), Foreign.NONE))
                    .with(new Primitive(Designs.id("resource.a"), "a", AgentName.OF_TEMPLATE, Optional.of("t"), Optional.empty(),
                            sets(random), sets(random),
                            sets(random), operations(random), Optional.empty(), Optional.empty(), Foreign.NONE, TypicalTimes.UNKNOWN));
            assertThat(read(designs.facts().topology().named(Primitive.class, "a").orElseThrow()))
                    .isEqualTo(read(new CibTree(cib(designs))));
        }
    }

    private static List<NvSet> sets(Random random) {
        List<Nv> pairs = Stream.of("x", "y", "z").filter(_ -> random.nextBoolean()).map(name -> Nv.of(name, any(random, VALUES))).toList();
        return pairs.isEmpty() ? List.of() : List.of(NvSet.of(pairs));
    }

    private static Operations operations(Random random) {
        Map<String, Operation> operations = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            String name = any(random, List.of("monitor", "monitor", "start"));
            String role = any(random, List.of("", "Started", "Promoted", "Stopped"));
            String interval = name.equals("start") ? "0s" : any(random, List.of("10s", "10000ms", "30s"));
            operations.put(name + role + interval,
                    Operation.of(name, interval, role.isEmpty() ? Map.of("timeout", "5s") : Map.of("role", role)));
        }
        return Operations.of(List.copyOf(operations.values()));
    }

    /// agent, parameters, meta attributes, utilization and operations, as the facts have them
    private static List<Object> read(Primitive primitive) {
        return List.of(primitive.agent().type(), values(primitive.instanceAttributes()), values(primitive.metaAttributes()),
                values(primitive.utilization()),
                primitive.operations().stream().map(each -> each.name() + each.interval() + new TreeMap<>(each.options())).toList());
    }

    private static Map<String, String> values(List<NvSet> sets) {
        Map<String, String> values = new TreeMap<>();
        sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name)
                .forEach(name -> values.put(name, NvSet.text(sets, name).orElseThrow()));
        return values;
    }

    /// the same, as the scheduler has them
    private static List<Object> read(CibTree cib) {
        XmlElement written = cib.in("resources").stream().filter(element -> element.name().equals("primitive")).findFirst().orElseThrow();
        XmlElement expanded = new Templates(cib).expanded(written);
        NameValues sets = new NameValues(cib, new RuleEvaluator(Instant.EPOCH));
        List<Object> read = new ArrayList<>(List.of(expanded.attribute("type").orElseThrow()));
        for (String kind : List.of("instance_attributes", "meta_attributes", "utilization")) {
            Map<String, String> values = new TreeMap<>();
            sets.addTo(values, expanded, kind, null, false, RuleContext.EMPTY);
            read.add(values);
        }
        read.add(CibTree.children(expanded, "operations").flatMap(operations -> operations.children().stream()).map(operation -> {
            Map<String, String> options = new TreeMap<>(operation.attributes());
            Stream.of("id", "name", "interval").forEach(options::remove);
            return operation.attribute("name").orElseThrow() + operation.attribute("interval").orElse("0s") + options;
        }).toList());
        return read;
    }

    private static XmlElement cib(Designs designs) {
        Topology topology = designs.design().topology();
        return new XmlElement("cib", Map.of(), List.of(CibOutline.of(topology, NodeIds.of(topology)).configuration()));
    }

    private static <T> T any(Random random, List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}
