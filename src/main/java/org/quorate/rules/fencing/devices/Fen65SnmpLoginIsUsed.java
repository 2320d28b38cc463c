package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.ClusterPart;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen65SnmpLoginIsUsed extends BuiltInRule {

    private static final String VERSION = "snmp_version";
    private static final String COMMUNITY = "community";
    private static final String LEVEL = "snmp_sec_level";
    private static final List<String> USER = List.of("username", "login");
    private static final List<String> PASSWORD = List.of("password", "passwd", "password_script", "passwd_script");
    private static final List<String> PRIVACY = List.of("snmp_priv_passwd", "snmp_priv_passwd_script");
    private static final List<String> LOGIN = Stream.of(USER, PASSWORD, PRIVACY).flatMap(List::stream).toList();

    Fen65SnmpLoginIsUsed() {
        super(declare("FEN-65").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).warnsOfFailedRecovery()
                .goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> devices = facts.fencing().devices().stream().filter(device -> device.enabled() && ignoresLogin(device))
                .map(FenceDevice::primitive).toList();
        return devices.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(devices, Fen65SnmpLoginIsUsed::problem));
    }

    private static boolean ignoresLogin(FenceDevice device) {
        Primitive primitive = device.primitive();
        Optional<String> preset = device.behaviour().value(Verb.SNMP);
        if (preset.isEmpty() || sets(primitive, COMMUNITY) || !setsAny(primitive, LOGIN)) {
            return false;
        }
        Optional<String> version = sets(primitive, VERSION) ? primitive.parameter(VERSION) : preset;
        return version.filter(text -> !SecretParameters.isKeptOutside(text) && !text.strip().equals("3")).isPresent();
    }

    /// Both fixes are choices, because only the administrator knows how the hardware is set up.
    private static Problem problem(List<Primitive> devices) {
        String names = Names.listed(devices.stream().map(Primitive::name).toList(), 3);
        String message = "%s %s a login that the agent ignores without snmp_version=3.".formatted(names,
                Count.form(devices.size(), "has", "have"));
        Problem problem = Problem.of(message, devices.stream().map(Primitive::id).toList())
                .because("No community is set either, so fencing fails unless the hardware accepts the default community.")
                .choice(all("Replace the login of %s with an SNMP community".formatted(names),
                        devices.stream().flatMap(Fen65SnmpLoginIsUsed::toCommunity)));
        if (!devices.stream().allMatch(device -> setsAny(device, USER))) {
            return problem;
        }
        return problem.choice(all("Use SNMP version 3 on " + names, devices.stream().flatMap(Fen65SnmpLoginIsUsed::toVersion3)));
    }

    /// A community travels in clear text, so it does not reuse the secret of the password.
    private static Stream<Edit> toCommunity(Primitive device) {
        return Stream.concat(Stream.of(ResourceRemedy.nameSecret(device, COMMUNITY, "snmp-community")),
                LOGIN.stream().filter(name -> sets(device, name)).map(name -> ResourceRemedy.removeParameter(device, name)));
    }

    /// Without a security level, Net-SNMP would still ignore the password.
    private static Stream<Edit> toVersion3(Primitive device) {
        Edit version = ResourceRemedy.setParameter(device, VERSION, "3");
        if (sets(device, LEVEL) || !setsAny(device, PASSWORD)) {
            return Stream.of(version);
        }
        return Stream.of(version, ResourceRemedy.setParameter(device, LEVEL, setsAny(device, PRIVACY) ? "authPriv" : "authNoPriv"));
    }

    private static Edit all(String label, Stream<Edit> edits) {
        return Edit.of(label, edits.reduce(Edit::then).orElseThrow()::apply);
    }

    private static boolean setsAny(Primitive device, List<String> parameters) {
        return parameters.stream().anyMatch(name -> sets(device, name));
    }

    private static boolean sets(Primitive device, String parameter) {
        return NvSet.names(device.instanceAttributes(), parameter);
    }
}
