package org.quorate.analysis.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Parameter;
import org.quorate.agents.Verb;
import org.quorate.fencing.ParameterSpelling;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// What a fence agent cannot do without to reach its device.
public enum FenceLogin {
    ADDRESS("ip", "ipaddr", "ipaddress", "hostname", "session_url"),
    USER("username", "login", "userid", "user", "identity_file"),
    PASSWORD("password", "passwd", "password_script", "passwd_script", "identity_file", "secure", "ssh");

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
        return lacking(ParameterSpelling.normalised(device), AgentDescriptions.bundled().of(device));
    }

    public static List<FenceLogin> lacking(FenceDevice device) {
        return lacking(device.primitive(), device.behaviour());
    }

    private static List<FenceLogin> lacking(Primitive device, AgentBehaviour behaviour) {
        if (device.foreign().attributes().containsKey("template")) {
            return List.of();
        }
        return needs(device.agent(), behaviour).stream().filter(need -> Stream.concat(Stream.of(need.parameter), need.others.stream())
                .noneMatch(name -> NvSet.names(device.instanceAttributes(), name))).toList();
    }

    private static List<FenceLogin> needs(AgentName agent, AgentBehaviour behaviour) {
        AgentName kin = new AgentName(agent.standard(), agent.provider(), behaviour.value(Verb.LOGIN).orElse(agent.type()));
        List<Parameter> parameters = AgentCatalogue.bundled().find(kin).map(AgentMetadata::parameters).orElse(List.of());
        boolean address = parameters.stream().anyMatch(each -> each.name().equals(ADDRESS.parameter));
        boolean user = behaviour.is(AgentTrait.NEEDS_USER)
                || address && parameters.stream().anyMatch(each -> each.name().equals(USER.parameter) && each.required());
        List<FenceLogin> needs = new ArrayList<>();
        if (address) {
            needs.add(ADDRESS);
        }
        if (user) {
            needs.add(USER);
        }
        if (user || behaviour.is(AgentTrait.NEEDS_PASSWORD)) {
            needs.add(PASSWORD);
        }
        return needs;
    }
}
