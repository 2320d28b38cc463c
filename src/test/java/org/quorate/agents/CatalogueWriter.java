package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import tools.jackson.databind.ObjectMapper;

/// Writes the files of `src/main/resources/agents` from the resource agents of this machine: those that are named, or all that come
/// with the program. Facts are the agent's, texts and versions stay; a new agent is written without texts, which are then added by
/// hand.
public final class CatalogueWriter {

    private static final Path FOLDER = Path.of("src/main/resources/agents");
    private static final int WIDTH = 119;
    private static final ObjectMapper JSON = new ObjectMapper();

    private CatalogueWriter() {
    }

    /// @param names `ocf:heartbeat:IPaddr2`
    public static void main(String... names) throws IOException {
        InstalledAgents installed = InstalledAgents.ofThisMachine();
        Map<String, String> texts = new TreeMap<>();
        AgentCatalogue.bundled().entries().forEach(entry -> texts.put(entry.name().toString(), entry.text()));
        List<AgentName> wanted = names.length == 0
                ? AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name).toList()
                : List.of(names).stream().map(AgentName::parse).toList();
        for (AgentName name : wanted) {
            Optional<AgentMetadata> live = installed.read(name);
            if (live.isPresent()) {
                AgentMetadata known = AgentCatalogue.bundled().find(name).map(bundled -> renewed(bundled, live.get()))
                        .orElseGet(() -> withoutTexts(live.get()));
                Path file = FOLDER.resolve(name.toString().replace(':', '/') + ".json");
                Files.createDirectories(file.getParent());
                Files.writeString(file, text(known));
                texts.putIfAbsent(name.toString(), "");
            }
        }
        Files.writeString(FOLDER.resolve("index.json"), texts.entrySet().stream()
                .map(entry -> "  " + quoted(entry.getKey()) + ": " + quoted(entry.getValue()))
                .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
    }

    /// The agent's facts with our texts and versions. A default that is left out, or that is a path, stays as it is: it is made of the
    /// resource's name, or decided when the agent is packaged. So does what only later agents have, or do without.
    private static AgentMetadata renewed(AgentMetadata bundled, AgentMetadata live) {
        AgentMetadata explained = live.explainedBy(bundled);
        Stream<Parameter> present = explained.parameters().stream().map(
                parameter -> bundled.parameter(parameter.name()).filter(old -> old.preset().isEmpty() || old.preset().get().startsWith("/"))
                        .map(old -> withPreset(parameter, old.preset())).orElse(parameter));
        Stream<Parameter> later =
                bundled.parameters().stream().filter(old -> old.since().isPresent() && live.parameter(old.name()).isEmpty());
        // what Pacemaker does with a fence device is not the agent's to say
        return new AgentMetadata(live.name(), explained.text(), Stream.concat(present, later).toList(),
                live.name().standard().equals("stonith") ? bundled.actions() : live.actions());
    }

    private static Parameter withPreset(Parameter parameter, Optional<String> preset) {
        return new Parameter(parameter.name(), parameter.type(), parameter.choices(), preset, parameter.required(), parameter.unique(),
                parameter.reloadable(), parameter.deprecated(), parameter.obsoletes(), parameter.releases(), parameter.text());
    }

    /// The sentences of others stay with them.
    private static AgentMetadata withoutTexts(AgentMetadata live) {
        return new AgentMetadata(live.name(), "", live.parameters().stream().map(parameter -> parameter.withText("")).toList(),
                live.actions());
    }

    /// One parameter or action a line.
    static String text(AgentMetadata agent) {
        boolean fences = agent.name().standard().equals("stonith");
        List<String> actions = agent.actions().stream()
                .filter(action -> !List.of("meta-data", "metadata", "manpage", "validate-all", "methods", "usage", "help")
                        .contains(action.name()))
                .filter(action -> fences || !action.name().equals("status")).map(CatalogueWriter::line).toList();
        Map<String, Parameter> alike = fences ? new BundledAgents().shared() : Map.of();
        List<Parameter> own = agent.parameters().stream().filter(parameter -> !parameter.equals(alike.get(parameter.name())))
                .map(parameter -> Optional.ofNullable(alike.get(parameter.name())).filter(other -> other.text().equals(parameter.text()))
                        .isPresent()
                                ? parameter.withText("") : parameter)
                .toList();
        return "{\n%s  \"parameters\": [\n%s\n  ],\n  \"actions\": [\n%s\n  ]\n}\n".formatted(fences ? shared(agent, alike) : "",
                own.stream().map(CatalogueWriter::line).collect(Collectors.joining(",\n")), String.join(",\n", actions));
    }

    /// The names of the parameters that it has like others, as many a line as fit.
    private static String shared(AgentMetadata agent, Map<String, Parameter> alike) {
        StringBuilder text = new StringBuilder("  \"shared\": [\n    ");
        int width = 4;
        List<String> names = agent.parameters().stream().filter(parameter -> parameter.equals(alike.get(parameter.name())))
                .map(parameter -> quoted(parameter.name())).toList();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i) + (i + 1 < names.size() ? "," : "");
            if (width + name.length() > WIDTH) {
                text.append("\n    ");
                width = 4;
            }
            text.append(width > 4 ? " " : "").append(name);
            width += name.length() + (width > 4 ? 1 : 0);
        }
        return text.append("\n  ],\n").toString();
    }

    private static String line(Parameter parameter) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", parameter.name());
        if (parameter.type() != ParameterType.STRING) {
            fields.put("type", parameter.type().name().toLowerCase(java.util.Locale.ROOT));
        }
        if (!parameter.choices().isEmpty()) {
            fields.put("choices", parameter.choices());
        }
        parameter.preset().ifPresent(value -> fields.put("default", value));
        List<String> flags = new ArrayList<>();
        if (parameter.required()) {
            flags.add("required");
        }
        if (parameter.unique()) {
            flags.add("unique");
        }
        if (parameter.reloadable()) {
            flags.add("reloadable");
        }
        if (parameter.deprecated()) {
            flags.add("deprecated");
        }
        flags.forEach(flag -> fields.put(flag, true));
        parameter.obsoletes().ifPresent(value -> fields.put("obsoletes", value));
        parameter.since().ifPresent(value -> fields.put("since", value));
        parameter.releases().optional().ifPresent(value -> fields.put("optional", value));
        parameter.removed().ifPresent(value -> fields.put("removed", value));
        if (!parameter.text().isEmpty()) {
            fields.put("text", parameter.text());
        }
        return line(fields);
    }

    private static String line(AgentAction action) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", action.name());
        action.interval().ifPresent(value -> fields.put("interval", value));
        action.timeout().ifPresent(value -> fields.put("timeout", value));
        action.role().ifPresent(value -> fields.put("role", value));
        action.depth().ifPresent(value -> fields.put("depth", value));
        return line(fields);
    }

    private static String line(Map<String, Object> fields) {
        return fields.entrySet().stream().map(entry -> quoted(entry.getKey()) + ": " + value(entry.getValue()))
                .collect(Collectors.joining(", ", "    {", "}"));
    }

    private static String value(Object value) {
        return value instanceof List<?> list ? list.stream().map(CatalogueWriter::value).collect(Collectors.joining(", ", "[", "]"))
                : value instanceof Boolean ? value.toString() : quoted(value.toString());
    }

    private static String quoted(String text) {
        return JSON.writeValueAsString(text);
    }
}
