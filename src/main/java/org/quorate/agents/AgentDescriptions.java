package org.quorate.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.DataFile;

/// The catalogue of what agents mean: the lines of `agents/catalogue.txt`, and those that a profile adds. Safe for several threads.
public final class AgentDescriptions {

    private static final String STONITH = "stonith";
    private static final Pattern AROUND_PROGRAM = Pattern.compile("^.*/|@.*|\\.service$");
    private static final AgentDescriptions BUNDLED = new AgentDescriptions(read());

    private final List<Line> lines;
    private final Map<AgentName, AgentDescription> descriptions = new ConcurrentHashMap<>();

    /// @param name    a type, a full agent name, `/PATTERN/` for programs or `stonith:/PATTERN/` for fence agents
    /// @param pattern of the last two forms
    private record Line(String name, Optional<AgentPattern> pattern, List<AgentStatement> statements) {

        static Stream<Line> parse(String names, String text, List<String> verbs) {
            List<AgentStatement> statements = AgentStatement.parseAll(text, verbs);
            return Stream.of(names.split(", ", -1)).map(String::strip).map(name -> new Line(name,
                    name.endsWith("/") && name.indexOf('/') < name.length() - 1
                            ? Optional.of(AgentPattern.of(name.substring(name.indexOf('/') + 1, name.length() - 1)))
                            : Optional.empty(),
                    statements));
        }

        /// A systemd unit or an init script can have the name of an agent without behaving like it.
        boolean describes(AgentName agent, String fullName, String program) {
            boolean isFence = agent.standard().equals(STONITH);
            if (pattern.isPresent()) {
                return name.startsWith(STONITH) == isFence && pattern.get().matches(isFence ? agent.type() : program, agent);
            }
            return name.equals(fullName) || (name.equals(agent.type()) && (isFence || agent.standard().equals("ocf")));
        }
    }

    private AgentDescriptions(List<Line> lines) {
        this.lines = lines;
    }

    /// The built-in descriptions alone.
    public static AgentDescriptions bundled() {
        return BUNDLED;
    }

    /// The built-in descriptions and the user's own, which a topology carries.
    public static AgentDescriptions of(Topology topology) {
        return BUNDLED.with(topology.ownAgents());
    }

    /// Adds descriptions. Where only one statement can count, as with `cuts`, an added one takes precedence.
    ///
    /// @param own agent names to statements
    /// @throws IllegalArgumentException with a sentence for users, if a description is malformed
    public AgentDescriptions with(Map<String, String> own) {
        if (own.isEmpty()) {
            return this;
        }
        Stream<Line> added = own.entrySet().stream().flatMap(entry -> Line.parse(entry.getKey(), entry.getValue(), Verb.ofProfiles()))
                .map(line -> new Line(line.name(), line.pattern(), line.statements().stream().flatMap(this::expanded).toList()));
        return new AgentDescriptions(Stream.concat(added, lines.stream()).toList());
    }

    private Stream<AgentStatement> expanded(AgentStatement statement) {
        if (statement.verb() != Verb.LIKE) {
            return Stream.of(statement);
        }
        String type = String.join(" ", statement.words());
        List<AgentStatement> inherited = statements(AgentName.ocf("heartbeat", type));
        if (inherited.isEmpty()) {
            throw new IllegalArgumentException("The catalogue does not describe the agent %s.".formatted(type));
        }
        return Stream.concat(Stream.of(statement), inherited.stream().map(each -> new AgentStatement(each.verb(), each.words(),
                Stream.concat(statement.conditions().stream(), each.conditions().stream()).toList())));
    }

    public AgentBehaviour of(Primitive primitive) {
        return describe(primitive.agent()).of(primitive);
    }

    /// An agent that the catalogue does not have gets a description without statements.
    public AgentDescription describe(AgentName agent) {
        return descriptions.computeIfAbsent(agent, _ -> new AgentDescription(agent, statements(agent)));
    }

    /// Returns the ports of a storage protocol such as `iSCSI`; empty: not known.
    public List<String> storagePorts(String protocol) {
        AgentName name = new AgentName("storage", Optional.empty(), protocol.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", ""));
        return describe(name).byDefault().traffic(Traffic.Kind.STORAGE).map(Traffic::ports).orElse(List.of());
    }

    /// The names on the lines that describe a node attribute.
    List<String> attributeWriters() {
        return lines.stream().filter(line -> line.statements().stream().anyMatch(AttributeWriterTable::isAboutAttribute)).map(Line::name)
                .distinct().toList();
    }

    private List<AgentStatement> statements(AgentName agent) {
        String fullName = agent.toString();
        String program = AROUND_PROGRAM.matcher(agent.type().toLowerCase(Locale.ROOT)).replaceAll("");
        return lines.stream().filter(line -> line.describes(agent, fullName, program)).flatMap(line -> line.statements().stream()).toList();
    }

    /// @param program a path, or an image with or without its tag
    static boolean isWatchingProgram(String program) {
        return BUNDLED.describe(new AgentName("service", Optional.empty(), program.replaceFirst("[:@][^/]*$", ""))).byDefault()
                .is(AgentTrait.WATCHER);
    }

    private static List<Line> read() {
        List<Line> lines = new ArrayList<>();
        List<String> verbs = Verb.words(Verb.values());
        DataFile.text(AgentDescriptions.class, "/agents/catalogue.txt").replace("\n ", " ").lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(": ", 2))
                .forEach(parts -> Line.parse(parts[0], parts[1], verbs).forEach(lines::add));
        return List.copyOf(lines);
    }
}
