package org.quorate.importing.draft;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;

/// A corosync.conf that is put together of options as pcs names them.
///
/// Source: pcs(8), `cluster setup` and `quorum device add`
public final class CorosyncDraft {

    private static final Set<String> PLAIN_OF_LINKS = Set.of("linknumber", "mcastport", "bindnetaddr", "broadcast", "mcastaddr", "ttl");

    private final Part totem = Part.named("totem").set("version", "2");
    private final Part nodes = Part.named("nodelist");
    private final Part quorum = Part.named("quorum").set("provider", "corosync_votequorum");

    public void totem(Map<String, String> options) {
        options.forEach(totem::set);
    }

    public void compression(Map<String, String> options) {
        options.forEach((name, value) -> totem.set("knet_compression_" + name, value));
    }

    public void crypto(Map<String, String> options) {
        options.forEach((name, value) -> totem.set("crypto_" + name, value));
    }

    /// `cluster setup` adds its defaults only if there is no crypto option at all.
    public static Map<String, String> cryptoOfSetup(String transport, Map<String, String> stated) {
        return transport.equals("knet") && stated.isEmpty() ? new TreeMap<>(Map.of("cipher", "aes256", "hash", "sha256")) : stated;
    }

    /// Adds a link; an option `linknumber` wins over its number.
    public void link(String number, Map<String, String> options) {
        Part link = totem.add("interface").set("linknumber", number);
        options.forEach((name, value) -> link.set(PLAIN_OF_LINKS.contains(name) ? name : "knet_" + name, value));
    }

    /// Adds a node with its addresses by the numbers of their links.
    public void node(String name, String id, Map<String, String> addresses) {
        Part node = nodes.add("node");
        addresses.forEach((link, address) -> node.set("ring%s_addr".formatted(link), address));
        node.set("name", name).set("nodeid", id);
    }

    public int nodeCount() {
        return nodes.children().size();
    }

    public void quorum(Map<String, String> options) {
        options.forEach(quorum::set);
    }

    public void device(String model, Map<String, String> options, Map<String, String> ofModel, Map<String, String> heuristics) {
        Part device = quorum.add("device").set("model", model);
        if ("ffsplit".equals(ofModel.get("algorithm"))) {
            device.set("votes", "1");
        }
        options.forEach(device::set);
        ofModel.forEach(device.add(model)::set);
        heuristics.forEach((name, value) -> device.the("heuristics").set(name, value));
    }

    /// As pcs does when sbd is enabled without disks: an even number of nodes without a quorum device gets a tie breaker.
    public void breakTies() {
        if (nodes.children().size() % 2 == 0 && quorum.children().isEmpty()) {
            quorum.set("auto_tie_breaker", "1");
        }
    }

    /// With `two_node` where pcs sets it: pcs neither takes nor prints that option.
    public String text() {
        if (nodes.children().size() == 2 && quorum.children().isEmpty() && !quorum.get("auto_tie_breaker").equals(Optional.of("1"))) {
            quorum.set("two_node", "1");
        }
        return Stream.of(totem, nodes, quorum).map(section -> text(section.element())).collect(Collectors.joining("\n"));
    }

    private static String text(XmlElement section) {
        Stream<String> options = section.attributes().entrySet().stream().filter(option -> !option.getValue().isEmpty())
                .map(option -> line(option.getKey() + ": " + option.getValue()));
        return line(section.name() + " {")
                + Stream.concat(options, section.children().stream().map(CorosyncDraft::text)).collect(Collectors.joining()).indent(4)
                + "}\n";
    }

    /// nothing in a value begins another line
    private static String line(String text) {
        return text.replaceAll("\\R", " ") + "\n";
    }
}
