package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.InitialDefaults;
import org.quorate.export.TaskNotice;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.StoredPasswords;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.export.pcs.command.SetupWords;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// A playbook for Ansible's role `ha_cluster`, which drives pcs: variables, and tasks for what the role has no variables for.
public final class AnsibleExporter implements Exporter {
    private static final String ROLE = "linux-system-roles.ha_cluster";
    private static final Set<String> HEADINGS =
            Set.of("transport", "link", "compression", "crypto", "totem", "quorum", "model", "heuristics");

    @Override
    public String format() {
        return "ansible";
    }

    @Override
    public boolean printsVerdict(ExportOptions options) {
        return !options.isPartial();
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        if (options.section().isPresent() || !options.select().isEmpty()) {
            throw new IllegalArgumentException(
                    "A playbook must be exported whole, because the role removes whatever is not listed. Remove --section and --select.");
        }
        StoredPasswords stored = new StoredPasswords(List.of(design));
        Adapted adapted = Adapted.of(InitialDefaults.addedTo(stored.asSecrets(design), options), options.target());
        PcsVersion version = adapted.version();
        Topology topology = RunTime.without(adapted.design().topology());
        CibElements cib = CibElements.of(adapted.design().withTopology(topology), ExportOptions.DEFAULT);
        PcsPlan plan = new PcsPlanner(topology, cib, version).plan(adapted.leftOut(), SetupWords::setupForRole);
        Facts facts = Facts.of(topology);
        List<Join> joins = Join.all(facts);
        RoleVariables variables = new RoleVariables(topology, plan, joins, stored);
        Optional<RoleSbd> sbd = plan.setup().flatMap(Setup::sbd).map(watchdogs -> new RoleSbd(topology, watchdogs));
        RoleLimits limits = new RoleLimits(Facts.of(design.topology()), plan);
        List<LeftOut> leftOut = Stream.of(limits.leftOut().stream(), plan.leftOut().stream(), sbd.stream().flatMap(RoleSbd::leftOut),
                variables.changedOrder()).flatMap(some -> some).toList();
        List<Part> rest = variables.rest();
        AnsibleText text = new AnsibleText(plan.secrets(), stored);
        WatchdogNotice.unchecked(topology, options).forEach(line -> comment(text, line));
        boolean setsWatchdogTimeout = rest.stream().flatMap(part -> part.steps().stream()).anyMatch(WatchdogTimeout::isSetBy);
        new PlaybookHeader(facts, plan, rest, setsWatchdogTimeout, InitialDefaults.of(design, options)).sentences(text)
                .forEach(sentence -> comment(text, sentence));
        sbd.flatMap(RoleSbd::summary).ifPresent(sentence -> comment(text, sentence));
        TaskNotice.of(design.info()).forEach(line -> comment(text, line));
        options.goals().forEach(line -> comment(text, "Goals: " + line));
        options.findings().forEach(finding -> comment(text, "Error in the design: " + finding));
        leftOut.forEach(left -> comment(text, "Omitted or changed: " + left.message()));
        text.line("- name: Set up and configure the cluster");
        text.line("  hosts: all");
        text.line("  vars:");
        cluster(plan, variables, sbd).forEach((name, value) -> text.entry("    ", name, value));
        if (topology.all(Primitive.class).anyMatch(primitive -> !facts.agent(primitive).words(Verb.CLOUD).isEmpty())) {
            text.entry("    ", "ha_cluster_install_cloud_agents", true);
        }
        Map<String, String> temporary = WatchdogTimeout.temporaryProperties(topology.cluster());
        variables.configuration(temporary).forEach((name, value) -> text.entry("    ", name, value));
        List<Object> before = new ArrayList<>(limits.checks());
        before.add(Join.taskBeforeRole());
        if (setsWatchdogTimeout) {
            before.add(WatchdogTimeout.taskBeforeRole());
        }
        before.add(new ClusterInUse(topology, cib.root(), rest).taskBeforeRole());
        RoleLimits.secretsCheck(text.variablesToSupply()).ifPresent(before::add);
        sbd.ifPresent(settings -> before.addAll(settings.tasksBeforeRole()));
        text.entry("  ", "pre_tasks", before);
        if (setsWatchdogTimeout) {
            Map<String, Object> role = AnsibleText.map("name", "Run the role", "ansible.builtin.import_role", Map.of("name", ROLE));
            text.entry("  ", "tasks",
                    List.of(AnsibleText.map("block", List.of(role), "rescue", WatchdogTimeout.tasksAfterFailure(topology.cluster()))));
        } else {
            text.line("  roles:");
            text.line("    - " + ROLE);
        }
        List<Object> after = new ArrayList<>(new CibTasks(facts, rest, joins, version, stored).tasks());
        sbd.ifPresent(settings -> after.addAll(settings.tasksAfterRole()));
        text.entry("  ", "post_tasks", after);
        List<String> refusals = new ArrayList<>(PcsRefusals.ofLinks(topology, version));
        refusals.addAll(PcsRefusals.of(topology, plan.parts(), PcsRefusals.WILL_REFUSE));
        return new ExportResult(text.text(), leftOut, text.origins(), refusals);
    }

