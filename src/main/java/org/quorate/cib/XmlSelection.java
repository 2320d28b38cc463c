package org.quorate.cib;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/// Evaluates the XPaths of ACLs in a CIB that has only a configuration.
public final class XmlSelection {

    private final Document document;
    private final IdentityHashMap<Node, Integer> positions = new IdentityHashMap<>();

    public XmlSelection(XmlElement configuration) {
        try {
            document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException(impossible);
        }
        document.setStrictErrorChecking(false);
        add(new XmlElement("cib", Map.of(), List.of(configuration)), document);
    }

    /// Returns the positions of the selected elements in document order. Empty if the XPath cannot be evaluated.
    public Optional<List<Integer>> of(String xpath) {
        try {
            NodeList nodes = (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, document, XPathConstants.NODESET);
            List<Integer> selected = new ArrayList<>();
            for (int i = 0; i < nodes.getLength(); i++) {
                Node node = nodes.item(i);
                selected.add(positions.getOrDefault(node instanceof Attr attribute ? attribute.getOwnerElement() : node, -1));
            }
            return Optional.of(selected);
        } catch (XPathExpressionException invalid) {
            return Optional.empty();
        }
    }

    private void add(XmlElement source, Node parent) {
        Element element = document.createElement(source.name());
        source.attributes().forEach(element::setAttribute);
        positions.put(element, positions.size());
        parent.appendChild(element);
        source.children().forEach(child -> add(child, element));
    }
}
