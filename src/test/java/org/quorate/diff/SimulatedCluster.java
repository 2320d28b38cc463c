package org.quorate.diff;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.agents.Parameter;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;

/// A running cluster whose status crm_simulate has written. This class adds what only the controller records: the digests of the
/// parameters that need a restart, and the unfencing of nodes.
record SimulatedCluster(String cib) {

    private static final int MOST_TRANSITIONS = 4;
    private static final Pattern ACTION =
            Pattern.compile("(?m)^ +\\* (Start|Stop|Restart|Reload|Move|Migrate|Recover|Demote|Promote) +(\\S+) +\\( *(.*?) *\\)");

    /// @param places as crm_simulate prints them, such as `Promoted oak -> Unpromoted elm`
    record Action(String verb, String instance, String places) {

        /// Returns the node where the instance ran.
        String node() {
            for (String word : places.split(" +", -1)) {
                if (!word.equals("->") && !Character.isUpperCase(word.charAt(0))) {
                    return word;
                }
            }
            throw new IllegalStateException(places);
        }
    }

    /// @param actions of all transitions until the cluster is stable
    record Course(SimulatedCluster end, List<Action> actions) {
    }

    static SimulatedCluster start(String configuration, Path folder) throws IOException {
        return new SimulatedCluster(OnlineCib.of(configuration)).settle(folder).orElseThrow().end();
    }

    XmlElement configuration() {
        return XmlText.tryParse(cib.substring(cib.indexOf("<configuration"), cib.indexOf("<status"))).orElseThrow();
    }

    SimulatedCluster with(XmlElement configuration) {
        return new SimulatedCluster(
                cib.substring(0, cib.indexOf("<configuration")) + XmlText.of(configuration) + cib.substring(cib.indexOf("<status")));
    }

    /// Returns empty if Pacemaker rejects the configuration, or cannot carry out its own plan.
    Optional<Course> settle(Path folder) throws IOException {
        List<Action> actions = new ArrayList<>();
        SimulatedCluster now = this;
        for (int transition = 0; transition < MOST_TRANSITIONS; transition++) {
            Files.writeString(folder.resolve("input.xml"), now.cib);
            RealTool.Outcome outcome =
                    RealTool.require("crm_simulate").run(folder, "-S", "-x", "input.xml", "-O", "output.xml", "-G", "graph.xml");
            if (outcome.exit() != 0) {
                return Optional.empty();
            }
            List<Action> planned = ACTION.matcher(outcome.output()).results()
                    .map(found -> new Action(found.group(1), found.group(2), found.group(3))).toList();
            actions.addAll(planned);
            XmlElement graph = XmlText.tryParse(Files.readString(folder.resolve("graph.xml"))).orElseThrow();
            now = new SimulatedCluster(recorded(Files.readString(folder.resolve("output.xml")), graph));
            if (planned.stream().allMatch(action -> action.verb().equals("Reload"))) {
                break;
            }
        }
        return Optional.of(new Course(now, actions));
    }

    private static String recorded(String cib, XmlElement graph) {
        String recorded = cib;
        for (XmlElement action : graph.all().filter(each -> each.children().stream().anyMatch(SimulatedCluster::isAttributes)).toList()) {
            Map<String, String> values = action.children().getLast().attributes();
            String node = action.attribute("on_node").orElse("");
            if (action.name().equals("crm_event") && "on".equals(values.get("CRM_meta_stonith_action"))) {
                recorded = unfenced(recorded, node, values);
            } else if (action.name().equals("rsc_op") && List.of("start", "promote").contains(action.attributes().get("operation"))) {
                recorded = withRestartDigest(recorded, node, action.children().getFirst(), values);
            }
        }
        return recorded;
    }

    private static boolean isAttributes(XmlElement element) {
        return element.name().equals("attributes");
    }

    /// Source: daemons/controld/controld_fencing.c (`tengine_stonith_callback`)
    private static String unfenced(String cib, String node, Map<String, String> values) {
        Map<String, String> attributes = Map.of("node-unfenced", "1700000000", "digests-all", values.get("CRM_meta_digests_all"),
                "digests-secure", values.get("CRM_meta_digests_secure"));
        StringBuilder pairs = new StringBuilder();
        new TreeMap<>(attributes).forEach(
                (name, value) -> pairs.append("<nvpair id=\"%s-%s\" name=\"#%2$s\" value=\"%s\"/>".formatted(node, name, value)));
        String set = "<transient_attributes id=\"unfenced-%s\"><instance_attributes id=\"status-%1$s\">%s</instance_attributes>"
                .formatted(node, pairs) + "</transient_attributes>";
        return cib.replaceFirst("(?s)<transient_attributes id=\"unfenced-%s\">.*?</transient_attributes>".formatted(node), "")
                .replaceFirst("(<node_state [^>]*uname=\"%s\"[^>]*)/>".formatted(node), "$1></node_state>")
                .replaceFirst("<node_state [^>]*uname=\"%s\"[^>]*>".formatted(node), "$0" + Matcher.quoteReplacement(set));
    }

    /// Source: daemons/controld/controld_execd.c (`append_restart_list`)
    private static String withRestartDigest(String cib, String node, XmlElement primitive, Map<String, String> values) {
        List<Parameter> parameters = SingleValueChanges.parameters(primitive);
        if (parameters.stream().noneMatch(Parameter::reloadable)) {
            return cib;
        }
        List<String> names = parameters.stream().filter(each -> !each.reloadable()).map(Parameter::name).sorted().toList();
        String digest = PlannedActions.digest(names, name -> Optional.ofNullable(values.get(name)));
        String operation = "(?s)(<node_state [^>]*uname=\"%s\".*?<lrm_rsc_op id=\"%s_last_0\")( op-force-restart=\"[^\"]*\" \\S+)?"
                .formatted(node, primitive.attribute("id").orElseThrow());
        return cib.replaceFirst(operation,
                "$1 op-force-restart=\" %s \" op-restart-digest=\"%s\"".formatted(String.join(" ", names), digest));
    }
}
