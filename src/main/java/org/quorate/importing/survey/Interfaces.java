package org.quorate.importing.survey;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.address.InterfaceTable;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;

/// The addresses of one machine and what carries them, from `ip address` and `ip link` in their long and one-line forms, and `/etc/hosts`.
///
/// Sources: ip-address(8), ip-link(8), hosts(5)
final class Interfaces {

    private static final Pattern LINK = Pattern.compile("\\d+: ([^\\s:@]+)(?:@([^\\s:]+))?: <([^>]*)>(?:.*? master (\\S+))?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\d+: (\\S+))? +inet(6?) ([\\da-f.:]+)/(\\d{1,3}) .*?scope global([^\\\\]*)");
    static final Pattern HOST =
            Pattern.compile("((?:\\d{1,3}\\.){3}\\d{1,3}|[\\da-f]{4}:[\\da-f:]+|::1)[ \\t]++(?!dev |via )([A-Za-z][\\w. \\t-]*+)(?:#.*)?$");
    private static final Pattern OTHER_NAME = Pattern.compile(" +altname (\\S+)");
    private static final Pattern LOCAL_ADDRESS =
            Pattern.compile("(?:\\d+: (\\S+))? +inet(6?) ([\\da-f.:]+)/(\\d{1,3}) .*?scope (?:host|link|site)([^\\\\]*)");
    private static final Pattern LINK_TYPE = Pattern.compile(" +link/loopback ");
    static final List<Pattern> READ = List.of(LINK, ADDRESS, HOST, OTHER_NAME, LOCAL_ADDRESS, LINK_TYPE);
    /// bridges that end within the machine
    private static final Pattern INNER = Pattern.compile("lo|(?:virbr|docker|podman|cni|lxcbr|lxdbr).*|br-\\p{XDigit}{12}");
    private static final Pattern CARD = Pattern.compile("(?:eth|en[opsxP]|em|ib|p\\d+p).*");
    private static final Pattern BOND = Pattern.compile("(?:nm-)?(?:bond|team).*");
    /// a bridge on a VLAN on a bond of cards
    private static final int MOST_LAYERS = 4;

    private final Map<String, Link> links = new LinkedHashMap<>();
    private final Set<Address> addresses = new LinkedHashSet<>();
    private final Map<String, String> hosts = new HashMap<>();
    private final Map<String, String> loopbacks = new HashMap<>();
    /// by alternative name, the interface
    private final Map<String, String> otherNames = new LinkedHashMap<>();
    /// by interface, all addresses with their prefix lengths
    private final Map<String, Set<String>> listed = new LinkedHashMap<>();
    private final boolean showsLinkTypes;

    /// @param parent of a VLAN
    /// @param master the bond or bridge that it is part of
    private record Link(String name, Optional<String> parent, boolean isBond, Optional<String> master) {}

    /// @param subnet `192.0.2.0/24`
    record Address(String device, String address, String subnet, boolean isDynamic) {}

    Interfaces(String text) {
        showsLinkTypes = LINK_TYPE.matcher(text).find();
        String device = "";
        for (String line : text.lines().toList()) {
            Matcher link = LINK.matcher(line);
            Matcher address = ADDRESS.matcher(line);
            Matcher host = HOST.matcher(line);
            Matcher local = LOCAL_ADDRESS.matcher(line);
            if (link.lookingAt()) {
                device = link.group(1);
                links.put(device, new Link(device, Optional.ofNullable(link.group(2)), link.group(3).contains("MASTER"),
                        Optional.ofNullable(link.group(4))));
                listed.putIfAbsent(device, new LinkedHashSet<>());
            } else if (address.lookingAt()) {
                add(Objects.requireNonNullElse(address.group(1), device), address);
                list(Objects.requireNonNullElse(address.group(1), device), address);
            } else if (local.lookingAt()) {
                list(Objects.requireNonNullElse(local.group(1), device), local);
            } else if (host.lookingAt()) {
                Map<String, String> names = IpAddress.parse(host.group(1)).filter(IpAddress::isLoopback).isPresent() ? loopbacks : hosts;
                Stream.of(host.group(2).split("\\s+")).forEach(name -> names.putIfAbsent(name.toLowerCase(Locale.ROOT), host.group(1)));
            }
            for (MatchResult name : OTHER_NAME.matcher(line).results().toList()) {
                otherNames.put(name.group(1), device);
            }
        }
    }

