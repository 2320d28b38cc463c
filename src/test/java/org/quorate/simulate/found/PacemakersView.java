package org.quorate.simulate.found;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.quorate.RealTool;
import org.quorate.simulate.schedule.Assignment;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// What crm_simulate reads from the status of a CIB.
///
/// @param fenced the nodes that its transition fences; unfencing does not count
/// @param active the active instances before that transition
record PacemakersView(List<String> fenced, List<Instance> active) {

    record Instance(String resource, String node, boolean isPromoted) {

        @Override
        public String toString() {
            return resource + (isPromoted ? " promoted" : "") + " on " + node;
        }
    }

    /// Empty if crm_simulate refuses the CIB.
    static Optional<PacemakersView> of(Path cib, Path folder) throws IOException {
        String output = RealTool.require("crm_simulate").run(folder, "-x", cib.toString(), "-R", "--output-as=xml").output();
        if (!output.contains("<cluster_status")) {
            return Optional.empty();
        }
        Element result = parse(output);
        List<String> fenced = within(result, "node_action").stream().filter(action -> action.getAttribute("task").matches(
                "Fence \\((?!on\\)).*"))
                .map(action -> action.getAttribute("node").replaceFirst(" .*", "")).toList();
        return Optional.of(new PacemakersView(fenced, active(result, "cluster_status")));
    }

    static List<Instance> active(Element result, String section) {
        List<Instance> active = new ArrayList<>();
        for (Element resource : within(within(result, section).getFirst(), "resource")) {
            boolean isPromoted = List.of("Promoted", "Master").contains(resource.getAttribute("role"));
            for (Element node : within(resource, "node")) {
                active.add(new Instance(Assignment.resource(resource.getAttribute("id")), node.getAttribute("name"), isPromoted));
            }
        }
        return active;
    }

    static Element parse(String output) throws IOException {
        String xml = output.substring(output.indexOf("<pacemaker-result"));
        try {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)))
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException unreadable) {
            throw new IOException(unreadable);
        }
    }

    static List<Element> within(Element parent, String name) {
        NodeList all = parent.getElementsByTagName(name);
        return IntStream.range(0, all.getLength()).mapToObj(index -> (Element) all.item(index)).toList();
    }
}
