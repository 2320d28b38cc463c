package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.TaskNotice;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Roles;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.SetupWords;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// A playbook for Ansible's role `ha_cluster`, which drives pcs: variables, and a task for what the role has no variables for.
public final class AnsibleExporter implements Exporter {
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
        Adapted adapted = Adapted.of(design, options.target());
        PcsVersion version = adapted.version();
        Topology topology = RunTime.without(adapted.design().topology());
        PcsPlan plan = new PcsPlanner(topology, CibElements.of(adapted.design().withTopology(topology), ExportOptions.DEFAULT), version)
                .plan(adapted.leftOut(), SetupWords::setupForRole);
        RoleVariables variables = new RoleVariables(topology, plan);
        Optional<RoleSbd> sbd = plan.setup().flatMap(Setup::sbd).map(watchdogs -> new RoleSbd(topology, watchdogs));
        RoleLimits limits = new RoleLimits(Facts.of(design.topology()), plan);
        List<LeftOut> leftOut = Stream.of(limits.leftOut().stream(), plan.leftOut().stream(), sbd.stream().flatMap(RoleSbd::leftOut),
                variables.changedOrder()).flatMap(some -> some).toList();
        List<Part> rest = variables.rest();
        AnsibleText text = new AnsibleText(plan.secrets());
        WatchdogNotice.unchecked(topology, options).forEach(line -> comment(text, line));
        head(text, plan, rest);
        sbd.flatMap(RoleSbd::summary).ifPresent(sentence -> comment(text, sentence));
        TaskNotice.of(design.info()).forEach(line -> comment(text, line));
        options.goals().forEach(line -> comment(text, "Goals: " + line));
        options.findings().forEach(finding -> comment(text, "Error in the design: " + finding));
        leftOut.forEach(left -> comment(text, "Omitted or changed: " + left.message()));
        text.line("- name: Set up and configure the cluster");
        text.line("  hosts: all");
        text.line("  vars:");
        cluster(plan, variables, sbd).forEach((name, value) -> text.entry("    ", name, value));
        variables.configuration().forEach((name, value) -> text.entry("    ", name, value));
        text.entry("  ", "pre_tasks",
                Stream.concat(limits.checks().stream(), sbd.stream().flatMap(each -> each.tasksBeforeRole().stream())).toList());
        text.line("  roles:");
        text.line("    - linux-system-roles.ha_cluster");
        List<Object> lastChecks = sbd.map(RoleSbd::tasksAfterRole).orElse(List.of());
        if (!rest.isEmpty() || !lastChecks.isEmpty()) {
            text.line("  post_tasks:");
        }
        if (!rest.isEmpty()) {
            task(text, rest, version);
        }
        lastChecks.forEach(check -> text.item("    ", check));
        return new ExportResult(text.text(), leftOut, text.origins())
                .withWarnings(PcsRefusals.of(topology, plan.parts(), PcsRefusals.WILL_REFUSE));
    }

    private static void head(AnsibleText text, PcsPlan plan, List<Part> rest) {
        comment(text, "ansible-playbook -i INVENTORY THIS-FILE, where INVENTORY lists the cluster nodes in this order: "
                + plan.nodes().stream().map(PcsPlan.Member::name).collect(Collectors.joining(", ")));
        comment(text, "The role assigns node ids in inventory order. The ids can decide which partition keeps quorum.");
        comment(text, "For the RHEL family. On SUSE the role uses crmsh and ignores parts of this configuration, so the play stops there.");
        comment(text,
                "Variables to keep in a vault: ha_cluster_hacluster_password"
                        + plan.secrets().variables().keySet().stream().map(name -> ", " + text.variable(name))
                                .collect(Collectors.joining()));
        if (!rest.isEmpty()) {
            comment(text, "The role has no variables for some or all of these, so a task after the role adds them: "
                    + rest.stream().map(Part::title).distinct().collect(Collectors.joining("; ")) + ".");
            comment(text, "Each run of the role briefly removes what that task adds. Dependent resources stop until it is added again.");
        }
        List<String> joining = Stream.concat(plan.remotes().stream().map(PcsPlan.Remote::name), plan.guests().stream()).toList();
        if (!joining.isEmpty()) {
            comment(text, "Copy /etc/pacemaker/authkey from a cluster node to " + String.join(", ", joining)
                    + ", and start pacemaker_remote there.");
        }
        plan.setup().flatMap(Setup::device).ifPresent(device -> comment(text,
                "corosync-qnetd and pcsd must already be running on " + device.host()
                        + ". The role's ha_cluster_qnetd variable sets them up."));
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

    private static void task(AnsibleText text, List<Part> rest, PcsVersion version) {
        Secrets secrets = PcsPlanner.secrets(rest);
        Spelling spelling = new Spelling("pcs -f work.xml", "CIB_file=work.xml cibadmin --modify --allow-create -o %s --xml-text %s",
                "# %s", true, secrets, version);
        ScriptText script = new ScriptText();
        script.lines("""
                set -euo pipefail
                umask 077
                cd "$(mktemp -d)"
                trap 'rm -rf "$PWD"' EXIT
                cibadmin --query >before.xml
                cp before.xml work.xml""");
        if (version.hasRoleVariables()) {
            Roles.VARIABLES.forEach(script::line);
        }
        if (!secrets.names().isEmpty()) {
            script.line("in_xml() { sed 's/&/\\&amp;/g; s/</\\&lt;/g; s/\"/\\&quot;/g' <<<\"$1\"; }");
        }
        script.parts(rest, spelling, "");
        script.lines("""

                crm_diff --no-version --original before.xml --new work.xml >diff.xml || [[ $? == 1 ]]
                if [[ -s diff.xml ]]; then cibadmin --patch --xml-file diff.xml; fi""");
        text.line("""
                - name: Add settings that the role does not support
                  run_once: true
                  ansible.builtin.shell:
                    executable: /bin/bash
                    cmd: !unsafe |""".indent(4).stripTrailing());
        script.result(List.of()).text().lines().forEach(line -> text.line(line.isEmpty() ? "" : "          " + line));
        if (!secrets.names().isEmpty()) {
            text.line("      environment:");
            secrets.variables()
                    .forEach((secret, variable) -> text.line("        " + variable + ": \"{{ " + text.variable(secret) + " }}\""));
            text.line("      no_log: true");
        }
    }
}
