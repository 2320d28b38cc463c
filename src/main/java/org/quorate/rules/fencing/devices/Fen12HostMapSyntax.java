package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.OptionHistory;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.fencing.TargetRemedy;
import org.quorate.text.Names;

final class Fen12HostMapSyntax extends BuiltInRule {

    private static final String MAP = FenceTargets.HOST_MAP;
    private static final String LIST = FenceTargets.HOST_LIST;

    // Both are possessive, because backtracking overflows the stack with a thousand nodes.
    private static final Pattern FORM = Pattern.compile("[; \\t]*(?:[\\w.-]+[:=](?:[^:=;\\s\\\\\"]|\\\\.)+(?<!,)(?:[; \\t]+|$))*+");
    private static final Pattern NAMES = Pattern.compile("[ \\t,;]*(?:[\\w.-]+(?:[ \\t,;]+|$))*+");

    /// a comma that stands where a semicolon is meant: a name and a colon follow
    private static final Pattern COMMA = Pattern.compile(",\\s*(?=[^:=;,\\s]+[:=])");

    private static final Pattern WITHOUT_PORT = Pattern.compile("(?:^|;|(?<!\\\\)\\s)[^:=;\\s]+[:=]?(?:[;\\s]|$)");

    Fen12HostMapSyntax() {
        super(declare("FEN-12").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(malformed(facts), facts.fencing().devices().stream().flatMap(device -> escapes(facts, device).stream()));
    }

    private static Optional<Problem> escapes(Facts facts, FenceDevice device) {
        List<String> nodes = List.copyOf(TargetRemedy.targets(device).withEscapedPort());
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        OptionHistory.Entry escapes = OptionHistory.entries(OptionHistory.Kind.SYNTAX, PacemakerVersion.HOST_MAP_ESCAPES, "").getFirst();
        String names = Names.listed(nodes, 3);
        if (facts.version().supportsHostMapEscapes()) {
            return Optional.of(Problem.of("pcmk_host_map of %s has backslash escapes, which Pacemaker %s and later do not support."
                    .formatted(device.name(), escapes.removed().orElseThrow()), device.primitive().id())
                    .withCase("escape-upgrade").at(MAP).as(Severity.WARNING)
                    .because("With such a version, the device cannot fence %s.".formatted(names)));
        }
        return Optional.of(Problem.of("pcmk_host_map of %s has backslash escapes, which Pacemaker %s does not support (%s)."
                .formatted(device.name(), facts.version(), escapes.history(facts.version())), device.primitive().id())
                .withCase("escape").at(MAP).because("The agent receives a wrong port, so the device cannot fence %s.".formatted(names)));
    }

    private static Stream<Problem> malformed(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive).flatMap(device -> Stream.concat(
                device.parameter(MAP).filter(map -> !FORM.matcher(map).matches()).stream().map(map -> ofMap(device, map)),
                device.parameter(LIST).filter(list -> !NAMES.matcher(list).matches()).stream().map(list -> ofList(device, list))));
    }

    private static Problem ofMap(Primitive device, String map) {
        Problem found = strange(device, MAP, map).orElseGet(() -> Problem.of(
                "pcmk_host_map of %s is \"%s\"; expected the form node:port;node:port.".formatted(device.name(), map), device.id())
                .withCase("map-syntax").at(MAP)
                .because("The device may use the wrong port, or fail to fence a node."));
        Problem problem = WITHOUT_PORT.matcher(map).find() ? found.because("Pacemaker ignores an entry without a port.") : found;
        return repaired(problem, device, MAP, COMMA.matcher(plain(map, ";")).replaceAll(";"), FORM);
    }

    private static Problem ofList(Primitive device, String list) {
        Problem problem = strange(device, LIST, list).orElseGet(() -> Problem.of(
                "pcmk_host_list of %s is \"%s\"; expected only node names and separators.".formatted(device.name(), list), device.id())
                .withCase("list-syntax").at(LIST)
                .because("The device cannot fence a node whose name is malformed."));
        return repaired(problem, device, LIST, plain(list, ","), NAMES);
    }

    /// What somebody took for part of the notation, and is part of the value.
    private static Optional<Problem> strange(Primitive device, String parameter, String value) {
        boolean isQuoted = value.contains("\"") || value.startsWith("'");
        String what = isQuoted ? "quotation marks, which become part of the node names"
                : value.contains("\n") ? "a line break, which does not separate node names" : "";
        return what.isEmpty() ? Optional.empty()
                : Optional.of(Problem.of("%s of %s contains %s.".formatted(parameter, device.name(), what), device.id())
                .withCase(isQuoted ? "quoted" : "line-break").at(parameter)
                .because("The device cannot fence the nodes with these names."));
    }

    private static String plain(String value, String separator) {
        return value.replaceAll("^'|'$|\"", "").strip().replaceAll("[ \\t,;]*[\\r\\n]+\\s*", separator);
    }

    private static Problem repaired(Problem problem, Primitive device, String parameter, String value, Pattern form) {
        return form.matcher(value).matches() ? problem.fix(ResourceRemedy.setParameter(device, parameter, value)) : problem;
    }
}
