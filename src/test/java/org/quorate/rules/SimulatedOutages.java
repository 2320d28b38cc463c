package org.quorate.rules;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// Asks crm_simulate where the resources of a CIB run after a fresh start, and after the loss or standby of each node.
///
/// It reads only the XML and the tool's answers. The cluster keeps its quorum, and fencing works.
final class SimulatedOutages {

    static final Outage NONE = new Outage("", false);

    /// Limits the time for a CIB with many nodes of one kind.
    private static final int MOST_NODES = 6;
    private static final int MOST_PLANS = 6;
    private static final String SECONDS = "60";

    /// The standby or the lasting loss of a node.
    record Outage(String node, boolean isStandby) {
        @Override
        public String toString() {
            return node.isEmpty() ? "with all nodes" : node + (isStandby ? " in standby" : " lost");
        }
    }

    /// A state in which nothing moves.
    ///
    /// @param places the nodes of each primitive and bundle that runs
    record Result(String cib, Map<String, Set<String>> places, Set<String> promoted) {

        boolean runs(String resource, String node) {
            return places.getOrDefault(resource, Set.of()).contains(node);
        }
    }

    private final Path folder;
    private final Document configuration;
    private final Map<Outage, Optional<Result>> results = new HashMap<>();
    /// The nodes of each resource after any transition so far, including those that a later transition has changed.
    private final Map<String, Set<String>> visited = new HashMap<>();

    SimulatedOutages(Path folder, String cib) {
        this.folder = folder;
        configuration = parse(OnlineCib.of(cib));
        addWatchdog();
        addPromotionScores();
    }

    /// Without a fence device, Pacemaker would start nothing.
    private void addWatchdog() {
        for (Element pair : elements(configuration, "nvpair")) {
            if (pair.getAttribute("name").equals("have-watchdog")) {
                pair.getParentNode().removeChild(pair);
            }
        }
        Element properties = add(elements(configuration, "crm_config").getFirst(), "cluster_property_set", "id", "law-properties");
        add(properties, "nvpair", "id", "law-watchdog", "name", "have-watchdog", "value", "true");
    }

    /// crm_simulate runs no agent, which would set them.
    private void addPromotionScores() {
        for (Element state : elements(configuration, "node_state")) {
            for (Element primitive : elements(configuration, "primitive")) {
                if (!Set.of("primitive", "group").contains(outermost(primitive).getTagName())) {
                    setAttribute(state, "master-" + primitive.getAttribute("id"), "1");
                }
            }
        }
    }

