package org.quorate.app;

import static org.quorate.app.panel.preview.Format.Extent.DESIGN;
import static org.quorate.app.panel.preview.Format.Extent.DESIGN_OR_SELECTION;

import java.util.List;
import org.quorate.app.files.DesignStore;
import org.quorate.app.panel.preview.DesignFileText;
import org.quorate.app.panel.preview.Format;
import org.quorate.app.panel.preview.Highlight;
import org.quorate.app.panel.preview.Style;
import org.quorate.export.Exporter;
import org.quorate.export.deployment.DeploymentExporter;
import org.quorate.export.formats.Exporters;

/// The formats that the preview offers.
final class Formats {

    static final String PCS_SCRIPT = "commands";
    static final String CIB = "cib";

    private static final List<String> PCS = List.of("pcs-0.10", "pcs-0.11", "pcs-0.12");
    private static final List<String> PACEMAKER = List.of("pacemaker-2.0", "pacemaker-2.1", "pacemaker-3.0");

    private Formats() {
    }

    static List<Format> all(DesignStore store) {
        Exporter pcs = exporter("pcs");
        Exporter cib = exporter("cib");
        List<Style> scripts = List.of(Style.PLAIN, Style.GUARDED, Style.GUARDED_FROM_CIB);
        List<Style> changes = List.of(Style.CHANGES_SINCE_IMPORT, Style.CHANGES);
        return List.of(
                new Format(PCS_SCRIPT, "pcs script", pcs, PCS, scripts, ".sh", Highlight.SHELL, DESIGN_OR_SELECTION),
                new Format(CIB, "CIB", cib, PACEMAKER, List.of(), ".xml", Highlight.XML, DESIGN_OR_SELECTION),
                new Format("changes", "Change script", pcs, PCS, changes, ".sh", Highlight.SHELL, DESIGN),
                whole("deployment", "Deployment folder", new DeploymentExporter(store::text), "", Highlight.SHELL),
                whole("corosync", "corosync.conf", exporter("corosync"), ".conf", Highlight.COROSYNC),
                new Format("crmsh", "crmsh", exporter("crmsh"), PACEMAKER, List.of(), ".crm", Highlight.SHELL, DESIGN_OR_SELECTION),
                new Format("ansible", "Ansible", exporter("ansible"), PCS, List.of(), ".yml", Highlight.YAML, DESIGN),
                whole("hosts", "Host script", exporter("hosts"), "-hosts.sh", Highlight.SHELL),
                whole("firewall", "Firewall sheet", exporter("firewall"), "-firewall.csv", Highlight.CSV),
                whole("flows", "Network flows", exporter("flows"), ".csv", Highlight.CSV),
                whole("design", "Design file", new DesignFileText(store::text), ".yaml", Highlight.YAML));
    }

    private static Format whole(String id, String title, Exporter exporter, String fileEnding, Highlight highlight) {
        return new Format(id, title, exporter, List.of(), List.of(), fileEnding, highlight, DESIGN);
    }

    private static Exporter exporter(String format) {
        return Exporters.named(format).orElseThrow();
    }
}
