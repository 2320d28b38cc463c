package org.quorate.export.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.SecretParameters;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// Writes the status query of a fence device, with the parameters that Pacemaker would pass to its agent.
///
/// Source: Pacemaker lib/fencing/st_actions.c (`make_args`); fence-agents lib/fencing.py.py (`process_input`)
record FenceQueries(Fencing fencing, Secrets secrets) {

    private static final Pattern AGENT = Pattern.compile("fence_[\\w-]+");
    private static final Pattern PARAMETER = Pattern.compile("[\\w-]+");
    /// These select an action, wait, log the login, or are meant for Pacemaker.
    private static final Pattern WITHHELD =
            Pattern.compile("(?i)action|option|op|operation|delay|logfile|debug.*|verbose.*|provides|pcmk_.*");

    CheckCall call(String name, String target) {
        FenceDevice device = fencing.device(name).orElseThrow();
        List<Nv> parameters = device.primitive().instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> !WITHHELD.matcher(pair.name()).matches() && !isPlaceholderForPort(pair)).toList();
        Optional<String> obstacle = fencing.withMisreadPort(device).contains(target)
                ? Optional.of("Pacemaker misreads its port in pcmk_host_map (FEN-12)") : obstacle(device.primitive(), parameters);
        if (obstacle.isPresent()) {
            return CheckCall.unchecked("Fence device %s, status of %s: %s".formatted(name, target, obstacle.get()));
        }
        List<String> words = new ArrayList<>(parameters.stream().flatMap(pair -> word(pair).stream()).toList());
        String port = device.ports(target).isEmpty() ? target : String.join(",", device.ports(target));
        Optional<String> argument = device.primitive().parameter("pcmk_host_argument");
        List<String> portNames = argument.map(List::of).orElse(List.of("plug", "port"));
        boolean isPortSet = parameters.stream().map(Nv::name).anyMatch(portNames::contains);
        argument.filter(own -> !isPortSet && !own.equals("none") && PARAMETER.matcher(own).matches() && !WITHHELD.matcher(own).matches())
                .ifPresent(own -> words.add(own + "=" + port));
        boolean needsCluster = device.agent() == FenceAgent.SBD || device.behaviour().is(AgentTrait.RESERVATION);
        return CheckCall.call("fencing", needsCluster ? "need_later_fence_status" : "need_fence_status", name, target,
                isPortSet || argument.isPresent() ? "" : port, device.primitive().agent().type()).with(words);
    }

    private static boolean isPlaceholderForPort(Nv pair) {
        return List.of("plug", "port").contains(pair.name()) && pair.text().filter("dynamic"::equals).isPresent();
    }

    private Optional<String> obstacle(Primitive device, List<Nv> parameters) {
        if (!AGENT.matcher(device.agent().type()).matches()) {
            return Optional.of("the agents of cluster-glue do not report it");
        }
        if (device.instanceAttributes().stream().anyMatch(set -> set.rule().isPresent())
                || parameters.stream().map(Nv::name).distinct().count() < parameters.size()) {
            return Optional.of("rules or scores select its parameters");
        }
        return parameters.stream().filter(pair -> word(pair).isEmpty()).findFirst()
                .map(pair -> "the script cannot pass the parameter " + pair.name());
    }

    /// Empty for a password that is not a named secret, which the script must not hold.
    private Optional<String> word(Nv pair) {
        if (!PARAMETER.matcher(pair.name()).matches()) {
            return Optional.empty();
        }
        if (pair.value() instanceof Value.Secret(String secret)) {
            return Optional.ofNullable(secrets.variables().get(secret)).map(variable -> pair.name() + "@" + variable);
        }
        return pair.text().filter(text -> !SecretParameters.isSecret(pair.name(), text) && !SecretPlaceholder.standsForSecret(text))
                .map(text -> pair.name() + "=" + text);
    }
}