    /// Returns the bundles, and the primitives that are no fence devices.
    Set<String> resources() {
        Set<String> templatesOfDevices = elements(configuration, "template").stream()
                .filter(template -> template.getAttribute("class").equals("stonith")).map(template -> template.getAttribute("id"))
                .collect(Collectors.toSet());
        return resourceElements(configuration).filter(each -> !each.getAttribute("class").equals("stonith"))
                .filter(each -> !templatesOfDevices.contains(each.getAttribute("template"))).map(each -> each.getAttribute("id"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the cluster nodes, remote nodes and guest nodes.
    List<String> nodes() {
        return Stream.of(clusterNodes(), remoteNodes(), List.copyOf(guestVms().keySet())).flatMap(List::stream).toList();
    }

    List<Outage> outages() {
        return Stream.of(clusterNodes(), remoteNodes(), List.copyOf(guestVms().keySet())).flatMap(kind -> kind.stream().limit(MOST_NODES))
                .flatMap(node -> Stream.of(new Outage(node, false), new Outage(node, true))).toList();
    }

    private List<String> clusterNodes() {
        return elements(configuration, "node_state").stream().map(state -> state.getAttribute("uname")).toList();
    }

    private List<String> remoteNodes() {
        return elements(configuration, "primitive").stream().filter(primitive -> primitive.getAttribute("type").equals("remote"))
                .map(primitive -> primitive.getAttribute("id")).toList();
    }

    private Map<String, String> guestVms() {
        Map<String, String> vms = new TreeMap<>();
        for (Element pair : elements(configuration, "nvpair")) {
            if (pair.getAttribute("name").equals("remote-node") && pair.getParentNode().getParentNode() instanceof Element vm) {
                vms.put(pair.getAttribute("value"), vm.getAttribute("id"));
            }
        }
        return vms;
    }

    /// Returns empty if crm_simulate refuses the CIB or a transition.
    Optional<Result> after(Outage outage) {
        if (!results.containsKey(outage)) {
            Optional<Result> result = outage.equals(NONE) ? settle(configuration)
                    : after(NONE).flatMap(started -> settle(with(outage, parse(started.cib()))));
            results.put(outage, result);
        }
        return results.get(outage);
    }

    private Document with(Outage outage, Document cib) {
        List<Element> states = elements(cib, "node_state").stream().filter(each -> each.getAttribute("uname").equals(outage.node()))
                .toList();
        if (outage.isStandby()) {
            states.forEach(state -> setAttribute(state, "standby", "on"));
        } else if (clusterNodes().contains(outage.node())) {
            states.forEach(state -> set(state, "in_ccm", "false", "crmd", "offline", "join", "down"));
        } else {
            ban(cib, guestVms().getOrDefault(outage.node(), outage.node()), "operation", "defined");
        }
        return cib;
    }

    /// Whether a resource has settled on a node after any outage so far, or settles there when it is banned from all others.
    /// If a transition has placed it there on the way, other resources may have filled the node since. It is then placed before them.
    boolean canRun(Result state, String resource, String node) {
        if (results.values().stream().flatMap(Optional::stream).anyMatch(result -> result.runs(resource, node))) {
            return true;
        }
        Document cib = parse(state.cib());
        ban(cib, resource, "operation", "ne", "value", node);
        if (visited.getOrDefault(resource, Set.of()).contains(node)) {
            Element values = add(topLevel(cib, resource), "meta_attributes", "id", "law-first", "score", "INFINITY");
            add(values, "nvpair", "id", "law-first-priority", "name", "priority", "value", "INFINITY");
        }
        return settle(cib).filter(moved -> moved.runs(resource, node)).isPresent();
    }

    private static Element topLevel(Document cib, String resource) {
        return outermost(resourceElements(cib).filter(each -> each.getAttribute("id").equals(resource)).findFirst().orElseThrow());
    }

    private static void ban(Document cib, String resource, String... condition) {
        String banned = topLevel(cib, resource).getAttribute("id");
        String id = "law-ban-" + elements(cib, "rsc_location").size();
        Element location = add(elements(cib, "constraints").getFirst(), "rsc_location", "id", id, "rsc", banned);
        Element rule = add(location, "rule", "id", id + "-rule", "score", "-INFINITY");
        set(add(rule, "expression", "id", id + "-expression", "attribute", "#uname"), condition);
    }

    private Optional<Result> settle(Document cib) {
        Path file = folder.resolve("outage.xml");
        String program = RealTool.require("crm_simulate").program().toString();
        try {
            TransformerFactory.newInstance().newTransformer().transform(new DOMSource(cib), new StreamResult(file.toFile()));
            for (int plans = 1;; plans++) {
                RealTool.Outcome plan = RealTool.require("timeout").run(folder, SECONDS, program, "-S", "-x", file.toString(), "-O",
                        file.toString(), "--output-as=xml");
                if (plan.exit() != 0) {
                    return Optional.empty();
                }
                // The tool has validated and upgraded the CIB, which takes half of its time.
                String reached = Files.readString(file).replaceFirst("validate-with=\"[^\"]*\"", "validate-with=\"none\"");
                Result result = result(reached, parse(plan.output()));
                result.places().forEach((resource, nodes) -> visited.computeIfAbsent(resource, _ -> new TreeSet<>()).addAll(nodes));
                if (plans == MOST_PLANS || !plan.output().contains("<rsc_action")) {
                    return Optional.of(result);
                }
                Files.writeString(file, reached);
            }
        } catch (IOException | TransformerException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static Result result(String cib, Document answer) {
        Result result = new Result(cib, new TreeMap<>(), new TreeSet<>());
        Element status = elements(answer, "revised_cluster_status").getFirst();
        for (Element instance : elements(status.getElementsByTagName("resource"))) {
            String resource = instance.getAttribute("id").replaceFirst("(:|-(docker|podman|rkt)-)\\d+$", "");
            for (Element node : elements(instance.getElementsByTagName("node"))) {
                result.places().computeIfAbsent(resource, _ -> new TreeSet<>()).add(node.getAttribute("name"));
            }
            if (Set.of("Promoted", "Master").contains(instance.getAttribute("role"))) {
                result.promoted().add(resource);
            }
        }
        return result;
    }

    private static void setAttribute(Element state, String name, String value) {
        String id = "law-" + state.getAttribute("id");
        if (state.getElementsByTagName("transient_attributes").getLength() == 0) {
            add(state, "transient_attributes", "id", state.getAttribute("id"));
        }
        Element attributes = elements(state.getElementsByTagName("transient_attributes")).getFirst();
        Element values = add(attributes, "instance_attributes", "id", id + "-" + name);
        add(values, "nvpair", "id", id + "-" + name + "-value", "name", name, "value", value);
    }

    private static Stream<Element> resourceElements(Document cib) {
        return Stream.concat(elements(cib, "primitive").stream(), elements(cib, "bundle").stream());
    }

    private static Element outermost(Element resource) {
        return resource.getParentNode() instanceof Element parent && !parent.getTagName().equals("resources") ? outermost(parent)
                : resource;
    }

    private static Element add(Element parent, String tag, String... namesAndValues) {
        Element child = parent.getOwnerDocument().createElement(tag);
        set(child, namesAndValues);
        parent.appendChild(child);
        return child;
    }

    private static void set(Element element, String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            element.setAttribute(namesAndValues[i], namesAndValues[i + 1]);
        }
    }

    private static List<Element> elements(Document document, String tag) {
        return elements(document.getElementsByTagName(tag));
    }

    private static List<Element> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
    }

    private static Document parse(String xml) {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        } catch (IOException | ParserConfigurationException | SAXException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
