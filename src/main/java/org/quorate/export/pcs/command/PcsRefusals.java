package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.model.AgentName;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Corosync;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Predicts from the agent catalogue which commands of a plan pcs refuses. The script forces none of them. pcs does not check what the
/// script adds as XML, or the values of an agent's parameters.
///
/// Source: pcs 0.11.5 lib/cib/resource/primitive.py, operations.py and guest_node.py, lib/cluster_property.py, resource.py;
/// pcs 0.12.3 lib/corosync/config_validators.py
public final class PcsRefusals {

    /// The values that pcs accepts for an option.
    private record Accepted(Pattern pattern, String description) {

        static Accepted matching(String pattern, String description) {
            return new Accepted(Pattern.compile(pattern), description);
        }

        static Accepted oneOf(List<String> words) {
            return matching(words.stream().map(Pattern::quote).collect(Collectors.joining("|")), "one of " + String.join(", ", words));
        }

        Stream<String> problem(String option, String value) {
            return pattern.matcher(value).matches() || Secrets.of(Stream.of(value)).isIn(value) ? Stream.empty()
                    : Stream.of("%s is %s; expected %s.".formatted(option, value, description));
        }
    }

    public static final String WILL_REFUSE = "pcs will refuse";

    private static final Accepted TIME = Accepted.matching("\\+?\\d+|\\d+(s|sec|m|min|h|hr)", "a time in s, min or h");
    private static final Accepted PORT = Accepted.matching("0*([1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])",
            "a port from 1 to 65535");
    private static final Accepted FLAG = Accepted.oneOf(List.of("true", "false", "1", "0"));
    private static final Map<String, Accepted> OPERATION_OPTIONS = Map.of("enabled", FLAG, "record-pending", FLAG, "on-fail",
            Accepted.oneOf(List.of("block", "demote", "fence", "ignore", "restart", "restart-container", "standby", "stop")));

    private static final Accepted COUNT = Accepted.matching("\\d+", "a whole number");
    private static final Accepted BYTE = Accepted.matching("0*(1?\\d?\\d|2[0-4]\\d|25[0-5])", "a number from 0 to 255");
    private static final Accepted ADDRESS = Accepted.matching("[\\d.]+|\\p{XDigit}*:\\S*", "an IP address");
    private static final Map<String, Accepted> KNET_LINK = Map.of("link_priority", BYTE, "mcastport", PORT, "ping_interval", COUNT,
            "ping_precision", COUNT, "ping_timeout", COUNT, "pong_count", COUNT, "transport", Accepted.oneOf(List.of("sctp", "udp")));
    private static final Map<String, Accepted> UDP_LINK = Map.of("bindnetaddr", ADDRESS, "broadcast", Accepted.oneOf(List.of("0", "1")),
            "mcastaddr", ADDRESS, "mcastport", PORT, "ttl", BYTE);
    private static final Set<String> PING_TIMES = Set.of("ping_interval", "ping_timeout");
    private static final Accepted NEWER_PING_TIME =
            Accepted.matching("0*([2-9]\\d\\d|[1-9]\\d{3,})", "at least 200 (ms) from pcs 0.12.2 on");

    /// Pacemaker supplies these to a fence agent, so pcs does not require them.
    private static final Set<String> SUPPLIED_BY_PACEMAKER = Set.of("action", "port", "plug");

    private record UniqueValue(AgentName agent, String parameter, String value) {
    }

    private final Map<UniqueValue, String> firstUsers = new HashMap<>();
    private final List<String> refusals = new ArrayList<>();

    private PcsRefusals() {
    }

