package org.quorate.export.formats;

import java.util.List;
import java.util.Optional;
import org.quorate.cib.XmlText;
import org.quorate.export.Exporter;
import org.quorate.export.ReplacingExporter;
import org.quorate.export.ansible.AnsibleExporter;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.crmsh.CrmshExporter;
import org.quorate.export.drawio.DrawioExporter;
import org.quorate.export.flows.FirewallExporter;
import org.quorate.export.flows.FlowsExporter;
import org.quorate.export.hosts.HostsExporter;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.svg.SvgExporter;

/// All exporters.
public final class Exporters {

    private static final List<Exporter> ALL = List.of(new PcsExporter(),
            new ReplacingExporter(CibExporter.withCommand(), XmlText::comment),
            new ReplacingExporter(new CrmshExporter(), "# "::concat), new ReplacingExporter(new AnsibleExporter(), "# "::concat),
            new CorosyncExporter(), new SvgExporter(), new DrawioExporter(), new FlowsExporter(), new FirewallExporter(),
            new HostsExporter());

    private Exporters() {
    }

    public static List<Exporter> all() {
        return ALL;
    }

    /// @param format the word behind `--format`
    public static Optional<Exporter> named(String format) {
        return ALL.stream().filter(exporter -> exporter.format().equals(format)).findFirst();
    }
}
