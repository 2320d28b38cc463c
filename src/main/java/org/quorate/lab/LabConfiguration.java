package org.quorate.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.corosync.CorosyncConf;
import org.quorate.corosync.CorosyncConfPrinter;
import org.quorate.corosync.CorosyncConfReader;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync2Conversion;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// The exported CIB and corosync.conf, without the settings that name programs, files or devices.
///
/// @param agents the agent in the design for each agent in the CIB
/// @param losses the parts that the installed Pacemaker does not support
record LabConfiguration(XmlElement cib, String corosync, Map<AgentName, AgentName> agents, List<String> losses) {

    static final String DEVICE_PARAMETER = "lab_device";

    private static final String UNPRIVILEGED = """
            logging {
                to_logfile: yes
                logfile: /var/log/corosync.log
                to_syslog: no
                timestamp: on
                blackbox: off
            }
            system {
                allow_knet_handle_fallback: yes
                sched_rr: no
                move_to_root_cgroup: no
            }
            """;

    static LabConfiguration of(LabPlan plan, String pacemaker) throws IOException {
        try {
            ExportResult exported = new CibExporter().export(plan.design(), ExportOptions.DEFAULT.withTarget(pacemaker));
            Map<AgentName, AgentName> agents = new HashMap<>();
            XmlElement cib = adapt(XmlText.parseWithStatus("cib.xml", exported.text()), plan.facts(), agents);
            CorosyncConf conf =
                    CorosyncConfReader.read("corosync.conf",
                            new CorosyncExporter().export(forCorosync3(withAddresses(plan)), ExportOptions.DEFAULT).text());
            List<CorosyncConf.Item> sections = Stream.of("totem", "nodelist", "quorum").flatMap(name -> conf.sections(name).stream())
                    .flatMap(LabConfiguration::adapt).toList();
            List<LeftOut> always = new CibExporter().export(plan.design(), ExportOptions.DEFAULT).leftOut();
            return new LabConfiguration(cib, CorosyncConfPrinter.print(new CorosyncConf(sections)) + UNPRIVILEGED, agents,
                    exported.leftOut().stream().filter(each -> each.isLoss() && !always.contains(each)).map(LeftOut::message).toList());
        } catch (UnusableFileException | IllegalArgumentException failure) {
            throw new IOException("The design cannot be exported for Pacemaker %s: %s".formatted(pacemaker, failure.getMessage()), failure);
        }
    }

    /// The lab runs Corosync 3, whose udpu supports neither encryption nor a second link.
    private static Design forCorosync3(Design design) {
        boolean isOlder = ClusterSoftware.of(design.topology()).generatesCorosync2();
        return isOlder ? design.withTopology(Corosync2Conversion.toKnet(design.topology())) : design;
    }

    /// Adds the lab's addresses to the nodes that have none, and a name to a cluster without one. Corosync needs both.
    private static Design withAddresses(LabPlan plan) {
        Topology topology = plan.design().topology();
        List<ClusterNode> nodes = LabMachine.of(plan.facts()).stream()
                .flatMap(machine -> topology.find(machine.element(), ClusterNode.class).stream()
                        .filter(node -> node.addresses().stream().allMatch(String::isBlank))
                        .map(node -> node.withAddresses(machine.addresses().stream().map(LabMachine.Address::ip).toList()))).toList();
        Cluster named = topology.cluster().name().isBlank() ? topology.cluster().withName("lab") : topology.cluster();
        return plan.design().withTopology(topology.withElements(topology.elements().with(nodes)).withCluster(named));
    }

    private static Stream<CorosyncConf.Item> adapt(CorosyncConf.Item item) {
        return switch (item) {
            case CorosyncConf.Option option when Set.of("tls", "key", "keyfile").contains(option.key()) || option.key().contains(".") ->
                    Stream.empty();
            case CorosyncConf.Section section when section.name().contains("heuristics") -> Stream.empty();
            case CorosyncConf.Section section -> Stream.of(CorosyncConf.Section.of(section.name(),
                    Stream.concat(section.items().stream().flatMap(LabConfiguration::adapt),
                            Stream.of(CorosyncConf.Option.of("tls", "off")).filter(_ -> section.name().equals("net"))).toList()));
            default -> Stream.of(item);
        };
    }

    private static XmlElement adapt(XmlElement element, Facts facts, Map<AgentName, AgentName> agents) {
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        List<XmlElement> children = new ArrayList<>();
        element.children().stream().filter(child -> !child.name().equals("alerts"))
                .forEach(child -> children.add(adapt(child, facts, agents)));
        if (attributes.containsKey("class") && attributes.containsKey("type")) {
            AgentName original = new AgentName(attributes.get("class"), element.attribute("provider"), attributes.get("type"));
            AgentName standIn = standIn(original);
            agents.put(standIn, original);
            attributes.put("class", standIn.standard());
            attributes.put("type", standIn.type());
            standIn.provider().ifPresent(provider -> attributes.put("provider", provider));
        }
        String id = element.attribute("id").orElse("");
        if (element.name().equals("primitive") && facts.fencing().device(id).isPresent()) {
            children.add(set("instance_attributes", id, DEVICE_PARAMETER, id));
        } else if (element.name().equals("bundle")) {
            children.add(set("meta_attributes", id, "target-role", "Stopped"));
        }
        return new XmlElement(element.name(), attributes, children);
    }

    /// Returns a name that is safe as a file name. Services such as `systemd:nginx` become `ocf:systemd:nginx`.
    static AgentName standIn(AgentName agent) {
        String type = fileName(agent.type());
        return AgentKind.FENCE.includes(agent) ? AgentName.stonith(type.startsWith("fence_") ? type : "fence_" + type)
                : AgentName.ocf(fileName(agent.provider().orElse(agent.standard())), type);
    }

    private static String fileName(String name) {
        return name.replaceAll("^\\.|^$|[^\\w.@-]", "_");
    }

    private static XmlElement set(String kind, String owner, String name, String value) {
        String id = "quorate-lab-" + owner;
        return new XmlElement(kind, Map.of("id", id, "score", "INFINITY"),
                List.of(new XmlElement("nvpair", Map.of("id", id + "-" + name, "name", name, "value", value), List.of())));
    }
}
