package org.quorate.analysis.corosync;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.votes.Totem;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Numbers;

/// Options that corosync can read each by itself, and with which it does not start all the same.
///
/// Source: corosync 3.1 exec/totemconfig.c (`totem_config_validate`, `totem_volatile_config_validate`), exec/logconfig.c
public final class CorosyncRefusals {

    /// the shortest time that corosync takes, in ms
    private static final int SHORTEST = 30;
    private static final Pattern OTHER_VERSION = Pattern.compile("(?m)^\\s*version\\s*:\\s*([013-9]\\d*)\\s*$");
    private static final List<String> SWITCH = List.of("yes", "no", "on", "off");
    private static final Map<String, List<String>> LOGGING = Map.of("to_logfile", SWITCH, "to_syslog", SWITCH, "to_stderr", SWITCH,
            "debug", List.of("on", "off", "trace"), "timestamp", List.of("on", "off", "hires"), "fileline", List.of("on", "off"));

    private final Facts facts;
    private final Corosync corosync;

    private CorosyncRefusals(Facts facts) {
        this.facts = facts;
        corosync = facts.topology().cluster().corosync();
    }

    /// Describes an option with which corosync does not start.
    ///
    /// @param text a clause
    public record Refusal(String option, String text) {
    }

    public static Stream<Refusal> of(Facts facts) {
        CorosyncRefusals all = new CorosyncRefusals(facts);
        return Stream.of(all.version(), all.names(), all.times(), all.family(), all.multicast(),
                all.corosync.links().stream().flatMap(all::link),
                all.logging()).flatMap(each -> each);
    }

    private Stream<Refusal> version() {
        return when(corosync.leavesOut("totem.version", "2") || OTHER_VERSION.matcher(corosync.layout()).find(),
                "version", "the totem section must contain version: 2");
    }

    private Stream<Refusal> names() {
        return facts.topology().all(ClusterNode.class).filter(_ -> Links.of(facts).isKnet() && Links.of(facts).count() > 1)
                .filter(node -> Links.countOf(node) > 1 && corosync.leavesOut("name", node.name()))
                .limit(1).map(node -> new Refusal("name",
                        "%s has no name, which every node needs when there are several links".formatted(node.name())));
    }

    private Stream<Refusal> times() {
        Totem totem = facts.totem();
        int tries = number("token_retransmits_before_loss_const").orElse(4);
        return Stream.concat(
                when(!corosync.totem().containsKey("token_retransmit") && totem.effective() / (tries + 0.2) < SHORTEST,
                        "token",
                        "a token timeout of %d ms leaves less than %d ms for each of %d retransmits".formatted(totem.effective(), SHORTEST,
                                tries)),
                number("join").filter(join -> join > totem.consensus()).stream()
                        .map(join -> new Refusal("join",
                                "join (%d ms) is longer than consensus (%d ms)".formatted(join, totem.consensus()))));
    }

    private Stream<Refusal> family() {
        String version = corosync.totem().getOrDefault("ip_version", "");
        return facts.topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream()).filter(Addresses::isNumeric)
                .filter(address -> version.equals(IpAddress.isV6(address) ? "ipv4" : "ipv6")).limit(1)
                .map(address -> new Refusal("ip_version",
                        "ip_version is %s, but a node has the address %s".formatted(version, address)));
    }

    /// Where no address is written, corosync makes one of the cluster's name.
    private Stream<Refusal> multicast() {
        String name = facts.topology().cluster().name();
        return when(facts.origins().corosync() && Links.of(facts).transport().equals("udp")
                && (name.isBlank() || corosync.leavesOut("totem.cluster_name", name))
                && corosync.links().stream().map(Corosync.Link::options)
                        .noneMatch(options -> options.containsKey("mcastaddr") || "yes".equals(options.get("broadcast"))),
                "mcastaddr",
                "the udp transport needs mcastaddr or cluster_name for its multicast address, but neither is set");
    }

    private Stream<Refusal> link(Corosync.Link link) {
        boolean isMulticast = Links.of(facts).transport().equals("udp");
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        int place = corosync.links().indexOf(link);
        return Stream.of(
                when(!isMulticast && Numbers.integer(link.options().get("ttl")).filter(ttl -> ttl != 1).isPresent(),
                        "ttl", "link %d sets ttl, which only the udp transport supports".formatted(link.number())),
                Stream.ofNullable(link.options().get("mcastaddr"))
                        .filter(address -> isMulticast && !"yes".equals(link.options().get("broadcast"))
                                && Addresses.isIn(address, IpAddress.isV6(address) ? "ff00::/8" : "224.0.0.0/4").equals(Optional.of(false)))
                        .map(address -> new Refusal("mcastaddr", "mcastaddr %s is not a multicast address".formatted(address))),
                when(Links.of(facts).isKnet() && corosync.imported() && place > 0 && !nodes.isEmpty()
                        && nodes.stream().allMatch(node -> node.addresses().size() > place && node.addresses().get(place).isEmpty()),
                        "linknumber", "link %d has an interface section, but no node has an address on that link".formatted(link.number())))
                .flatMap(each -> each);
    }

    private Stream<Refusal> logging() {
        return corosync.logging().entrySet().stream().flatMap(option -> Stream.ofNullable(LOGGING.get(option.getKey()))
                .filter(words -> !words.contains(option.getValue()))
                .map(words -> new Refusal(option.getKey(), "%s in the logging section is \"%s\"; expected one of %s"
                        .formatted(option.getKey(),
                                option.getValue(), String.join(", ", words)))));
    }

    private Optional<Integer> number(String option) {
        return Numbers.integer(corosync.totem().get(option));
    }

    private static Stream<Refusal> when(boolean isSo, String option, String text) {
        return isSo ? Stream.of(new Refusal(option, text)) : Stream.empty();
    }
}
