package org.quorate.compose.law;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// The meaning of an exported CIB, according to Pacemaker's tools and the JDK's XML parser. It uses none of Quorate's analysis.
final class ExportedCib {

    private static final Set<String> OBJECTS = Set.of("primitive", "template", "group", "clone", "bundle", "alert", "node");
    /// The options that describe a group or clone itself.
    private static final Pattern OF_PARENTS =
            Pattern.compile("(clone|master|promoted)-.*|promotable|globally-unique|interleave|notify|ordered|collocated");

    private final Path folder;
    private final String text;
    private final Document document;
    private final Map<String, Element> byId = new HashMap<>();

    /// @param source an ACL role or a fencing level
    record Coverage(String object, String source, String kind) {
    }

    ExportedCib(Path folder, String text) {
        this.folder = folder;
        this.text = text;
        document = parsed(text);
        elements(document, "*").forEach(element -> byId.putIfAbsent(element.getTagName() + " " + element.getAttribute("id"), element));
    }

    static ExportedCib of(Path folder, Design design) {
        return new ExportedCib(folder, new CibExporter().export(design, ExportOptions.DEFAULT).text());
    }

    String text() {
        return text;
    }

    /// Returns crm_verify's objection, if it has one. Whether fencing is possible is not the subject here.
    Optional<String> objection() {
        String unfenced = "<cluster_property_set id=\"law\" score=\"INFINITY\">"
                + "<nvpair id=\"law-off\" name=\"stonith-enabled\" value=\"false\"/></cluster_property_set>";
        write(text.replaceAll("<nvpair [^>]*name=\"stonith-enabled\"[^>]*>", "")
                .replace("<crm_config/>", "<crm_config></crm_config>").replace("<crm_config>", "<crm_config>" + unfenced));
        RealTool.Outcome outcome = RealTool.require("crm_verify").run(folder, "-V", "-x", "cib.xml");
        return outcome.exit() == 0 ? Optional.empty() : Optional.of(outcome.said().lines().findFirst().orElse(""));
    }

    /// Returns the actions with which crm_simulate starts the cluster, each with its node and all that the agent receives.
    Set<String> actions() {
        write(OnlineCib.of(text));
        Set<String> actions = new TreeSet<>();
        if (RealTool.require("crm_simulate").run(folder, "-R", "-Q", "-x", "cib.xml", "-G", "graph.xml").exit() != 0) {
            return actions;
        }
        for (Element action : elements(parsed(read("graph.xml")), "rsc_op")) {
            NodeList given = action.getElementsByTagName("attributes");
            if (given.getLength() > 0) {
                actions.add(action.getAttribute("operation_key") + " " + attributes(given.item(0)));
            }
        }
        return actions;
    }