    private static void comment(AnsibleText text, String sentence) {
        text.line("# " + ShellQuoting.comment(sentence));
    }

    private static Map<String, Object> cluster(PcsPlan plan, RoleVariables variables, Optional<RoleSbd> sbd) {
        Map<String, Object> cluster = new LinkedHashMap<>();
        cluster.put("ha_cluster_cluster_name", plan.clusterName());
        Optional<Setup> setup = plan.setup();
        setup.ifPresent(made -> {
            List<Section> sections = sections(made.cluster().getLast());
            Map<String, Object> transport = new LinkedHashMap<>();
            List<Object> links = new ArrayList<>();
            sections.forEach(section -> {
                switch (section.heading()) {
                    case "transport" -> {
                        transport.put("type", section.word());
                        transport.put("options", section.options());
                    }
                    case "link" -> links.add(section.options());
                    case "compression", "crypto" -> transport.put(section.heading(), section.options());
                    case "totem" -> cluster.put("ha_cluster_totem", Map.of("options", section.options()));
                    default -> {
                    }
                }
            });
            transport.put("links", links);
            transport.values().removeIf(value -> value instanceof List<?> list && list.isEmpty());
            cluster.put("ha_cluster_transport", transport);
            Map<String, Object> quorum = new LinkedHashMap<>();
            sections.stream().filter(section -> section.heading().equals("quorum"))
                    .forEach(section -> quorum.put("options", section.options()));
            made.device().ifPresent(device -> quorum.put("device", device(device.command())));
            cluster.put("ha_cluster_quorum", quorum);
        });
        sbd.ifPresent(settings -> {
            cluster.put("ha_cluster_sbd_enabled", true);
            cluster.put("ha_cluster_sbd_options", settings.options());
        });
        cluster.put("ha_cluster_node_options", variables.nodes(sbd));
        return cluster;
    }

    private static Object option(String word) {
        String[] pair = word.split("=", 2);
        return AnsibleText.map("name", pair[0], "value", pair[1]);
    }

    /// Options behind a keyword of `pcs cluster setup`.
    ///
    /// @param word what stands there beside options
    private record Section(String heading, String word, List<Object> options) {
    }

    private static List<Section> sections(List<String> words) {
        List<Section> sections = new ArrayList<>();
        for (String word : words) {
            if (HEADINGS.contains(word)) {
                sections.add(new Section(word, "", List.of()));
            } else if (!sections.isEmpty()) {
                Section last = sections.removeLast();
                List<Object> options = new ArrayList<>(last.options());
                if (word.contains("=")) {
                    options.add(option(word));
                }
                sections.add(new Section(last.heading(), word.contains("=") ? last.word() : word, options));
            }
        }
        return sections;
    }

    /// @param command `quorum device add ... model net ... heuristics ...`
    private static Map<String, Object> device(List<String> command) {
        List<Object> generic = new ArrayList<>();
        command.stream().takeWhile(word -> !word.equals("model")).filter(word -> word.contains("="))
                .forEach(word -> generic.add(option(word)));
        Map<String, Object> device = new LinkedHashMap<>();
        sections(command.subList(3, command.size())).forEach(section -> {
            if (section.heading().equals("model")) {
                device.put("model", section.word());
                device.put("model_options", section.options());
            } else if (section.heading().equals("heuristics")) {
                device.put("heuristics_options", section.options());
            }
        });
        if (!generic.isEmpty()) {
            device.put("generic_options", generic);
        }
        return device;
    }
}
