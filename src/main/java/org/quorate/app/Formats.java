package org.quorate.app;

import java.util.List;
import org.quorate.app.files.DesignStore;
import org.quorate.app.preview.DesignFileText;
import org.quorate.app.preview.Format;
import org.quorate.app.preview.Highlight;
import org.quorate.app.preview.Style;
import org.quorate.export.Exporter;
import org.quorate.export.deployment.DeploymentExporter;
import org.quorate.export.formats.Exporters;

/// The formats that the preview offers.
final class Formats {

    private Formats() {
    }

    static List<Format> all(DesignStore store) {
        return List.of(
                new Format("pcs script", exporter("pcs"), List.of("pcs-0.10", "pcs-0.11", "pcs-0.12"), List.of(Style.values()), ".sh", Highlight.SHELL, true),
                new Format("deployment steps", new DeploymentExporter(store::text), List.of(), List.of(), "", Highlight.SHELL, false),
                new Format("host script", exporter("hosts"), List.of(), List.of(), "-hosts.sh", Highlight.SHELL, false),
                new Format("CIB", exporter("cib"), List.of("pacemaker-2.0", "pacemaker-2.1", "pacemaker-3.0"), List.of(), ".xml", Highlight.XML, true),
                new Format("crmsh", exporter("crmsh"), List.of("pacemaker-2.0", "pacemaker-2.1", "pacemaker-3.0"), List.of(), ".crm", Highlight.SHELL, true),
                new Format("Ansible", exporter("ansible"), List.of("pcs-0.10", "pcs-0.11", "pcs-0.12"), List.of(), ".yml", Highlight.YAML, false),
                new Format("corosync.conf", exporter("corosync"), List.of(), List.of(), ".conf", Highlight.COROSYNC, false),
                new Format("network flows", exporter("flows"), List.of(), List.of(), ".csv", Highlight.CSV, false),
                new Format("design file", new DesignFileText(store::text), List.of(), List.of(), ".yaml", Highlight.YAML, false));
    }

    private static Exporter exporter(String format) {
        return Exporters.named(format).orElseThrow();
    }
}
