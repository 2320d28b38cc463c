package org.quorate.importing.source;

import java.io.ByteArrayInputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.Survey;
import org.quorate.text.Names;

/// Asks the nodes of a running cluster, one call each, through the user's own ssh program: hosts, users, keys and known hosts are what its
/// configuration says. A script goes in on standard input, reads, and leaves no file behind.
public final class RunningCluster {

    private static final String SCHEME = "ssh:";
    /// the script is run by `sudo -n`, which never asks for a password
    private static final String WITH_SUDO = "ssh+sudo:";
    private static final Pattern HOST = Pattern.compile("[^\\s-]\\S*");
    /// of a node that the cluster names: it goes into ssh's configuration, which may hand it to a shell
    private static final Pattern NAME = Pattern.compile("\\w[\\w.:-]*");
    private static final int AT_ONCE = 4;
    private static final int SECONDS = 60;
    /// how soon a call ends that is no longer wanted
    private static final int MILLISECONDS = 100;
    /// Reads what a program says, while somebody else waits for its end. The common pool may have a single thread.
    private static final Executor READERS = task -> Thread.ofPlatform().daemon().start(task);
    /// what ssh itself answers with when it does not come through
    private static final int NO_CONNECTION = 255;
    private static final int LONGEST_COMPLAINT = 4000;

    private final List<String> command;
    private final boolean terminal;

    /// What a node says, by the names of its files and outputs.
    private record Answer(Map<String, String> parts) {}

    /// @param command  the ssh program, with what comes before everything else
    /// @param terminal whether ssh can ask the user for a password or a new host key
    public RunningCluster(List<String> command, boolean terminal) {
        this.command = command;
        this.terminal = terminal;
    }

    public static boolean is(String name) {
        return name.startsWith(SCHEME) || name.startsWith(WITH_SUDO);
    }

    private static String scheme(String name) {
        return name.startsWith(WITH_SUDO) ? WITH_SUDO : SCHEME;
    }

    static Source read(String name) throws IOException, UnusableFileException {
        return new RunningCluster(List.of("ssh"), Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent())
                .source(name, () -> false);
    }

    /// The name of a source, for a node as ssh knows it.
    public static String named(String node) {
        return is(node) ? node : SCHEME + node;
    }

    /// @param name     `ssh:node1`, `ssh:root@node1`, `ssh+sudo:node1`, or any name that ssh's configuration has
    /// @param unwanted whether the user has stopped it; then the calls end
    /// @throws IOException if ssh cannot be started, or it was stopped
    public Source source(String name, BooleanSupplier unwanted) throws IOException, UnusableFileException {
        String host = name.substring(scheme(name).length());
        if (!HOST.matcher(host).matches()) {
            throw Source.unusable(name, "No host specified after ssh:. Use, for example, ssh:node1.");
        }
        Answer first = ask(scheme(name), host, unwanted);
        String self = first.parts().getOrDefault("uname", host).strip().split("\\s")[0];
        List<String> others = new ArrayList<>(nodes(name, first));
        String called = host.substring(host.indexOf('@') + 1);
        String own = Stream.of(self, called).map(each -> new NamedText(name, "", each)).flatMap(each -> others.stream().filter(each::isOf))
                .findFirst().orElse(self);
        others.remove(own);
        Report report = new Report(name);
        add(report, name, own, first);
        if (!first.parts().containsKey("cib")) {
            report.tell(Severity.WARNING,
                    ("Cannot read the CIB on %s. Add the user to the haclient group there, or connect as root. "
                            + "If the cluster is stopped on that node, only root can read the CIB.").formatted(host));
        }
        askOthers(report, name, host.substring(0, host.indexOf('@') + 1), others, unwanted);
        return report.found();
    }

    /// the cluster, remote and guest nodes that a node knows of
    private static List<String> nodes(String name, Answer answer) throws UnusableFileException {
        List<NamedText> files = Stream.of("cib", "/etc/corosync/corosync.conf").map(part -> answer.parts().getOrDefault(part, ""))
                .filter(text -> Form.of(text).isOfCluster()).map(text -> new NamedText(name, text)).toList();
        return files.isEmpty() ? List.of() : List.copyOf(Survey.nodes(Importer.read(files, false).design().topology()).keySet());
    }

    /// A node that does not answer is a line in the result.
    private void askOthers(Report report, String name, String user, List<String> others, BooleanSupplier unwanted)
            throws IOException, UnusableFileException {
        List<String> silent = new ArrayList<>();
        try (ExecutorService calls = Executors.newFixedThreadPool(AT_ONCE)) {
            Map<String, CompletableFuture<Answer>> answers = new LinkedHashMap<>();
            others.forEach(node -> answers.put(node,
                    CompletableFuture.supplyAsync(() -> quietly(scheme(name), user, node, unwanted), calls)));
            for (Map.Entry<String, CompletableFuture<Answer>> answer : answers.entrySet()) {
                Answer said = answer.getValue().join();
                if (said.parts().isEmpty()) {
                    silent.add(answer.getKey());
                } else {
                    add(report, name, answer.getKey(), said);
                }
            }
        }
        if (!silent.isEmpty()) {
            report.tell(Severity.WARNING, "No response from %s, so the data of these nodes is missing. Test the connection with 'ssh %s'."
                    .formatted(Names.listed(silent), user + silent.getFirst() + (name.startsWith(WITH_SUDO) ? " sudo -n sh -c true" : "")));
        }
    }

