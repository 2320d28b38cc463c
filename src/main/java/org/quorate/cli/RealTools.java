package org.quorate.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.cli.output.ToolVerdict;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.platform.InstalledPrograms;
import org.quorate.platform.OperatingSystem;

/// What Pacemaker's and corosync's own tools say of what a design exports.
///
/// crm_verify is given a copy of the CIB in which all cluster nodes are up, because it complains of nodes that it believes
/// to be lost otherwise.
final class RealTools {

    private static final Pattern LINE = Pattern.compile("^(?:\\([^)]*\\)\\s*)?(error|warning):\\s*(.*)$", Pattern.CASE_INSENSITIVE);
    private static final Pattern UNRESOLVED = Pattern.compile("failed to parse (?:bindnet|node) address '([^']*)'");
    private static final Pattern LOG_FILE = Pattern.compile("(?m)^( *logfile: ).*");
    private static final long PATIENCE_SECONDS = 60;
    /// what corosync-keygen writes; corosync wants to see a key where the configuration asks for encryption
    private static final int KEY_BYTES = 256;

    private record Outcome(int code, String text) {
    }

    /// @throws Refusal if a tool is not installed or does not end
    List<ToolVerdict> verdicts(Design design) throws Refusal, IOException {
        Path folder = Files.createTempDirectory("quorate-tools-");
        try {
            List<ToolVerdict> verdicts = new ArrayList<>(Facts.of(design.topology()).origins().cib() ? cib(design, folder) : List.of());
            verdicts.addAll(corosync(design, folder));
            return verdicts;
        } finally {
            for (String name : List.of("cib.xml", "online.xml", "corosync.conf", "corosync.log", "authkey", "output")) {
                Files.deleteIfExists(folder.resolve(name));
            }
            Files.deleteIfExists(folder);
        }
    }

    private static List<ToolVerdict> cib(Design design, Path folder) throws Refusal, IOException {
        Path cib = Files.writeString(folder.resolve("cib.xml"), new CibExporter().export(design, ExportOptions.DEFAULT).text());
        Path online = folder.resolve("online.xml");
        List<String> simulate = new ArrayList<>(List.of("crm_simulate", "-x", cib.toString(), "-q", "1", "-I", online.toString()));
        design.topology().all(ClusterNode.class).forEach(node -> simulate.addAll(List.of("-u", node.name())));
        Outcome upgraded = run(folder, simulate);
        Outcome verified = run(folder, List.of("crm_verify", "-x", (upgraded.code() == 0 && Files.exists(online) ? online : cib).toString(), "-V"));
        return verdicts("crm_verify", verified);
    }

    private static List<ToolVerdict> corosync(Design design, Path folder) throws Refusal, IOException {
        ExportResult configuration = new CorosyncExporter().export(design, ExportOptions.DEFAULT);
        if (configuration.text().isEmpty()) {
            return List.of();
        }
        Path key = Files.write(folder.resolve("authkey"), new byte[KEY_BYTES]);
        String withKey = configuration.text().replaceFirst("totem \\{\n", Matcher.quoteReplacement("totem {\n    keyfile: " + key + "\n"));
        // corosync opens the log file even for a test, and this computer's user may not be allowed to.
        String withLog = LOG_FILE.matcher(withKey).replaceAll("$1" + Matcher.quoteReplacement(folder.resolve("corosync.log").toString()));
        Path file = Files.writeString(folder.resolve("corosync.conf"), withLog);
        Outcome tested = run(folder, List.of("corosync", "-t", "-c", file.toString()));
        Matcher name = UNRESOLVED.matcher(tested.text());
        if (tested.code() != 0 && name.find() && Addresses.isPossible(name.group(1)) && !Addresses.isNumeric(name.group(1))) {
            return List.of(new ToolVerdict("corosync", Severity.INFO,
                    "Skipped corosync.conf, because this computer cannot resolve the name %s.".formatted(name.group(1))));
        }
        // that this machine is none of the cluster's is no fault of the configuration
        boolean fine = tested.code() == 0 || tested.text().contains("No valid name found for local host");
        return fine ? List.of() : List.of(new ToolVerdict("corosync", Severity.ERROR, tested.text().strip().replaceAll("\\s+", " ")));
    }

    private static List<ToolVerdict> verdicts(String tool, Outcome outcome) {
        List<ToolVerdict> verdicts = new ArrayList<>();
        outcome.text().lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line.strip());
            if (matcher.matches()) {
                boolean error = matcher.group(1).toLowerCase(Locale.ROOT).equals("error");
                verdicts.add(new ToolVerdict(tool, error ? Severity.ERROR : Severity.WARNING, matcher.group(2)));
            }
        });
        if (verdicts.isEmpty() && outcome.code() != 0) {
            verdicts.add(new ToolVerdict(tool, Severity.ERROR, "exit code %d: %s".formatted(outcome.code(), outcome.text().strip().replaceAll("\\s+", " "))));
        }
        return verdicts;
    }

    private static Outcome run(Path folder, List<String> command) throws Refusal, IOException {
        Path output = folder.resolve("output");
        List<String> located = new ArrayList<>(command);
        InstalledPrograms.find(command.getFirst()).ifPresent(program -> located.set(0, program.toString()));
        ProcessBuilder builder = new ProcessBuilder(located).redirectErrorStream(true).redirectOutput(output.toFile());
        Process process;
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new Refusal(command.getFirst() + " is not installed, but --tools needs it. "
                    + OperatingSystem.current().clusterToolAdvice("pacemaker-cli-utils corosync") + ".");
        }
        try {
            process.getOutputStream().close();
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new Refusal("%s did not finish within %d seconds. Check again without --tools.".formatted(command.getFirst(), PATIENCE_SECONDS));
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new Refusal(command.getFirst() + " was interrupted.");
        }
        return new Outcome(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }
}
