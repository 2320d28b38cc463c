package org.quorate.cli;

import static org.quorate.cli.JsonAnswers.items;
import static org.quorate.cli.JsonAnswers.texts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.Stated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads the JSON of `simulate`, so that a test depends neither on the wording nor on the terminal layout. Lists have one line of names and
/// reason ids for each item, and describe the last step.
public record SimulateAnswer(int code, JsonNode json) {

    /// @param arguments files and options
    public static SimulateAnswer to(String... arguments) {
        return of(JsonAnswers.run("", List.of("simulate"), arguments));
    }

    /// Simulates standard input.
    public static SimulateAnswer typing(String input, String... arguments) {
        return of(JsonAnswers.run(input, List.of("simulate", "-"), arguments));
    }

    private static SimulateAnswer of(Answer answer) {
        return new SimulateAnswer(answer.code(), JsonAnswers.parse(answer));
    }

    /// Returns an answer whose resources, fencing, warnings and timeline are those of all steps, in order.
    public SimulateAnswer allSteps() {
        ObjectNode all = json.deepCopy().asObject();
        if (json.has("steps")) {
            for (String name : List.of("resources", "fenced", "warningReasons", "timeline")) {
                all.putArray(name).addAll(items(json.get("steps")).flatMap(step -> items(step.required(name))).toList());
            }
        }
        return new SimulateAnswer(code, all);
    }

    /// Returns the part and its cause: `node:a < host:a`.
    public List<String> dead() {
        return list("dead").filter(each -> each.hasNonNull("because")).map(each -> text(each, "name") + " < " + text(each, "because"))
                .toList();
    }

    /// Returns the nodes, their votes and those needed: `[a, b] 2/2 quorate`.
    public List<String> partitions() {
        return list("partitions").map(each -> "%s %s/%s%s".formatted(texts(each.path("nodes")), text(each, "votes"), text(each, "quorum"),
                each.path("quorate").asBoolean() ? " quorate" : "")).toList();
    }

    /// Returns the node, the node that fences it, the devices and the reason: `a by b [ipmi] gone`.
    public List<String> fenced() {
        return list("fenced").filter(each -> each.path("possible").asBoolean()).map(each -> "%s by %s %s %s".formatted(text(each, "node"),
                text(each, "by"), texts(each.path("devices")), text(each, "reason"))).toList();
    }

    /// Returns the node and why each attempt fails: `a [no-crash]`.
    public List<String> unfenced() {
        return list("fenced").filter(each -> !each.path("possible").asBoolean())
                .map(each -> text(each, "node") + " " + texts(each.path("triedReasons"))).toList();
    }

    /// Returns each resource that changes in that way, its old and new node, and the reason: `web a>b node-gone`.
    ///
    /// @param turn `lost`, `moved`, `restarted` …
    public List<String> resources(String turn) {
        return list("resources").filter(each -> text(each, "turn").equals(turn)).map(each -> "%s %s>%s %s"
                .formatted(text(each, "resource"), text(each, "from"), text(each, "to"), text(each, "reason"))).toList();
    }

    /// Returns the node on which a resource runs; `-` if it is stopped.
    public String node(String resource) {
        return json.required("placement").required(resource).asString("-");
    }

    public List<String> promoted() {
        return texts(json.required("promoted"));
    }

    /// Returns the ids of the warnings.
    public List<String> warnings() {
        return texts(json.required("warningReasons"));
    }

    /// Returns the rules of the findings that the prediction may not take into account.
    public List<String> doubts() {
        return json.path("doubts").findValuesAsString("rule");
    }

    /// Returns the value that is taken for each unknown option.
    public Map<String, String> assumed() {
        Map<String, String> taken = new LinkedHashMap<>();
        items(json.path("assumed")).forEach(each -> taken.put(text(each, "option"), text(each, "taken")));
        return taken;
    }

    /// Returns the steps of the timeline with that kind, such as `fencing`.
    public List<JsonNode> steps(String kind) {
        return list("timeline").filter(each -> text(each, "kind").equals(kind)).toList();
    }

    /// Returns one time of each step with that kind.
    ///
    /// @param time `begin`, `typical` or `bound`
    public List<Double> seconds(String kind, String time) {
        return steps(kind).stream().map(step -> step.required(time).asDouble()).toList();
    }

    /// Asserts names and numbers in the texts of one field, such as `warnings` or `refusal`.
    public SimulateAnswer states(String field, String... values) {
        Stated.assertIn(json.required(field).toString().replace("\\\"", " "), values);
        return this;
    }

    private Stream<JsonNode> list(String name) {
        return items(json.required(name));
    }

    private static String text(JsonNode item, String field) {
        return item.required(field).asString("-");
    }
}