    /// Of a dynamic address, only the subnet lasts. Every interface has a link-local address, so that says nothing.
    private void list(String device, Matcher line) {
        Set<String> own = listed.computeIfAbsent(device, _ -> new LinkedHashSet<>());
        String address = line.group(3) + "/" + line.group(4);
        if (!address.startsWith("fe80:")) {
            Subnet.parse(address).ifPresent(subnet -> own.add(line.group(5).contains("dynamic") ? subnet.toString() : address));
        }
    }

    private void add(String device, Matcher line) {
        boolean isDynamic = line.group(5).contains("dynamic");
        boolean isSelfMade = isDynamic && !line.group(2).isEmpty();
        if (!INNER.matcher(device).matches() && !isSelfMade) {
            subnet(line.group(3), Integer.parseInt(line.group(4)))
                    .ifPresent(subnet -> addresses.add(new Address(device, line.group(3), subnet, isDynamic)));
        }
    }

    /// @return empty for a name, and for an address that is a network by itself
    static Optional<String> subnet(String address, int prefix) {
        return IpAddress.parse(address).filter(parsed -> prefix < parsed.bits()).map(parsed -> parsed.subnet(prefix).toString());
    }

    List<Address> addresses() {
        return List.copyOf(addresses);
    }

    Optional<String> resolved(String name) {
        return Optional.ofNullable(hosts.get(name.toLowerCase(Locale.ROOT)));
    }

    /// Returns the address of each name in `/etc/hosts`. A loopback address wins, because the resolver sorts it first (RFC 6724, rule 8).
    Map<String, String> names() {
        Map<String, String> names = new TreeMap<>(hosts);
        names.putAll(loopbacks);
        return names;
    }

    /// Returns the addresses of each interface, with their prefix lengths.
    Map<String, Set<String>> byName() {
        Map<String, Set<String>> all = new LinkedHashMap<>(listed);
        all.remove("");
        if (all.size() == 1) {
            // the output of `ip address show lo`
            all.remove(InterfaceTable.LOOPBACK);
        }
        if (all.containsKey(InterfaceTable.LOOPBACK) && !showsLinkTypes && all.values().stream().noneMatch(Set::isEmpty)) {
            // `ip -4 address` and `ip -o address` omit the interfaces without an address
            all.put(InterfaceTable.OTHERS, Set.of());
        }
        return all;
    }

    /// Returns the interface of each alternative name.
    Map<String, String> otherNames() {
        return otherNames;
    }

    /// Whether two cards or more carry a device; empty: not known.
    Optional<Boolean> isBonded(String device) {
        return isBonded(device, MOST_LAYERS);
    }

    private Optional<Boolean> isBonded(String device, int layers) {
        Link link = links.get(device);
        if (link == null || layers == 0) {
            return CARD.matcher(device).matches() ? Optional.of(false) : Optional.empty();
        }
        if (link.parent().isPresent()) {
            return isBonded(link.parent().get(), layers - 1);
        }
        List<Link> members = links.values().stream().filter(other -> other.master().equals(Optional.of(device))).toList();
        if (link.isBond() || BOND.matcher(device).matches()) {
            return Optional.of(members.size() > 1);
        }
        return members.isEmpty() ? isBonded(device, 0)
                : members.stream().flatMap(member -> isBonded(member.name(), layers - 1).stream()).reduce(Boolean::logicalOr);
    }
}
