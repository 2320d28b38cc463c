package org.quorate.fencing;

import java.util.List;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// The login of a new fence device.
///
/// @param user unused by SNMP agents
/// @param secret the name of the secret that holds the password or the SNMP community
public record DeviceLogin(String user, String secret) {

    public static final String USER = "fencing";
    public static final DeviceLogin BMC = new DeviceLogin(USER, "bmc-password");
    public static final DeviceLogin PDU = new DeviceLogin(USER, "pdu-community");
    public static final DeviceLogin HYPERVISOR = new DeviceLogin(USER, "hypervisor-password");

    /// Takes the user of the design's first device with an agent, and the secret if all of these devices share one.
    public DeviceLogin orAsIn(Topology topology, String agent) {
        List<Primitive> devices = topology.fenceDevices().filter(device -> device.agent().type().equals(agent)).toList();
        List<String> secrets = devices.stream().flatMap(device -> DeviceParameters.secret(device).stream()).distinct().toList();
        String firstUser = devices.stream().flatMap(device -> DeviceParameters.user(device).stream()).findFirst().orElse(user);
        return new DeviceLogin(firstUser, secrets.size() == 1 ? secrets.getFirst() : secret);
    }

    public Primitive writtenTo(Primitive device) {
        return DeviceParameters.withSecret(DeviceParameters.usesCommunity(device) ? device : DeviceParameters.withUser(device, user),
                secret);
    }
}
