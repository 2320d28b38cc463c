package org.quorate.app.panel.inspector.parameter;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterType;
import org.quorate.fencing.FenceTargets;

/// What people call the usual parameters, and where a form has them.
public final class ParameterWords {

    /// what has a field from the start, in its order, with what is usually needed
    private static final List<String> FIRST =
            List.of(FenceTargets.HOST_LIST, "ip", "username", "password", "lanplus", "method", "pcmk_delay_base",
                    "cidr_netmask", "nic", "device", "directory", "fstype", "config", "hypervisor", "server", "reconnect_interval");
    private static final Set<String> ACCESS = Set.of("ip", "ipaddr", "ipport", "username", "login", "password", "passwd", "lanplus",
            "community", "identity_file", "ssl", "ssl_insecure", "snmp_version", "secure", "ssh");
    private static final Set<String> TARGET = Set.of("plug", "port");

    private ParameterWords() {
    }

    /// The sections of a form, in their order. Only fence devices have headings.
    enum Section {
        PLAIN(""), TARGETS("Targets"), CONNECTION("Connection"), BEHAVIOUR("Behaviour");

        final String title;

        Section(String title) {
            this.title = title;
        }

        static Section ofFenceParameter(String name) {
            return name.startsWith("pcmk_host_") || TARGET.contains(name) ? TARGETS : ACCESS.contains(name) ? CONNECTION : BEHAVIOUR;
        }
    }

    /// Whether so many set it that it has a field from the start.
    static boolean isOftenSet(String parameter) {
        return FIRST.contains(parameter);
    }

    /// The place among those that have a field from the start.
    static int rank(String parameter) {
        return FIRST.contains(parameter) ? FIRST.indexOf(parameter) : FIRST.size();
    }

    /// The group in which a search without a word has it.
    static String group(Parameter parameter) {
        String name = parameter.name();
        if (parameter.type() == ParameterType.TIME || Stream.of("timeout", "wait", "delay", "interval").anyMatch(name::contains)) {
            return "Timing";
        }
        if (name.startsWith("pcmk_host_") || TARGET.contains(name)) {
            return "Targets";
        }
        return name.endsWith("_action") || name.endsWith("_retries") ? "Actions" : "Other";
    }
}
