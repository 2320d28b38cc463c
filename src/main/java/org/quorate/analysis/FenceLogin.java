package org.quorate.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.Parameter;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// What a fence agent cannot do without to reach its device.
public enum FenceLogin {
    ADDRESS("ip", "ipaddr", "ipaddress", "hostname", "session_url"),
    USER("username", "login", "userid", "user", "identity_file"),
    PASSWORD("password", "passwd", "password_script", "passwd_script", "identity_file", "secure", "ssh");

    /// their metadata call a user optional because the IPMI standard does; the controllers that they are for want one
    private static final Set<String> IPMI =
            Set.of("fence_ipmilan", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5", "fence_imm");
    /// Intel AMT has a user of its own and a password only
    private static final String AMT = "fence_amt";

    private final String parameter;
    private final List<String> others;

    FenceLogin(String parameter, String... others) {
        this.parameter = parameter;
        this.others = List.of(others);
    }

    /// The parameter that says it.
    public String parameter() {
        return parameter;
    }

    /// `address`
    public String word() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    /// What a device's agent needs and none of the device's parameters says; nothing where its template is not known.
    public static List<FenceLogin> lacking(Primitive device) {
        if (device.foreign().attributes().containsKey("template")) {
            return List.of();
        }
        return needs(device.agent()).stream().filter(need -> Stream.concat(Stream.of(need.parameter), need.others.stream())
                .noneMatch(name -> NvSet.names(device.instanceAttributes(), name))).toList();
    }

    private static List<FenceLogin> needs(AgentName agent) {
        AgentName kin = new AgentName(agent.standard(), agent.provider(), kin(agent.type()));
        List<Parameter> parameters = AgentCatalogue.bundled().find(kin).map(AgentMetadata::parameters).orElse(List.of());
        boolean address = parameters.stream().anyMatch(each -> each.name().equals(ADDRESS.parameter));
        boolean user = IPMI.contains(kin.type())
                || address && parameters.stream().anyMatch(each -> each.name().equals(USER.parameter) && each.required());
        List<FenceLogin> needs = new ArrayList<>();
        if (address) {
            needs.add(ADDRESS);
        }
        if (user) {
            needs.add(USER);
        }
        if (user || kin.type().equals(AMT)) {
            needs.add(PASSWORD);
        }
        return needs;
    }

    /// for agents that the catalogue does not have, one that wants the same
    private static String kin(String agent) {
        return switch (agent) {
            case "fence_ipmilanplus" -> "fence_ipmilan";
            case "fence_ilo3_ssh", "fence_ilo4_ssh", "fence_ilo5_ssh" -> "fence_ilo_ssh";
            case "fence_rsa", "fence_raritan", "fence_hpblade" -> "fence_bladecenter";
            case "fence_ibmblade", "fence_intelmodular", "fence_ifmib", "fence_tripplite_snmp", "fence_ipdu", "fence_emerson" ->
                    "fence_apc_snmp";
            case "fence_amt_ws" -> AMT;
            default -> agent;
        };
    }
}
