package org.quorate.diff;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.quorate.cib.XmlElement;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/// The attributes that the installed Pacemaker schema allows for each element, with the values that it lists.
final class SchemaAttributes {

    private static final Path FOLDER = Path.of("/usr/share/pacemaker");

    private final Map<String, Map<String, List<String>>> byElement = new HashMap<>();

    SchemaAttributes() throws IOException {
        for (String part : List.of("resources", "constraints", "rule", "nvset")) {
            XmlElement grammar = read(FOLDER.resolve(part + "-3.9.rng"));
            Map<String, XmlElement> definitions = new HashMap<>();
            grammar.children().forEach(each -> each.attribute("name").ifPresent(name -> definitions.put(name, each)));
            for (XmlElement element : grammar.all().filter(each -> each.name().equals("element")).toList()) {
                collect(element, definitions, byElement.computeIfAbsent(element.attribute("name").orElse(""), _ -> new TreeMap<>()));
            }
        }
    }

    /// An attribute without listed values has an empty list.
    Map<String, List<String>> of(String element) {
        return byElement.getOrDefault(element, Map.of());
    }

    private static XmlElement read(Path file) throws IOException {
        try {
            return converted(DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement());
        } catch (ParserConfigurationException | SAXException malformed) {
            throw new IOException(malformed);
        }
    }

    /// The text of an element becomes its attribute `text`.
    private static XmlElement converted(Node element) {
        Map<String, String> attributes = new HashMap<>(Map.of("text", element.getTextContent()));
        for (int index = 0; index < element.getAttributes().getLength(); index++) {
            Node attribute = element.getAttributes().item(index);
            attributes.put(attribute.getNodeName(), attribute.getNodeValue());
        }
        List<XmlElement> children = new ArrayList<>();
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.ELEMENT_NODE) {
                children.add(converted(child));
            }
        }
        return new XmlElement(element.getNodeName(), attributes, children);
    }

    private static void collect(XmlElement pattern, Map<String, XmlElement> definitions, Map<String, List<String>> attributes) {
        for (XmlElement child : pattern.children()) {
            String name = child.attribute("name").orElse("");
            switch (child.name()) {
                case "element" -> {
                }
                case "attribute" -> attributes.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(values(child, definitions));
                case "externalRef" -> child.attribute("href").filter("score.rng"::equals)
                        .ifPresent(_ -> attributes.put("score", List.of("-INFINITY", "0", "INFINITY")));
                case "ref" -> collect(definitions.getOrDefault(name, child), definitions, attributes);
                default -> collect(child, definitions, attributes);
            }
        }
    }

    private static List<String> values(XmlElement attribute, Map<String, XmlElement> definitions) {
        List<String> values = new ArrayList<>();
        for (XmlElement part : attribute.all().toList()) {
            XmlElement definition = part.name().equals("ref") ? definitions.get(part.attribute("name").orElse("")) : null;
            if (definition != null) {
                values.addAll(values(definition, definitions));
            } else if (part.name().equals("value")) {
                values.add(part.attribute("text").orElseThrow());
            } else if (part.attribute("type").filter("boolean"::equals).isPresent()) {
                values.addAll(List.of("true", "false"));
            }
        }
        return values;
    }
}
