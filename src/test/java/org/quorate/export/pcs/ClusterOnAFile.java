package org.quorate.export.pcs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;

/// Runs shell commands against the file `live.xml`, as if it were a running cluster; see `cluster-on-a-file.bash`.
record ClusterOnAFile(Path folder) {
    private static final Path STAND_INS = Path.of("src/test/resources/export/pcs/cluster-on-a-file.bash");

    /// Gives the cluster a configuration, and the script as `change.bash`.
    static ClusterOnAFile of(Path folder, Design configuration, String script) throws IOException {
        Files.writeString(folder.resolve("live.xml"), new CibExporter().export(configuration, ExportOptions.DEFAULT).text());
        Files.writeString(folder.resolve("change.bash"), script);
        return new ClusterOnAFile(folder);
    }

    Outcome run(String commands) throws IOException {
        RealTool.require("pcs");
        RealTool.require("crm_simulate");
        return new ScriptRun(folder, Files.readString(STAND_INS) + commands).run(Map.of());
    }

    /// The commands that would have reached daemons or other hosts.
    String calls() throws IOException {
        return Files.readString(folder.resolve("calls"));
    }

    String cib() throws IOException {
        return Files.readString(folder.resolve("live.xml"));
    }
}