    /// One sentence for each reason, such as "pcs will refuse web: ocf:heartbeat:IPaddr2 requires the parameter ip."
    ///
    /// @param opening the words before the name of the object
    public static List<String> of(Topology topology, List<PcsPlan.Part> parts, String opening) {
        List<Step> commands =
                parts.stream().flatMap(part -> part.steps().stream()).filter(step -> !(step instanceof Step.Insert)).toList();
        Set<ElementId> created = commands.stream().flatMap(step -> step.from().stream()).collect(Collectors.toSet());
        PcsRefusals found = new PcsRefusals();
        found.add("the cluster properties", properties(commands));
        Set<String> resourceNames = topology.all(Resource.class).filter(resource -> created.contains(resource.id())).map(Resource::name)
                .collect(Collectors.toSet());
        topology.all(Primitive.class).filter(primitive -> created.contains(primitive.id()))
                .forEach(primitive -> found.check(primitive, resourceNames));
        Resources resources = Facts.of(topology).resources();
        topology.all(Clone.class).filter(clone -> created.contains(clone.id())).forEach(clone -> found.add(clone.name(),
                resources.primitives(clone).flatMap(primitive -> cloneOptions(clone, primitive.agent()))));
        return found.refusals.stream().map(refusal -> opening + " " + refusal).toList();
    }

    /// The same for the options of Corosync's links, which `cluster setup` and `cluster link` check.
    public static List<String> ofLinks(Topology topology, PcsVersion version) {
        String transport = ClusterSoftware.of(topology).exportedTransport();
        PcsRefusals found = new PcsRefusals();
        for (Corosync.Link link : topology.cluster().corosync().links()) {
            found.add("Corosync link " + link.number(), linkOptions(SetupWords.options(link), transport, version).stream());
        }
        return found.refusals.stream().map(refusal -> WILL_REFUSE + " " + refusal).toList();
    }

    /// The same for a change, without what the running cluster already has.
    public static List<String> ofChangedLinks(Topology before, Topology after, PcsVersion version) {
        List<String> present = ofLinks(before, version);
        return ofLinks(after, version).stream().filter(refusal -> !present.contains(refusal)).toList();
    }

    private static List<String> linkOptions(Map<String, String> options, String transport, PcsVersion version) {
        Map<String, Accepted> known = transport.equals("knet") ? KNET_LINK : UDP_LINK;
        List<String> problems = new ArrayList<>();
        options.forEach((name, value) -> {
            Accepted accepted = known.get(name);
            if (accepted != null) {
                boolean hasMinimum = version == PcsVersion.V0_12 && PING_TIMES.contains(name);
                (hasMinimum ? NEWER_PING_TIME : accepted).problem(name, value).forEach(problems::add);
            } else if (SetupWords.LINK.contains(name)) {
                problems.add("%s does not apply to the transport %s.".formatted(name, transport));
            }
        });
        if (PING_TIMES.stream().filter(known::containsKey).filter(options::containsKey).count() == 1) {
            problems.add("set both ping_interval and ping_timeout, or neither.");
        }
        return problems;
    }

    private void add(String subject, Stream<String> problems) {
        problems.distinct().forEach(problem -> refusals.add(subject + ": " + problem));
    }

    private void check(Primitive primitive, Set<String> resourceNames) {
        AgentCatalogue.bundled().find(primitive.agent()).ifPresent(agent -> {
            add(primitive.name(), missingParameters(primitive, agent));
            add(primitive.name(), duplicateValues(primitive, agent));
        });
        if (PcsKind.isStonith(primitive) && NvSet.names(primitive.instanceAttributes(), "action")) {
            add(primitive.name(), Stream.of("the parameter action is deprecated; use pcmk_off_action or pcmk_reboot_action."));
        }
        add(primitive.name(), primitive.operations().stream().flatMap(PcsRefusals::operationOptions));
        if (primitive.guestNode().isPresent()) {
            add(primitive.name(), primitive.guestNode().filter(resourceNames::contains)
                    .map("the guest node %s has the name of a resource; rename one of them."::formatted).stream());
            add(primitive.name(), primitive.meta("remote-port").stream().flatMap(value -> PORT.problem("remote-port", value)));
            add(primitive.name(),
                    primitive.meta("remote-connect-timeout").stream().flatMap(value -> TIME.problem("remote-connect-timeout", value)));
        }
    }

