package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Keeps agent names out of the code. What an agent means belongs in `agents/catalogue.txt`.
class AgentNamesTest {

    private static final Path SOURCES = Path.of("src/main/java/org/quorate");

    /// Code that creates a resource must choose its agent, as templates do.
    private static final Set<String> CREATORS =
            Set.of("compose/drop/NewConfiguration", "compose/drop/NewService", "compose/drop/NewVirtualMachine", "compose/plan/Plan",
                    "compose/plan/PlannedCluster", "fencing/FenceDevices", "simulate/schedule/BundleReading",
                    "app/panel/inspector/form/RuleForms", "advice/cure/NewDrbdResource");

    /// Checks and commands that each apply to a single agent.
    private static final Set<String> SINGLE_AGENT = Set.of("analysis/agents/AgentDemand", "analysis/agents/RequiredResources",
            "report/ServiceFailure",
            "rules/fencing/devices/Fen59DevicesAnswer", "analysis/resources/Actions", "rules/resources/Res39LocksOutliveFailover",
            "rules/resources/Res62SapRecovers", "importing/crmsh/ResourceWords");

    /// Agent names that are also ordinary words, daemons, node types or container engines.
    private static final Set<String> WORDS =
            Set.of("attribute", "remote", "docker", "podman", "ping", "pingd", "controld", "nagios", "Delay",
                    "Xen", "lxc", "null", "ssh", "suicide");

    private static final Pattern LITERAL = Pattern.compile("\"(?:\\w+:){0,2}([\\w/-]+)\"");

    @Test
    void onlyTheListedClassesNameAnAgent() throws IOException {
        Set<String> names = new HashSet<>();
        AgentCatalogue.bundled().entries().forEach(entry -> names.add(entry.name().type()));
        Files.readAllLines(Path.of("src/main/resources/agents/catalogue.txt")).stream().filter(line -> line.matches("\\w.*: .*"))
                .forEach(line -> names.addAll(List.of(line.substring(0, line.indexOf(": ")).split(", ", -1))));
        names.removeAll(WORDS);

        Set<String> naming = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).filter(each -> !each.startsWith(SOURCES.resolve("template"))).toList()) {
                if (LITERAL.matcher(Files.readString(file)).results().anyMatch(found -> names.contains(found.group(1)))) {
                    naming.add(SOURCES.relativize(file).toString().replace(".java", ""));
                }
            }
        }
        assertThat(naming).containsExactlyInAnyOrderElementsOf(Stream.concat(CREATORS.stream(), SINGLE_AGENT.stream()).toList());
    }
}
