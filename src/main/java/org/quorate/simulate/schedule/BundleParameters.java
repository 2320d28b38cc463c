package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibBoolean;

/// Selects the settings of a bundle that Pacemaker turns into parameters of its addresses and containers. They are only compared, so
/// they keep their names in the bundle.
///
/// Source: lib/pengine/bundle.c (`create_ip_resource`, `create_container_resource`, `allocate_ip`)
final class BundleParameters {

    private static final XmlElement NO_NETWORK = new XmlElement("network", Map.of(), List.of());

    private BundleParameters() {
    }

    /// A connection changes only together with its container, so it gets no values.
    static Map<String, String> of(Item bundle, Item part) {
        XmlElement network = CibTree.children(bundle.xml, "network").findFirst().orElse(NO_NETWORK);
        Map<String, String> values = new HashMap<>();
        boolean hasAddresses = network.attribute("ip-range-start").isPresent();
        // A container also restarts with its address.
        if (hasAddresses && !part.connection) {
            copy(network, values, "ip-range-start", "host-interface");
            values.put("host-netmask", network.attribute("host-netmask").orElse("32"));
        }
        if (bundle.replicas.stream().noneMatch(replica -> replica.container() == part)) {
            return values;
        }
        XmlElement engine = BundleReading.engine(bundle.xml).orElseThrow();
        copy(engine, values, "image", "run-command", "options", "network");
        values.put("control-port", network.attribute("control-port").orElse("3121"));
        values.put("has-primitive", String.valueOf(bundle.inner != null));
        if (hasAddresses) {
            // Each container gets the addresses of all replicas.
            values.put("replicas", String.valueOf(bundle.replicas.size()));
            values.put("add-host", String.valueOf(network.attribute("add-host").filter(CibBoolean::isFalse).isEmpty()));
        }
        if (hasAddresses || !engine.attribute("network").equals(Optional.of("host"))) {
            values.put("ports", mappings(network, "port", "internal-port", "range"));
        }
        String storage = CibTree.children(bundle.xml, "storage").findFirst()
                .map(element -> mappings(element, "source-dir", "source-dir-root", "target-dir", "options")).orElse("");
        values.put("storage", storage);
        return values;
    }

    private static void copy(XmlElement element, Map<String, String> values, String... names) {
        for (String name : names) {
            element.attribute(name).ifPresent(value -> values.put(name, value));
        }
    }

    /// Their order counts, because it is that of the container's command line.
    private static String mappings(XmlElement parent, String... names) {
        List<String> words = new ArrayList<>();
        for (XmlElement mapping : parent.children()) {
            for (String name : names) {
                mapping.attribute(name).ifPresent(value -> words.add(name + "=" + value));
            }
        }
        return String.join(" ", words);
    }
}
