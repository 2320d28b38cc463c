package org.quorate.simulate.schedule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.platform.InstalledPrograms;

/// Pacemaker's own scheduler, asked through its command.
public final class CrmSimulate {

    private static final Pattern VERSION = Pattern.compile("Pacemaker (\\S+)");

    private final Path program;
    private final long seconds;
    private volatile String name = "";

    /// It did not say where anything runs.
    public static final class Failure extends Exception {

        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message);
        }
    }

    private CrmSimulate(Path program, long seconds) {
        this.program = program;
        this.seconds = seconds;
    }

    /// @param seconds how long one answer may take
    /// @return empty if the command is not installed
    public static Optional<CrmSimulate> find(long seconds) {
        return InstalledPrograms.find("crm_simulate").map(program -> new CrmSimulate(program, seconds));
    }

    /// `crm_simulate` with its version.
    public String name() throws Failure {
        if (name.isEmpty()) {
            Matcher version = VERSION.matcher(run(List.of("--version")));
            name = "crm_simulate" + (version.find() ? " " + version.group(1) : "");
        }
        return name;
    }

    /// Where everything runs after the transition that follows from a CIB with its status.
    public Assignment assign(XmlElement cib) throws Failure {
        return transition(cib).assignment();
    }

    /// A transition's result and its graph.
    public record Transition(Assignment assignment, TransitionGraph graph) {
    }

    public Transition transition(XmlElement cib) throws Failure {
        Path input = null;
        Path graph = null;
        try {
            input = Files.writeString(Files.createTempFile("quorate-", ".xml"), XmlText.of(cib));
            graph = Files.createTempFile("quorate-", ".graph");
            Assignment assignment = ask(input, "--save-graph=" + graph);
            return new Transition(assignment, new TransitionGraph(XmlText.parseWithStatus("transition graph", Files.readString(graph))));
        } catch (IOException | UnusableFileException failed) {
            throw new Failure("Cannot exchange temporary files with crm_simulate: " + failed.getMessage());
        } finally {
            delete(input);
            delete(graph);
        }
    }

    /// Returns the placement for a CIB file.
    public Assignment ask(Path cib, String... options) throws Failure {
        SimulationOutput plan = asked(cib, "-R", options);
        return (plan.leavesStartsOpen() ? asked(cib, "-RS") : plan).assignment(name());
    }

    private SimulationOutput asked(Path cib, String what, String... options) throws Failure {
        String output = run(Stream.concat(Stream.of("-x", cib.toString(), what, "--output-as=xml"), Stream.of(options)).toList());
        int start = output.indexOf("<pacemaker-result");
        int end = output.lastIndexOf("</pacemaker-result>");
        if (start < 0 || end < 0) {
            throw new Failure("crm_simulate returned no transition: " + output.strip());
        }
        try {
            XmlElement result = XmlText.parseWithStatus("crm_simulate", output.substring(start, end + "</pacemaker-result>".length()));
            String code = CibTree.children(result, "status").findFirst().flatMap(status -> status.attribute("code")).orElse("");
            if (!code.equals("0")) {
                throw new Failure("%s rejects the CIB: %s. Run 'crm_verify -V -x' on the CIB for details, or use the built-in engine.".formatted(name(), messages(result)));
            }
            return new SimulationOutput(result);
        } catch (UnusableFileException broken) {
            throw new Failure("Cannot parse the output of crm_simulate: " + broken.getMessage());
        }
    }

    private static String messages(XmlElement result) {
        return result.all().filter(element -> element.name().equals("status")).flatMap(status -> status.attribute("message").stream())
                .findFirst().orElse("no reason given");
    }

    private String run(List<String> arguments) throws Failure {
        Path output = null;
        try {
            output = Files.createTempFile("quorate-", ".out");
            List<String> command = new ArrayList<>(List.of(program.toString()));
            command.addAll(arguments);
            Process process = new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            process.getOutputStream().close();
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new Failure("crm_simulate did not finish within %d seconds".formatted(seconds));
            }
            return Files.readString(output, StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new Failure("Cannot run crm_simulate: " + failed.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure("crm_simulate was interrupted");
        } finally {
            delete(output);
        }
    }

    private static void delete(@org.jspecify.annotations.Nullable Path file) {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException leftBehind) {
            // a temporary file more
        }
    }
}
