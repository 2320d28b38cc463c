package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/// Checks the published schema of the JSON output against real output, in both directions.
class OutputSchemaTest {

    private static final String RELEASE = "src/test/resources/releases/022f64711/";
    private static final String GUESTS = "samples/three-node-remotes-guests.yaml";
    private static final String TWO_NODES = "samples/two-node-qdevice.yaml";
    private static final String LESSON = "src/main/resources/lessons/05-two-nodes-two-triggers/";

    /// The properties that no call here produces, each with the reason.
    private static final Map<String, String> NOT_PRODUCED = Map.of(
            "/$defs/outcome/properties/loopsEstimated", "needs crm_simulate; PredictionFollowsCheckTest covers it");

    /// The vocabularies of [Keywords] that belong to tables and SARIF.
    private static final String OTHER_FORMATS = "header.*|role.*|Role|purpose|--column|results\\.level";

    /// A running cluster with an operator setting, a pinged address, an unmanaged service and a reloadable parameter.
    private static final String CLUSTER = """
            node 1: n1
            node 2: n2
            node 3: n3%s
            primitive fence stonith:fence_ipmilan params ip=192.0.2.9 pcmk_host_list="n1 n2 n3"
            primitive ping ocf:pacemaker:ping params host_list=192.0.2.1 op monitor interval=10s
            clone ping-clone ping
            primitive web ocf:pacemaker:Dummy params fake=%s op monitor interval=10s
            primitive manual ocf:heartbeat:apache meta is-managed=false
            location connected web rule -inf: not_defined pingd or pingd lte 0
            """;

    private static final List<Output> OUTPUTS = new ArrayList<>();
    private static final ObjectNode SCHEMA = new ObjectMapper().createObjectNode();

    private record Output(String definition, String call, JsonNode json) {
    }

    @BeforeAll
    static void runCommands(@TempDir Path folder) throws IOException {
        SCHEMA.setAll((ObjectNode) new ObjectMapper().readTree(Path.of("docs/output.schema.json").toFile()));
        String before = Files.writeString(folder.resolve("before.crm"), CLUSTER.formatted(" attributes standby=on", "a")).toString();
        String after = Files.writeString(folder.resolve("after.crm"), CLUSTER.formatted("", "b")).toString();
        String partial = Files.writeString(folder.resolve("partial.crm"), """
                primitive web ocf:heartbeat:apache
                primitive fence stonith:fence_ipmilan
                unreadable line
                """).toString();

        run("check", "check", RELEASE + "format-7-keys.yaml", TWO_NODES, "--profile", RELEASE + "profiles/data.yaml");
        run("check", "check", partial, "--partly");
        run("rules", "rules");
        run("simulate", "simulate", GUESTS, "--fail", "rack-a", "--then", "return:rack-a");
        run("simulate", "simulate", GUESTS, "--fail", "rack-a", "--why", "backup-1");
        run("simulate", "simulate", TWO_NODES, "--scenario", "A node fails");
        run("simulate", "simulate", RELEASE + "failed.xml", "--now");
        run("simulate", "simulate", "synchronous-pair.yaml");
        run("simulateRolling", "simulate", GUESTS, "--rolling");
        run("sweep", "sweep", GUESTS, "--returns", "--restarts");
        run("sweep", "sweep", "samples/review-me");
        run("sweep", "sweep", after);
        run("sweep", "sweep", "one-port.yaml");
        run("diff", "diff", before, after);
        run("diff", "diff", RELEASE + "format-7-keys.yaml", RELEASE + "changed.yaml");
        run("diff", "diff", TWO_NODES, GUESTS);
        run("learnList", "learn");
        run("learnLesson", "learn", "5");
        run("learnScore", "learn", "5", LESSON + "solution.yaml");
        run("learnClass", "learn", "5", LESSON + "start.yaml", LESSON + "lesson.yaml");
    }

    private static void run(String definition, String... arguments) {
        OUTPUTS.add(new Output(definition, String.join(" ", arguments), JsonAnswers.to(arguments)));
    }

    @Test
    void everyOutputHasTheTypesAndValuesOfItsDefinition() {
        for (Output output : OUTPUTS) {
            assertThat(violations(output.definition(), output.json())).as(output.call()).isEmpty();
        }
    }

