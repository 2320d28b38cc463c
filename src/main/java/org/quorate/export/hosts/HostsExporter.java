package org.quorate.export.hosts;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.preparation.Preparation;
import org.quorate.analysis.preparation.PreparedHost;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.Value;
import org.quorate.text.DataFile;

/// Writes the host script: the needs of a design, followed by the functions that check them.
public final class HostsExporter implements Exporter {

    public static final String FORMAT = "hosts";

    private static final String USAGE = """
            #
            # Run it as root on each machine, before the deployment and again afterwards:
            #   bash THIS-FILE           checks and changes nothing; safe on a running cluster
            #   bash THIS-FILE --apply   shows and makes the routine changes, then checks; can be repeated
            #   --as NAME                selects the machine if its host name is not in the design
            # Exit codes: 0 nothing failed, 1 an item failed, 2 refused.
            #
            # --apply never formats a disk, opens a watchdog, switches power or enables a firewall.
            # On a machine that may be in a running cluster, it only adds names, opens ports and starts pcsd.""";

    @Override
    public String format() {
        return FORMAT;
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        if (options.isPartial() || options.style().isPresent()) {
            throw new IllegalArgumentException("The host script covers all machines. Remove --section, --select and --style.");
        }
        Facts facts = Facts.of(design.topology());
        List<Preparation> roles = Preparation.of(facts);
        if (roles.isEmpty()) {
            return new ExportResult("", List.of(LeftOut.of("The host script: the design has no nodes. Add a cluster node.")), List.of());
        }
        FenceQueries fencing = new FenceQueries(facts.fencing(), new PcsExporter().secrets(design));
        ScriptText text = new ScriptText();
        text.title(design.info(), "Checks and prepares the machines of the cluster.");
        text.lines(USAGE);
        text.list("It reads these secrets from the environment:", variables(facts, fencing.secrets()));
        text.shortcomings(options.findings(), List.of());
        text.lines("\n# shellcheck disable=SC1003,SC2016,SC2034,SC2088,SC2317  # values of the design are not meant to expand");
        text.line("TOOL=" + (facts.software().usesCrmsh() ? "crmsh" : "pcs"));
        text.line("PROVIDED=(" + ShellQuoting.words(providedPaths(facts)) + ")");
        text.function("machines", () -> roles.forEach(role -> role.hosts().forEach(host -> machine(text, host))));
        Set<String> libraries = new LinkedHashSet<>(List.of("main", "cluster"));
        roles.forEach(role -> text.function(CheckCall.function(role.role()), () -> libraries.addAll(needs(text, role, fencing))));
        text.lines("\n# " + "-".repeat(118) + "\n# The functions below contain nothing of the design.");
        libraries.forEach(library -> text.lines("\n" + DataFile.text(HostsExporter.class, "/export/hosts/" + library + ".bash")));
        text.lines("\nmain \"$@\"");
        return text.result(List.of());
    }

    private static List<String> variables(Facts facts, Secrets secrets) {
        List<String> variables = new ArrayList<>(facts.software().usesCrmsh() ? List.of() : List.of("HACLUSTER_PASSWORD"));
        fenceSecrets(facts, secrets).forEach(variable -> variables.add(variable + " (on cluster nodes, to query fence devices)"));
        return variables;
    }

    /// Returns the environment variables with which the script queries fence devices.
    public static List<String> fenceSecrets(Facts facts, Secrets secrets) {
        Set<Value> values = facts.topology().fenceDevices().flatMap(device -> device.instanceAttributes().stream())
                .flatMap(set -> set.pairs().stream()).map(Nv::value).collect(Collectors.toSet());
        return secrets.variables().entrySet().stream().filter(secret -> values.contains(new Value.Secret(secret.getKey())))
                .map(Map.Entry::getValue).toList();
    }

    /// Returns the beginnings of the paths that exist only while a resource runs. A device has many names, so all of them count.
    private static List<String> providedPaths(Facts facts) {
        Set<String> paths = new TreeSet<>();
        facts.primitives(AgentTrait.STORAGE).map(facts::agent).forEach(agent -> {
            List<String> folders = agent.provided(Asset.PATH).filter(path -> !path.startsWith("/dev/")).toList();
            folders.forEach(folder -> paths.add(folder.endsWith("/") ? folder : folder + "/"));
            if (folders.isEmpty()) {
                paths.add("/dev/");
            }
        });
        return List.copyOf(paths);
    }

    private static void machine(ScriptText text, PreparedHost host) {
        Stream<String> words = Stream.of("machine", host.name(), CheckCall.function(host.role()), host.otherName());
        text.block(ScriptText.INDENTATION + ShellQuoting.words(Stream.concat(words, host.addresses().stream()).toList()),
                List.of(new ExportResult.Origin(1, 1, List.of(host.element()))));
    }

    /// Returns the libraries that the written lines call.
    private static List<String> needs(ScriptText text, Preparation role, FenceQueries fencing) {
        List<String> libraries = new ArrayList<>();
        role.needs().forEach((need, machines) -> {
            CheckCall call = CheckCall.of(need, fencing);
            libraries.add(call.library());
            text.line(ScriptText.INDENTATION + condition(role, machines) + ShellQuoting.words(call.words()));
        });
        return libraries;
    }

    /// Lists the machines that have a need or those that do not, whichever are fewer.
    private static String condition(Preparation role, List<String> machines) {
        if (machines.size() == role.hosts().size()) {
            return "";
        }
        if (2 * machines.size() <= role.hosts().size()) {
            return "on " + ShellQuoting.words(machines) + " && ";
        }
        Set<String> included = Set.copyOf(machines);
        return "on " + ShellQuoting.words(role.names().stream().filter(name -> !included.contains(name)).toList()) + " || ";
    }
}
