package org.quorate.fencing;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.Designs;

/// A way in which fence devices name their targets.
///
/// @param perNode whether each node has its own device
/// @param parameters `name=value`. The text in braces is repeated for each node, with NODE for its name and # for its number; its last
///     character is the separator.
record TargetNaming(String agent, boolean perNode, List<String> parameters) {

    private static final String LOGIN = "username=admin|password_script=/bin/secret";
    private static final Pattern REPEATED = Pattern.compile("\\{(.*)(.)}");

    static final List<TargetNaming> OF_HOSTS = List.of(
            each("fence_ipmilan", "ip={10.0.9.# }|lanplus=1|pcmk_host_list={NODE,}|" + LOGIN),
            each("fence_ilo4", "ipaddr={10.0.9.# }|pcmk_host_list={NODE,}|pcmk_host_check=static-list|" + LOGIN),
            each("external/ipmi", "ipaddr={10.0.9.# }|hostname={NODE }|userid=admin"),
            each("external/riloe", "ilo_hostname={10.0.9.# }|hostlist={NODE }"),
            each("external/ibmrsa-telnet", "ip_address={10.0.9.# }|nodename={NODE }|username=admin"),
            each("fence_bladecenter", "ip=10.0.9.90|plug={# }|pcmk_host_list={NODE,}|" + LOGIN),
            shared("fence_bladecenter", "ip=10.0.9.90|pcmk_host_map={NODE:#;}|" + LOGIN),
            shared("external/maas", "hostnames={NODE }"));

    static final List<TargetNaming> OF_VMS = List.of(
            shared("fence_vmware_rest", "ip=10.0.9.90|ssl=1|pcmk_host_list={NODE }|" + LOGIN),
            shared("fence_vmware_rest", "ip=10.0.9.90|ssl=1|pcmk_host_map={NODE=vm#;}|" + LOGIN),
            shared("fence_vmware_rest", "ip=10.0.9.90|ssl=1|pcmk_host_list={NODE;}|pcmk_host_map={NODE:vm# }|" + LOGIN),
            shared("fence_vmware_rest", "ip=10.0.9.90|ssl=1|" + LOGIN),
            shared("fence_xvm", "pcmk_host_check=none"),
            shared("external/libvirt", "hypervisor_uri=qemu+ssh://kvm/system|hostlist={NODE }"),
            shared("external/libvirt", "hypervisor_uri=qemu+ssh://kvm/system|hostlist={NODE:vm#,}"),
            shared("external/libvirt", "hypervisor_uri=qemu+ssh://kvm/system|hostlist={NODE }|pcmk_host_list={NODE,}"),
            shared("external/vcenter", "VI_SERVER=10.0.9.90|VI_CREDSTORE=/etc/store|HOSTLIST={NODE=vm#;}"),
            shared("external/vmware", "device_host=10.0.9.90|host_map={NODE=vm#;}"));

    static final List<TargetNaming> ALL = Stream.concat(OF_HOSTS.stream(), OF_VMS.stream()).toList();

    private static TargetNaming each(String agent, String parameters) {
        return new TargetNaming(agent, true, List.of(parameters.split("\\|")));
    }

    private static TargetNaming shared(String agent, String parameters) {
        return new TargetNaming(agent, false, List.of(parameters.split("\\|")));
    }

    /// @param targets by number
    void addDevice(Designs designs, String name, Map<Integer, String> targets) {
        designs.fence(name, agent).operation(name, "monitor", "60s");
        for (String parameter : parameters) {
            String[] parts = parameter.split("=", 2);
            designs.param(name, parts[0], REPEATED.matcher(parts[1]).replaceAll(found -> targets.entrySet().stream()
                    .map(target -> found.group(1).replace("#", target.getKey().toString()).replace("NODE", target.getValue()))
                    .collect(Collectors.joining(found.group(2)))));
        }
    }
}
