package org.quorate.cib;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final IdentityHashMap<Node, XmlElement> sources = new IdentityHashMap<>();

    public XmlSelection(XmlElement configuration) {
        try {
            document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException(impossible);
        }
        document.setStrictErrorChecking(false);
        XmlElement cib = new XmlElement("cib", Map.of(), List.of(configuration));
        sources.put(document, cib);
        add(cib, document);
    }

    /// Returns the selected elements and all inside them, by identity. Empty if the XPath cannot be evaluated.
    public Optional<Set<XmlElement>> coveredBy(String xpath) {
        try {
            NodeList nodes = (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, document, XPathConstants.NODESET);
            Set<XmlElement> covered = Collections.newSetFromMap(new IdentityHashMap<>());
            for (int i = 0; i < nodes.getLength(); i++) {
                Node node = nodes.item(i);
                XmlElement selected = sources.get(node instanceof Attr attribute ? attribute.getOwnerElement() : node);
                if (selected != null) {
                    selected.all().forEach(covered::add);
                }
            }
            return Optional.of(covered);
        } catch (XPathExpressionException invalid) {
            return Optional.empty();
        }
    }

    private void add(XmlElement source, Node parent) {
        Element element = document.createElement(source.name());
        source.attributes().forEach(element::setAttribute);
        sources.put(element, source);
        parent.appendChild(element);
        source.children().forEach(child -> add(child, element));
    }
}