    @Test
    void theSchemaAllowsNewFieldsButNoWrongValues() {
        ObjectNode check = OUTPUTS.getFirst().json().deepCopy().asObject();
        ObjectNode finding = (ObjectNode) check.at("/findings/0");

        finding.put("later", true);
        assertThat(violations("check", check)).isEmpty();
        assertThat(new Fields(List.of(new Output("check", "check", check))).undeclared).containsExactly("check.findings.later");

        finding.put("severity", "fatal");
        assertThat(violations("check", check)).isNotEmpty();
    }

    @Test
    void theSchemaHasEveryFieldOfTheOutput() {
        assertThat(new Fields(OUTPUTS).undeclared).isEmpty();
    }

    @Test
    void someOutputHasEachPropertyOfTheSchema() {
        Set<String> unused = new TreeSet<>();
        collectProperties("", unused);
        unused.removeAll(new Fields(OUTPUTS).used);

        assertThat(unused).isEqualTo(NOT_PRODUCED.keySet());
    }

    @Test
    void everyPropertyAndKeywordHasADescription() {
        Set<String> properties = new TreeSet<>();
        collectProperties("", properties);

        assertThat(properties).allMatch(property -> SCHEMA.at(property).has("description"));
        assertThat(SCHEMA.findParents("const")).allMatch(keyword -> keyword.has("description"));
    }

    /// Covers the rare keywords, which no call here produces.
    @Test
    void theSchemaListsEveryKeywordOfTheProgram() throws IOException {
        Map<String, Set<String>> vocabularies = new HashMap<>();
        for (String line : Keywords.lines()) {
            String[] nameAndWord = line.split(": ", 2);
            vocabularies.computeIfAbsent(nameAndWord[0], _ -> new TreeSet<>()).add(nameAndWord[1]);
        }
        vocabularies.keySet().removeIf(name -> name.matches(OTHER_FORMATS));
        List<List<String>> listed = SCHEMA.get("$defs").propertyStream().map(each -> keywords("/$defs/" + each.getKey())).toList();

        vocabularies.forEach((name, words) -> assertThat(listed.stream().anyMatch(each -> each.containsAll(words))).as("%s: %s", name,
                words).isTrue());
    }

    private static List<String> keywords(String pointer) {
        return parts(pointer).stream().map(part -> SCHEMA.at(part + "/const")).filter(JsonNode::isString).map(JsonNode::asString).toList();
    }

    private static List<?> violations(String definition, JsonNode output) {
        ObjectNode schema = SCHEMA.deepCopy().put("$ref", "#/$defs/" + definition);
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema).validate(output);
    }

    private static void collectProperties(String pointer, Set<String> properties) {
        SCHEMA.at(pointer).forEachEntry((key, _) -> {
            if (pointer.endsWith("/properties")) {
                properties.add(pointer + "/" + key);
            }
            collectProperties(pointer + "/" + key, properties);
        });
    }

    /// Returns the pointers of a schema and of all schemas that it includes.
    private static List<String> parts(String pointer) {
        JsonNode schema = SCHEMA.at(pointer);
        List<String> parts = new ArrayList<>(List.of(pointer));
        if (schema.has("$ref")) {
            parts.addAll(parts(schema.get("$ref").asString().substring(1)));
        }
        for (String combination : List.of("allOf", "anyOf")) {
            for (int index = 0; index < schema.path(combination).size(); index++) {
                parts.addAll(parts(pointer + "/" + combination + "/" + index));
            }
        }
        return parts;
    }

    /// Matches the fields of outputs with the properties of the schema. Unlike the validator, it allows no further fields.
    private static final class Fields {

        private final Set<String> used = new TreeSet<>();
        private final Set<String> undeclared = new TreeSet<>();

        Fields(List<Output> outputs) {
            outputs.forEach(output -> visit("/$defs/" + output.definition(), output.definition(), output.json()));
        }

        private void visit(String pointer, String path, JsonNode value) {
            if (value.isArray()) {
                for (String items : declarations(pointer, "/items")) {
                    value.forEach(item -> visit(items, path, item));
                }
            }
            value.forEachEntry((name, field) -> visitField(pointer, path + "." + name, name, field));
        }

        private void visitField(String owner, String path, String name, JsonNode value) {
            List<String> declarations = new ArrayList<>(declarations(owner, "/properties/" + name));
            declarations.addAll(declarations(owner, "/additionalProperties"));
            if (declarations.isEmpty()) {
                undeclared.add(path);
            }
            used.addAll(declarations);
            declarations.forEach(declaration -> visit(declaration, path, value));
        }

        private static List<String> declarations(String pointer, String suffix) {
            return parts(pointer).stream().map(part -> part + suffix).filter(each -> SCHEMA.at(each).isObject()).toList();
        }
    }
}
