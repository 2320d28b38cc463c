package org.quorate.address;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the network interfaces of one machine from the form in which a design keeps them.
public final class InterfaceTable {

    /// Only a table that has this interface is complete, and only for the address families that occur in it.
    public static final String LOOPBACK = "lo";
    /// The name that represents further interfaces, which have no address.
    public static final String OTHERS = "*";

    private static final Pattern TEMPORARY = Pattern.compile("(?:tun|tap|wg|ppp|vti|ipsec|vnet|veth|macvtap|virbr|docker|podman|cni).*");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

    /// An address of an interface. For a dynamic one, `address` is the first of its subnet.
    public record Entry(String name, IpAddress address, Subnet subnet) {

        boolean isDynamic() {
            return address.equals(subnet.first());
        }
    }

    private final Map<String, List<Entry>> entries = new LinkedHashMap<>();
    private final List<Entry> all = new ArrayList<>();
    private boolean isReadable = true;

    /// @param interfaces by name, the addresses with their prefix lengths
    public InterfaceTable(Map<String, String> interfaces) {
        interfaces.forEach(this::add);
    }

    private void add(String name, String addresses) {
        List<Entry> own = new ArrayList<>();
        for (String word : SEPARATOR.split(addresses)) {
            Optional<Subnet> subnet = Subnet.parse(word);
            if (subnet.isPresent()) {
                own.add(new Entry(name, IpAddress.parse(word.substring(0, word.indexOf('/'))).orElseThrow(), subnet.get()));
            } else if (!word.isEmpty()) {
                isReadable = false;
            }
        }
        entries.put(name, own);
        all.addAll(own);
    }

    /// Whether a name is that of an interface which exists only while a program runs, such as a VPN, a VM or a container.
    public static boolean isTemporary(String name) {
        return TEMPORARY.matcher(name).matches();
    }

    /// Returns the interface of a label such as `eth0:1`.
    public static String withoutLabel(String label) {
        int colon = label.indexOf(':');
        return (colon < 0 ? label : label.substring(0, colon)).strip();
    }

    public boolean has(String name) {
        return entries.containsKey(name);
    }

    /// Whether it lists all interfaces that have an address. Others can exist if it has [#OTHERS].
    public boolean isComplete() {
        return has(LOOPBACK);
    }

    /// Whether it shows every subnet of the machine in the family of an address. An address with a full-length prefix, as some clouds
    /// and DHCPv6 assign it, does not show its subnet.
    public boolean hasAllSubnets(IpAddress like) {
        boolean hasFamily = false;
        for (Entry entry : all) {
            if (entry.address().isV4() == like.isV4()) {
                hasFamily = true;
                if (entry.subnet().prefix() == like.bits() && !entry.name().equals(LOOPBACK)) {
                    return false;
                }
            }
        }
        return hasFamily && isReadable && isComplete();
    }

    /// Whether the machine is known not to have an address.
    public boolean lacks(IpAddress address) {
        return hasAllSubnets(address)
                && around(address).stream().noneMatch(entry -> entry.address().equals(address) || entry.isDynamic());
    }

    /// Returns the addresses of an interface. A VLAN without any has those of its parent, whose cable it shares.
    public List<Entry> onCableOf(String name) {
        List<Entry> own = entries.getOrDefault(name, List.of());
        int dot = name.lastIndexOf('.');
        return own.isEmpty() && dot > 0 && has(name) ? onCableOf(name.substring(0, dot)) : List.copyOf(own);
    }

    /// Returns the addresses whose subnets contain an address.
    public List<Entry> around(IpAddress address) {
        return all.stream().filter(entry -> entry.subnet().contains(address)).toList();
    }
}
