package org.quorate.importing.survey;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;

/// The addresses of one machine and what carries them, from `ip address` and `ip link` in their long and one-line forms, and `/etc/hosts`.
///
/// Sources: ip-address(8), ip-link(8), hosts(5)
final class Interfaces {

    private static final Pattern LINK = Pattern.compile("\\d+: ([^\\s:@]+)(?:@([^\\s:]+))?: <([^>]*)>(?:.*? master (\\S+))?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\d+: (\\S+))? +inet(6?) ([\\da-f.:]+)/(\\d{1,3}) .*?scope global([^\\\\]*)");
    private static final Pattern HOST =
            Pattern.compile("((?:\\d{1,3}\\.){3}\\d{1,3}|[\\da-f]{4}:[\\da-f:]+|::1)[ \\t]++(?!dev |via )([A-Za-z][\\w. \\t-]*+)(?:#.*)?$");
    private static final Pattern OTHER_NAME = Pattern.compile(" +altname (\\S+)");
    static final List<Pattern> READ = List.of(LINK, ADDRESS, HOST, OTHER_NAME);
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
    private final Set<String> otherNames = new HashSet<>();

    /// @param parent of a VLAN
    /// @param master the bond or bridge that it is part of
    private record Link(String name, Optional<String> parent, boolean isBond, Optional<String> master) {}

    /// @param subnet `192.0.2.0/24`
    record Address(String device, String address, String subnet, boolean isDynamic) {}

    Interfaces(String text) {
        String device = "";
        for (String line : text.lines().toList()) {
            Matcher link = LINK.matcher(line);
            Matcher address = ADDRESS.matcher(line);
            Matcher host = HOST.matcher(line);
            OTHER_NAME.matcher(line).results().forEach(name -> otherNames.add(name.group(1)));
            if (link.lookingAt()) {
                device = link.group(1);
                links.put(device, new Link(device, Optional.ofNullable(link.group(2)), link.group(3).contains("MASTER"),
                        Optional.ofNullable(link.group(4))));
            } else if (address.lookingAt()) {
                add(Objects.requireNonNullElse(address.group(1), device), address);
            } else if (host.lookingAt()) {
                Map<String, String> names = IpAddress.parse(host.group(1)).filter(IpAddress::isLoopback).isPresent() ? loopbacks : hosts;
                Stream.of(host.group(2).split("\\s+")).forEach(name -> names.putIfAbsent(name, host.group(1)));
            }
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
        return Optional.ofNullable(hosts.get(name));
    }

    Optional<String> loopback(String name) {
        return Optional.ofNullable(loopbacks.get(name));
    }

    /// Only a list that has `lo` is taken for whole.
    boolean lacks(String device) {
        return links.containsKey("lo") && links.size() > 1 && !links.containsKey(device) && !otherNames.contains(device);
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
