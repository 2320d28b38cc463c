package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.EveryKind;
import org.quorate.export.formats.Exporters;
import org.quorate.model.AclRole;
import org.quorate.model.AgentName;
import org.quorate.model.Alert;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.TicketConstraint;

/// The table of what each dialect can say comes from the exporters. `-Dgolden.update=true` writes it anew.
class DialectsInTheDocsTest {

    private static final Path PAGE = Path.of("docs/export-formats.md");
    private static final String HEAD =
            "| part of a design | pcs | CIB | crmsh | Ansible | corosync.conf |\n| --- | --- | --- | --- | --- | --- |\n";
    private static final List<String> FORMATS = List.of("pcs", "cib", "crmsh", "ansible", "corosync");
    private static final String WORDS = "yes";
    private static final String XML = "as XML";

    /// @param mark a text that stands for it wherever it is said
    private record Part(String name, Designs design, String mark) {
    }

    private static Designs cluster() {
        return Designs.cluster().named("shop").nodes(2).links(1).resource("a").resource("b");
    }

    private static Template template() {
        return new Template(Designs.id("mark"), "mark", AgentName.parse("ocf:pacemaker:Dummy"), Optional.empty(), List.of(), List.of(),
                List.of(), Operations.NONE, Foreign.NONE);
    }

    private static List<Part> parts() {
        NvSet first = NvSet.of(Nv.of("priority", "1"));
        AclRole.Permission look = new AclRole.Permission(Optional.empty(), "read", Optional.of("/mark"), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty());
        return List.of(new Part("name, addresses, links", cluster(), "10.0.0.2"),
                new Part("totem and quorum options", cluster().totem("token", "7777"), "7777"),
                new Part("quorum device", cluster().qdevice("ffsplit"), "ffsplit"),
                new Part("SBD", cluster().sbd("/dev/mark"), "/dev/mark"),
                new Part("cluster properties", cluster().property("cluster-delay", "77s"), "77s"),
                new Part("resource defaults", cluster().resourceDefault("priority", "7777"), "7777"),
                new Part("attributes and utilization of cluster nodes", cluster().attribute("node1", "mark", "1"), "mark"),
                new Part("resources, fence devices", cluster().resource("mark"), "mark"),
                new Part("templates", cluster().with(template()), "mark"),
                new Part("several sets of values",
                        cluster().change(Primitive.class, "a",
                                each -> each.withMetaAttributes(List.of(first, NvSet.of(Nv.of("mark", "1"))))),
                        "mark"),
                new Part("groups, clones", cluster().group("mark", "a", "b"), "mark"),
                new Part("bundles of podman", Designs.cluster().named("shop").nodes(2).links(1).resource("httpd").with(EveryKind.bundle()),
                        "httpd-bundle"),
                new Part("remote nodes", cluster().remote("mark"), "mark"), new Part("guest nodes", cluster().guest("vm", "mark"), "mark"),
                new Part("location, colocation, order", cluster().order("a", "b"), "ord-a-b"),
                new Part("constraints with sets",
                        cluster()
                                .with(new ColocationSetConstraint(Designs.id("mark"), "mark", Optional.of(Score.INFINITY), Optional.empty(),
                                        List.of(ResourceSet.of(List.of("a", "b"), Map.of())), Foreign.NONE)), "mark"),
                new Part("tickets",
                        cluster().with(new TicketConstraint(Designs.id("mark"), "mark", "t",
                                new TicketConstraint.Named("a", Optional.empty()), Optional.empty(),
                                Foreign.NONE)), "mark"),
                new Part("fencing levels", cluster().fence("mark", "fence_virsh", "node1").level("node1", 1, "mark"),
                        "1 node1 mark|devices=\"mark\"|node1: mark|resource_ids: [\"mark\"]"),
                new Part("tags", cluster().with(new Tag(Designs.id("mark"), "mark", List.of("a"), Foreign.NONE)), "mark"),
                new Part("ACLs", cluster().with(new AclRole(Designs.id("mark"), "mark", Optional.empty(), List.of(look), Foreign.NONE)),
                        "mark"),
                new Part("alerts",
                        cluster().with(new Alert(Designs.id("mark"), "mark", Optional.empty(), "/bin/true", Optional.empty(), List.of(),
                                List.of(), List.of(),
                                Foreign.NONE)), "mark"));
    }

    @Test
    void theTableSaysWhatTheExportersDo() throws IOException {
        String table = HEAD + parts().stream()
                .map(part -> "| " + part.name() + " | "
                        + FORMATS.stream().map(format -> said(part, format)).collect(Collectors.joining(" | ")) + " |\n")
                .collect(Collectors.joining());
        String page = Files.readString(PAGE);
        int start = page.indexOf(HEAD);
        String written = page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 1);
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PAGE, written);
        }
        assertThat(page).isEqualTo(written);
    }

    private static String said(Part part, String format) {
        ExportOptions options = format.equals("pcs") ? ExportOptions.DEFAULT.withStyle("plain") : ExportOptions.DEFAULT;
        String text = Exporters.named(format).orElseThrow().export(part.design().design(), options).text();
        String withoutChecks = text.replaceFirst("(?s)\n  pre_tasks:.*?\n  (roles|tasks):", "");
        List<String> lines = withoutChecks.lines().filter(line -> !line.startsWith("#")).toList();
        List<String> marks = List.of(part.mark().split("\\|"));
        String statement = "";
        boolean task = false;
        for (String line : lines) {
            task |= line.startsWith("  post_tasks");
            statement = line.matches("    new(_xml)? .*|          (pcs|CIB_file).*|xml .*") || format.equals("crmsh") ? line : statement;
            if (marks.stream().anyMatch(line::contains)) {
                return task ? "by the task" : statement.matches("    new_xml .*|xml .*") ? XML : WORDS;
            }
        }
        return "";
    }
}