    private Answer quietly(String scheme, String user, String node, BooleanSupplier unwanted) {
        try {
            return NAME.matcher(node).matches() && !unwanted.getAsBoolean() ? ask(scheme, user + node, unwanted) : new Answer(Map.of());
        } catch (IOException | UnusableFileException silent) {
            return new Answer(Map.of());
        }
    }

    private static void add(Report report, String name, String node, Answer answer) throws IOException, UnusableFileException {
        for (Map.Entry<String, String> part : answer.parts().entrySet()) {
            String file = part.getKey().equals("cib") ? "cib.xml" : part.getKey().substring(part.getKey().lastIndexOf('/') + 1);
            if (file.equals("cib.xml") || file.equals("corosync.conf")) {
                report.file(node + "/" + file, new ByteArrayInputStream(part.getValue().getBytes(StandardCharsets.UTF_8)));
            } else {
                report.survey(new NamedText(String.join("/", name, node, file), part.getValue(), node));
            }
        }
    }

    private Answer ask(String scheme, String host, BooleanSupplier unwanted) throws IOException, UnusableFileException {
        String mark = "quorate-" + UUID.randomUUID();
        Said said = call(scheme, host, mark, List.of("-o", "RemoteCommand=none"), unwanted);
        if (said.exit() == NO_CONNECTION && said.complaint().toLowerCase(Locale.ROOT).contains("remotecommand")) {
            // before OpenSSH 7.6
            said = call(scheme, host, mark, List.of(), unwanted);
        }
        if (said.exit() == NO_CONNECTION) {
            throw Source.unusable(scheme + host, "The ssh connection failed: " + said.complaint().strip().replaceAll("\\s*\\R\\s*", " "));
        }
        Map<String, String> parts = parts(said.output(), mark);
        if (scheme.equals(WITH_SUDO) && said.exit() != 0 && parts.isEmpty()) {
            throw Source.unusable(scheme + host,
                    "sudo cannot run sh on this host without a password. To see why, run 'ssh %s sudo -n sh -c true'.".formatted(host));
        }
        if (!parts.containsKey("end")) {
            throw Source.unusable(scheme + host, "The ssh session ended early, so nothing was imported. Try again.");
        }
        return new Answer(parts);
    }

    private record Said(int exit, String output, String complaint) {}

    private Said call(String scheme, String host, String mark, List<String> more, BooleanSupplier unwanted) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("-T", "-o", "ConnectTimeout=10"));
        words.addAll(more);
        if (!terminal) {
            words.addAll(List.of("-o", "BatchMode=yes"));
        }
        words.addAll(List.of("--", host));
        if (scheme.equals(WITH_SUDO)) {
            words.addAll(List.of("sudo", "-n"));
        }
        words.addAll(List.of("sh", "-s", "--", mark));
        Process process = new ProcessBuilder(words).start();
        CompletableFuture<String> output = CompletableFuture.supplyAsync(() -> text(process.getInputStream(), Source.MAX_BYTES), READERS);
        CompletableFuture<String> complaint =
                CompletableFuture.supplyAsync(() -> text(process.getErrorStream(), LONGEST_COMPLAINT), READERS);
        try (OutputStream in = process.getOutputStream(); InputStream script = Objects.requireNonNull(
                RunningCluster.class.getResourceAsStream("/org/quorate/importing/collect.sh"))) {
            script.transferTo(in);
        } catch (IOException refused) {
            // ssh has ended already, and says why
        }
        try {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
            while (!process.waitFor(MILLISECONDS, TimeUnit.MILLISECONDS)) {
                if (unwanted.getAsBoolean()) {
                    throw stopped(process, "The connection to %s was cancelled.".formatted(host));
                }
                if (System.nanoTime() > end) {
                    throw stopped(process, "%s did not answer within %d seconds.".formatted(host, SECONDS));
                }
            }
            int exit = process.exitValue();
            // a connection that ssh keeps open for later calls keeps this stream open as well
            return new Said(exit, output.join(), exit == NO_CONNECTION ? complaint.join() : "");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw stopped(process, "The connection to %s was cancelled.".formatted(host));
        }
    }

    private static IOException stopped(Process process, String reason) {
        process.destroy();
        return new IOException(reason);
    }

    private static String text(InputStream in, int most) {
        try (in) {
            return new String(in.readNBytes(most), StandardCharsets.UTF_8);
        } catch (IOException ended) {
            return "";
        }
    }

    /// The parts that could be read, without what a login shell says before them.
    private static Map<String, String> parts(String output, String mark) {
        Map<String, String> parts = new LinkedHashMap<>();
        Pattern part = Pattern.compile("\\n" + mark + " (?!= )(\\S+)\\n(.*?)\\n" + mark + " = (\\d+)\\n", Pattern.DOTALL);
        part.matcher("\n" + output).results().filter(found -> found.group(3).equals("0"))
                .forEach(found -> parts.put(found.group(1), found.group(2)));
        return parts;
    }
}
