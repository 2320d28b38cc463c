package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Ordered;

/// An XML element without text content, as every element of a CIB is.
///
/// @param attributes in their order
public record XmlElement(String name, Map<String, String> attributes, List<XmlElement> children) {

    public XmlElement {
        attributes = Ordered.copyOf(attributes);
        children = List.copyOf(children);
    }

    public Optional<String> attribute(String attribute) {
        return Optional.ofNullable(attributes.get(attribute));
    }

    /// It and all below it, in document order.
    public Stream<XmlElement> all() {
        List<XmlElement> all = new ArrayList<>();
        addTo(all);
        return all.stream();
    }

    private void addTo(List<XmlElement> all) {
        all.add(this);
        for (int i = 0; i < children.size(); i++) {
            children.get(i).addTo(all);
        }
    }
}