    /// Unlike Pacemaker, pcs also requires a parameter that has a default.
    private static Stream<String> missingParameters(Primitive primitive, AgentMetadata agent) {
        return agent.parameters().stream().filter(parameter -> parameter.required() && !parameter.deprecated())
                .filter(parameter -> !(PcsKind.isStonith(primitive) && SUPPLIED_BY_PACEMAKER.contains(parameter.name())))
                .filter(parameter -> Stream.concat(Stream.of(parameter.name()), parameter.obsoletes().stream())
                        .noneMatch(name -> NvSet.names(primitive.instanceAttributes(), name)))
                .map(parameter -> "%s requires the parameter %s%s.".formatted(primitive.agent(), parameter.name(), parameter.releases()
                        .optional().map(version -> " before %s %s".formatted(parameter.releases().product(), version)).orElse("")));
    }

    private Stream<String> duplicateValues(Primitive primitive, AgentMetadata agent) {
        List<String> problems = new ArrayList<>();
        for (Parameter parameter : agent.parameters()) {
            // connections to different servers may use the same port
            if (parameter.unique() && !(PcsKind.isRemote(primitive) && parameter.name().equals("port"))) {
                primitive.parameter(parameter.name())
                        .map(value -> firstUsers.putIfAbsent(new UniqueValue(primitive.agent(), parameter.name(), value), primitive.name()))
                        .ifPresent(first -> problems
                                .add("the parameter %s must be unique, and %s has the same value.".formatted(parameter.name(), first)));
            }
        }
        return problems.stream();
    }

    private static Stream<String> operationOptions(Operation operation) {
        Map<String, String> options = operation.options();
        Stream<String> values = options.entrySet().stream()
                .flatMap(option -> Stream.ofNullable(OPERATION_OPTIONS.get(option.getKey())).flatMap(accepted -> accepted
                        .problem(option.getKey() + " of the operation " + operation.name(), option.getValue().toLowerCase(Locale.ROOT))));
        return options.containsKey("start-delay") && options.containsKey("interval-origin")
                ? Stream.concat(values, Stream.of("the operation " + operation.name() + " has both start-delay and interval-origin."))
                : values;
    }

    /// pcs checks for a promote action only in metadata of OCF 1.1, which Pacemaker's own agents have.
    private static Stream<String> cloneOptions(Clone clone, AgentName agent) {
        boolean isOcf = agent.standard().equals("ocf");
        boolean cannotPromote = !isOcf || agent.provider().filter("pacemaker"::equals).isPresent() && !Actions.mayPromote(agent);
        return Stream.concat(Stream.of("promotable").filter(_ -> cannotPromote), Stream.of("globally-unique").filter(_ -> !isOcf))
                .filter(option -> clone.meta(option).filter(CibBoolean::isTrue).isPresent())
                .map(option -> "%s does not support %s=true.".formatted(agent, option));
    }

    private static Stream<String> properties(List<Step> commands) {
        return commands.stream()
                .flatMap(step -> step instanceof Step.Say(var words, _) && words.getFirst().equals("property") ? words.stream().skip(2)
                        : Stream.empty())
                .map(word -> word.split("=", 2)).flatMap(pair -> OptionCatalogue.CLUSTER_PROPERTIES.find(pair[0])
                        .flatMap(PcsRefusals::accepted).stream().flatMap(accepted -> accepted.problem(pair[0], pair[1])));
    }

    private static Optional<Accepted> accepted(Parameter property) {
        return switch (property.type()) {
            case BOOLEAN -> Optional.of(Accepted.matching("(?i)true|on|yes|y|1|false|off|no|n|0", "true or false"));
            case INTEGER, SCORE -> Optional.of(Accepted.matching("[+-]?(\\d+|INFINITY)", "an integer or INFINITY"));
            case PERCENTAGE -> Optional.of(Accepted.matching("\\d+%", "a percentage"));
            case TIME -> Optional.of(TIME);
            case SELECT -> Optional.of(Accepted.oneOf(property.choices()));
            case STRING -> Optional.empty();
        };
    }
}
