package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.services.Inspected.nodes;
import static org.quorate.compose.services.Inspected.select;
import static org.quorate.compose.services.Inspected.set;
import static org.quorate.compose.services.Inspected.typed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;

/// Compares the edits of the resource inspector with Pacemaker's own tools.
class ResourceEditsByPacemakerTest {

    @TempDir
    private Path folder;

    private static Design edited() {
        Design design = Designs.cluster().nodes(3).property("stonith-enabled", "false").resource("db", "ocf:pacemaker:Stateful")
                .resource("ip").resource("web").location("db", "node1", "100").design();
        design = typed(typed(design, "db", ResourceType.PROMOTABLE), "web", ResourceType.CLONE);
        design = new ColocatedWith(select(design, "ip")).add(List.of("db-clone")).apply(design);
        design = new StartsAfter(select(design, "ip")).add(List.of("db-clone", "web-clone")).apply(design);
        design = set(new StartsAfter(select(design, "ip")), 1, "kind", "Optional").apply(design);
        return nodes(design, "web").add(List.of("node1", "node3")).apply(design);
    }

    @Test
    void pacemakerAcceptsTheEditsAndObeysOnlyTheseNodes() throws IOException {
        Design open = edited();
        Design restricted = nodes(open, "web").restrict(true).apply(open);
        Design moved = set(nodes(restricted, "web"), 0, "node", "node2").apply(restricted);

        assertThat(started(open)).containsExactlyInAnyOrder("node1", "node2", "node3");
        assertThat(started(restricted)).containsExactlyInAnyOrder("node1", "node3");
        assertThat(started(moved)).containsExactlyInAnyOrder("node2", "node3");
        assertThat(started(typed(typed(moved, "db", ResourceType.SINGLE), "web", ResourceType.SINGLE))).singleElement().isIn("node2",
                "node3");
    }

    /// Verifies the CIB, and returns the nodes on which the scheduler starts `web`.
    private List<String> started(Design design) throws IOException {
        Files.writeString(folder.resolve("cib.xml"), OnlineCib.of(new CibExporter().export(design, ExportOptions.DEFAULT).text()));
        Outcome verified = RealTool.require("crm_verify").run(folder, "-V", "-x", "cib.xml");
        assertThat(verified.exit()).as(verified.said()).isZero();
        return Pattern.compile("Start\\s+web\\S*\\s+\\(\\s*(\\w+)")
                .matcher(RealTool.require("crm_simulate").run(folder, "-R", "-x", "cib.xml").output())
                .results().map(match -> match.group(1)).toList();
    }
}
