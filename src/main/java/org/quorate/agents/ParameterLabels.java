package org.quorate.agents;

import java.util.Map;

/// Labels of common parameters, which the inspector and findings share.
public final class ParameterLabels {

    private static final Map<String, String> LABELS = Map.ofEntries(Map.entry("ip", "Address"), Map.entry("username", "User"),
            Map.entry("password", "Password"), Map.entry("lanplus", "IPMI 2.0"), Map.entry("ipport", "Port"),
            Map.entry("community", "Community"), Map.entry("method", "Method"), Map.entry("plug", "Plug"),
            Map.entry("pcmk_host_list", "Host list"), Map.entry("pcmk_host_map", "Host map"), Map.entry("pcmk_delay_base", "Fixed delay"),
            Map.entry("pcmk_delay_max", "Random delay"), Map.entry("pcmk_reboot_timeout", "Reboot timeout"),
            Map.entry("cidr_netmask", "Prefix length"), Map.entry("nic", "Interface"), Map.entry("device", "Device"),
            Map.entry("directory", "Mount point"), Map.entry("fstype", "File system"), Map.entry("config", "Configuration file"),
            Map.entry("hypervisor", "Hypervisor"), Map.entry("server", "Address"), Map.entry("reconnect_interval", "Reconnect interval"));

    private ParameterLabels() {
    }

    /// Returns the label of a parameter's field: `Address`, or the name if it has no label.
    public static String of(String parameter) {
        return LABELS.getOrDefault(parameter, parameter);
    }

    /// Returns the name, and the label if it differs: `ip (Address)`.
    public static String withName(String parameter) {
        return of(parameter).equalsIgnoreCase(parameter) ? parameter : "%s (%s)".formatted(parameter, of(parameter));
    }
}