    /// Returns the settings of each resource and alert and the rules of each constraint, with templates and references written out.
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        for (Element owner : elements(document, "primitive")) {
            Element template = byId.get("template " + owner.getAttribute("template"));
            settings.put(owner.getAttribute("id"), content(owner) + (template == null ? "" : content(template)));
        }
        elements(document, "alert").forEach(alert -> settings.put(alert.getAttribute("id"), content(alert)));
        elements(document, "op_defaults").forEach(defaults -> settings.put("op_defaults", content(defaults)));
        elements(document, "rsc_location").stream().filter(location -> location.hasAttribute("rsc"))
                .forEach(location -> settings.put(location.getAttribute("id"), content(location)));
        return settings;
    }

    /// Returns the values of a primitive that no rule limits, with those of its template, group, clone or bundle.
    Map<String, String> inheritedValues(String id) {
        Element primitive = byId.get("primitive " + id);
        List<Element> owners = new ArrayList<>(List.of(primitive));
        Optional.ofNullable(byId.get("template " + primitive.getAttribute("template"))).ifPresent(owners::add);
        for (Node parent = primitive.getParentNode(); !parent.getNodeName().equals("resources"); parent = parent.getParentNode()) {
            owners.add((Element) parent);
        }
        Map<String, String> values = new TreeMap<>();
        for (Element owner : owners) {
            for (Element written : elements(owner.getChildNodes())) {
                Element set = meant(written);
                if (set.getTagName().endsWith("_attributes") && elements(set.getElementsByTagName("rule")).isEmpty()) {
                    elements(set.getChildNodes()).stream().map(this::meant).filter(pair -> !OF_PARENTS.matcher(name(pair)).matches())
                            .forEach(pair -> values.putIfAbsent(set.getTagName() + " " + name(pair), pair.getAttribute("value")));
                }
            }
        }
        values.entrySet().removeIf(value -> value.toString().matches("(?i).* target-role=(master|slave|(un)?promoted)"));
        return values;
    }

    private static String name(Element pair) {
        return pair.getAttribute("name");
    }

    private Element meant(Element written) {
        String target = written.getTagName() + " " + written.getAttribute("id-ref");
        return written.hasAttribute("id-ref") ? byId.getOrDefault(target, written) : written;
    }

    /// Returns the permissions on each object and constraint, and the fencing levels whose patterns select each node.
    List<Coverage> coverage() {
        List<Coverage> coverage = new ArrayList<>();
        for (Element permission : elements(document, "acl_permission")) {
            String role = ((Element) permission.getParentNode()).getAttribute("id");
            for (Element selected : selected(xpath(permission))) {
                if (OBJECTS.contains(selected.getTagName()) || selected.getTagName().startsWith("rsc_")) {
                    String name = selected.getAttribute(selected.hasAttribute("uname") ? "uname" : "id");
                    coverage.add(new Coverage(name, role, permission.getAttribute("kind")));
                }
            }
        }
        for (Element level : selected("//fencing-level[@target-pattern]")) {
            Pattern pattern = Pattern.compile(level.getAttribute("target-pattern"));
            elements(document, "node").stream().map(node -> node.getAttribute("uname")).filter(pattern.asPredicate())
                    .forEach(node -> coverage.add(new Coverage(node, level.getAttribute("id"), "fencing")));
        }
        return coverage;
    }

    private static String xpath(Element permission) {
        String reference = permission.getAttribute("reference");
        String selector = reference.isEmpty() ? permission.getAttribute("xpath")
                : "//*[@id='%s'][not(self::obj_ref or self::resource_ref)]".formatted(reference);
        return "(%s)/descendant-or-self::*".formatted(selector);
    }

    private String content(Element parent) {
        StringBuilder content = new StringBuilder();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element written) {
                Element meant = meant(written);
                Map<String, String> attributes = attributes(meant);
                attributes.remove("id");
                if (written.hasAttribute("name")) {
                    attributes.put("name", written.getAttribute("name"));
                }
                content.append(written.getTagName()).append(attributes).append('(').append(content(meant)).append(')');
            }
        }
        return content.toString();
    }

    private static Map<String, String> attributes(Node element) {
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            attributes.put(attribute.getNodeName(), attribute.getNodeValue());
        }
        return attributes;
    }

    private List<Element> selected(String xpath) {
        try {
            return elements((NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, document, XPathConstants.NODESET));
        } catch (XPathExpressionException invalid) {
            return List.of();
        }
    }

    private static List<Element> elements(Document document, String name) {
        return elements(document.getElementsByTagName(name));
    }

    private static List<Element> elements(NodeList nodes) {
        List<Element> elements = new ArrayList<>();
        for (int i = 0, count = nodes.getLength(); i < count; i++) {
            if (nodes.item(i) instanceof Element element) {
                elements.add(element);
            }
        }
        return elements;
    }

    private static Document parsed(String xml) {
        try {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        } catch (ParserConfigurationException | SAXException | IOException unreadable) {
            throw new IllegalArgumentException(unreadable);
        }
    }

    private void write(String cib) {
        try {
            Files.writeString(folder.resolve("cib.xml"), cib);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
