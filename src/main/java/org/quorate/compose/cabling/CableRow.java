package org.quorate.compose.cabling;

import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.model.ElementId;
import org.quorate.model.Network;

/// The cabling of one network, as proposed or as the user has changed it.
///
/// @param network     the network as it will be; the design may not have it yet
/// @param link        the Corosync link that uses it, or will use it
/// @param isRedundant whether a device has two cables in [CablePattern#TOP_OF_RACK]
public record CableRow(Network network, OptionalInt link, boolean isWanted, CablePattern pattern, boolean isRedundant) {

    public ElementId id() {
        return network.id();
    }

    public Network.Purpose purpose() {
        return network.purpose();
    }

    public CableRow withWanted(boolean wanted) {
        return new CableRow(network, link, wanted, pattern, isRedundant);
    }

    public CableRow withPattern(CablePattern newPattern) {
        return new CableRow(network, link, isWanted, newPattern, isRedundant);
    }

    public CableRow withSubnet(Optional<String> subnet) {
        Network changed = new Network(id(), network.name(), purpose(), subnet, network.bonded(), network.openPorts());
        return new CableRow(changed, link, isWanted, pattern, isRedundant);
    }

    /// Returns the number of switches that serve one device or rack.
    int switches() {
        return pattern == CablePattern.TWO_SWITCHES || (pattern == CablePattern.TOP_OF_RACK && isRedundant) ? 2 : 1;
    }

    Optional<Subnet> subnet() {
        return network.subnet().map(String::strip).flatMap(Subnet::parse);
    }

    boolean contains(String address) {
        return subnet().flatMap(subnet -> IpAddress.parse(address).map(subnet::contains)).orElse(false);
    }

    /// Whether an IP address is known to be outside the subnet.
    boolean excludes(String address) {
        return subnet().isPresent() && IpAddress.parse(address).isPresent() && !contains(address);
    }
}
