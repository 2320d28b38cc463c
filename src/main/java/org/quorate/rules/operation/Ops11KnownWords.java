package org.quorate.rules.operation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.CorosyncCatalogue;
import org.quorate.agents.CorosyncOption;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.ConstraintWords;
import org.quorate.finding.Letters;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.finding.Trait;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterPart;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resource;
import org.quorate.model.Settings;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Checker;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rules;

/// Other agents, attributes and operations than the known ones are not judged: whoever writes them may have them.
final class Ops11KnownWords extends BuiltInRule {

    /// Source: resource-agents doc/dev-guides/ra-dev-guide.asc
    private static final List<String> OPERATIONS = List.of("monitor", "start", "stop", "promote", "demote", "migrate_to", "migrate_from",
            "notify", "reload", "reload-agent", "validate-all", "meta-data");

    private static final List<String> OF_OPERATIONS =
            List.of("interval", "timeout", "on-fail", "role", "enabled", "start-delay", "interval-origin", "record-pending");
    /// what else some schema takes there, or pcs puts elsewhere
    private static final Set<String> BY_SCHEMA = Set.of("description", "requires", "prereq", "disabled", "OCF_CHECK_LEVEL");
    /// of agents that are in common use, whether the catalogue has them or not
    private static final List<String> PROVIDERS = List.of("heartbeat", "pacemaker", "linbit", "percona", "rabbitmq", "openstack", "redhat",
            "glusterfs", "lustre", "neutron");
    private static final Set<String> WHOLE = Set.of("heartbeat", "pacemaker");
    /// Source: corosync-qdevice(8)
    private static final List<String> ALGORITHMS = List.of("ffsplit", "lms", "2nodelms", "test");

    /// what people write for the host of a quorum device
    private static final Set<String> HOST = Set.of("address", "addr", "ip", "server", "hostname", "name");

    private static final int SHORTEST = 5;
    private static final String IGNORED = "Pacemaker silently ignores the attribute.";
    private static final String NO_QUORUM_DEVICE = "corosync-qdevice does not start, so the cluster gets no vote from the device.";

    Ops11KnownWords() {
        super(declare("OPS-11").inputs(RequiredInputs.ANY_FILE.only(ClusterPart.PARAMETERS)));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        boolean needsForce = problem.caseId().filter("operation"::equals).isPresent();
        return needsForce ? Set.of(Trait.MISSPELLING, Trait.NEEDS_PCS_FORCE) : Set.of(Trait.MISSPELLING);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<AgentName, Optional<AgentName>> meant = new HashMap<>();
        Corosync corosync = facts.topology().cluster().corosync();
        return Stream.of(options("quorum", corosync.quorum(), Remedy::removeQuorumOption, Remedy::setQuorumOption),
                options("totem", corosync.totem(), Remedy::removeTotemOption, Remedy::setTotemOption),
                defaults(facts.topology().cluster().resourceDefaults()),
                ofOperations("The operation defaults have", names(facts.topology().cluster().operationDefaults()), List.of()),
                algorithm(facts), arbiter(facts), facts.topology().all(Constraint.class).flatMap(Ops11KnownWords::optionsOfConstraint),
                facts.topology().all(Resource.class).flatMap(resource -> words(resource, meant))).flatMap(problems -> problems);
    }

    @Override
    public Stream<Problem> check(Facts facts, Design design, Rules known) {
        return Stream.concat(check(facts), settings(design.settings(), known.ids()));
    }

    /// A waiver or severity for a rule that there is not has no effect.
    private static Stream<Problem> settings(Settings settings, List<String> rules) {
        return Stream.of(
                settings.waivers().stream().map(Settings.Waiver::rule).distinct().filter(rule -> !rules.contains(rule))
                        .map(rule -> Problem
                                .of("An accepted finding refers to rule %s, which does not exist.%s"
                                        .formatted(rule, Similar.hint(rule, rules)))
                                .withCase("settings").atValue(rule)),
                settings.severities().keySet().stream().filter(rule -> !rules.contains(rule))
                        .map(rule -> Problem.of("A severity override refers to rule %s, which does not exist.%s"
                                .formatted(rule, Similar.hint(rule, rules)))
                                .withCase("settings").at(rule)),
                settings.severities().entrySet().stream().filter(entry -> !Checker.isSeverity(entry.getValue()))
                        .map(entry -> Problem.of("The severity \"%2$s\" of %1$s is invalid; expected error, warning, info or off."
                                .formatted(entry.getKey(), entry.getValue()))
                                .withCase("settings").at(entry.getKey()))).flatMap(problems -> problems);
    }

    /// @param meant what was found out of each agent so far: many resources have the same
    private static Stream<Problem> words(Resource resource, Map<AgentName, Optional<AgentName>> meant) {
        return Stream.concat(attributes(resource), resource instanceof Primitive primitive
                ? Stream.concat(
                        meant.computeIfAbsent(primitive.agent(), Ops11KnownWords::meant).map(right -> agent(primitive, right)).stream(),
                        Stream.concat(operations(primitive), hasUsualOptions(primitive) ? Stream.of() : optionsOfOperations(primitive)))
                : Stream.of());
    }

    private static Stream<Problem> defaults(List<NvSet> sets) {
        List<String> known = OptionCatalogue.PRIMITIVE_META.all().stream().map(Parameter::name).toList();
        return sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).filter(name -> !known.contains(name)).distinct()
                .flatMap(name -> nearest(name, known).stream().map(right -> Problem
                        .of("The resource defaults have the unknown meta attribute %s. Did you mean %s?".formatted(name, right))
                        .withCase("meta-attribute").at(name)
                        .because(IGNORED)));
    }

    private static Stream<Problem> algorithm(Facts facts) {
        return facts.topology().quorumDevice().stream()
                .flatMap(device -> device.algorithm().map(String::strip).filter(name -> !ALGORITHMS.contains(name)).stream()
                        .map(name -> Problem.of("Quorum device %s has the unknown algorithm %s; expected ffsplit or lms."
                                .formatted(device.name(), name), device.id()).withCase("quorum-device").at("algorithm")
                                .because(NO_QUORUM_DEVICE)));
    }

    /// The host of qnetd by another name: without `host` corosync-qdevice does not start.
    private static Stream<Problem> arbiter(Facts facts) {
        return facts.topology().quorumDevice().stream().filter(device -> device.host().isEmpty())
                .flatMap(device -> device.net().entrySet().stream().filter(option -> HOST.contains(option.getKey())).limit(1)
                        .map(option -> Problem.of("Quorum device %s has the unknown option %s. Did you mean host?"
                                .formatted(device.name(), option.getKey()), device.id())
                                .withCase("quorum-device").at(option.getKey()).as(Severity.ERROR)
                                .because(NO_QUORUM_DEVICE)
                                .fix(Remedy.change("Change %s to host".formatted(option.getKey()), device.id(), QuorumDevice.class,
                                        each -> each.withNet(Changes.option(
                                                Changes.option(each.net(), option.getKey(), Optional.empty()), "host",
                                                Optional.of(option.getValue())))))));
    }

    /// Corosync itself says nothing of what it does not know.
    private static Stream<Problem> options(String section, Map<String, String> options, Function<String, Edit> remove,
            BiFunction<String, String, Edit> set) {
        List<String> known = CorosyncCatalogue.of(section).stream().filter(CorosyncOption::isPlain).map(CorosyncOption::name).toList();
        return options.entrySet().stream().filter(option -> CorosyncCatalogue.find(section, option.getKey()).isEmpty())
                .flatMap(option -> nearest(option.getKey(), known).stream().map(right -> Problem
                        .of("The %s section of corosync.conf has the unknown option %s. Did you mean %s?".formatted(section,
                                option.getKey(), right)).withCase("corosync-option").at(option.getKey())
                        .because("Corosync silently ignores the option.")
                        .fix("Change %s to %s".formatted(option.getKey(), right),
                                remove.apply(option.getKey()).then(set.apply(right, option.getValue())))));
    }

    /// The agent that was probably meant; empty for one that is known, or like none.
    private static Optional<AgentName> meant(AgentName agent) {
        if (AgentCatalogue.bundled().isKnown(agent)) {
            return Optional.empty();
        }
        List<AgentName> siblings = AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(each -> each.standard().equals(agent.standard()) && each.provider().equals(agent.provider())).toList();
        Optional<String> otherwise = siblings.stream().map(AgentName::type).filter(agent.type()::equalsIgnoreCase).findFirst();
        Optional<String> type = otherwise.isPresent() ? otherwise
                : nearest(agent.type(), siblings.stream().map(AgentName::type).toList())
                        .filter(each -> isSlip(agent.type().replaceFirst("^(fence_|.*/)", ""), each.replaceFirst("^(fence_|.*/)", "")));
        return type.map(each -> new AgentName(agent.standard(), agent.provider(), each)).or(() -> ofOtherProvider(agent))
                .or(() -> agent.provider().filter(name -> !PROVIDERS.contains(name)).flatMap(name -> nearest(name, PROVIDERS))
                        .map(provider -> AgentName.ocf(provider, agent.type())));
    }

    /// One of this type whose provider was left out, misspelt, or taken for the other of the two that the catalogue has whole.
    private static Optional<AgentName> ofOtherProvider(AgentName agent) {
        return AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(known -> agent.standard().equals("ocf") && known.standard().equals("ocf") && known.type().equals(agent.type()))
                .filter(known -> agent.provider().isEmpty()
                        || WHOLE.contains(agent.provider().get()) && known.provider().filter(WHOLE::contains).isPresent()
                        || nearest(agent.provider().get(), known.provider().stream().toList()).isPresent())
                .findFirst();
    }

    private static Problem agent(Primitive primitive, AgentName right) {
        AgentName agent = primitive.agent();
        boolean isProvider = !right.provider().equals(agent.provider());
        String name = isProvider ? right.toString() : right.type();
        Problem problem =
                Problem.of("%s uses the unknown agent %s. Did you mean %s?".formatted(primitive.name(), agent, name),
                        primitive.id()).withCase("agent").at("type")
                        .because("The resource cannot start if its agent is not installed.");
        return (isProvider && AgentCatalogue.bundled().isKnown(right) ? problem.as(Severity.ERROR) : problem)
                .fix(Edit.of("Use the agent " + name, design -> withAgent(design, primitive, right)));
    }

    /// A primitive cannot override the agent of its template.
    private static Design withAgent(Design design, Primitive primitive, AgentName agent) {
        return design.topology().templateOf(primitive)
                .map(template -> Edit.put("", Components.with(template, "agent", agent)).apply(design))
                .orElseGet(() -> Changes.element(design, primitive.id(), Primitive.class, each -> each.withAgent(agent)));
    }

    /// Short names are alike by chance: `fence_rsa` and `fence_rsb`; so are those of relatives: `ping` and `pingd`.
    private static boolean isSlip(String type, String known) {
        boolean lacksLastLetter = known.length() >= SHORTEST && known.equals(type + known.charAt(known.length() - 1))
                && Character.isLetter(known.charAt(known.length() - 1));
        return lacksLastLetter || Math.min(type.length(), known.length()) >= SHORTEST && Letters.between(type, known) <= type.length() / 3
                && !type.regionMatches(true, 0, known, 0, Math.min(type.length(), known.length()));
    }

    private static Stream<Problem> attributes(Resource resource) {
        OptionCatalogue catalogue = OptionCatalogue.metaOf(resource);
        List<String> unknown = resource.metaAttributes().stream().flatMap(set -> set.pairs().stream()).map(Nv::name)
                .filter(name -> catalogue.find(name).isEmpty() && OptionCatalogue.PRIMITIVE_META.find(name).isEmpty()).distinct().toList();
        if (unknown.isEmpty()) {
            return Stream.of();
        }
        List<String> known =
                Stream.concat(catalogue.all().stream(), OptionCatalogue.PRIMITIVE_META.all().stream()).map(Parameter::name).toList();
        return unknown.stream().flatMap(name -> nearest(name, known).stream()
                .map(right -> attribute(resource, name, right)));
    }

    private static Problem attribute(Resource resource, String name, String right) {
        Problem problem =
                Problem.of("%s has the unknown meta attribute %s. Did you mean %s?".formatted(resource.name(), name, right),
                        resource.id()).withCase("meta-attribute").at(name)
                        .because(IGNORED);
        return NvSet.names(resource.metaAttributes(), right) ? problem
                : problem.fix(Remedy.change("Change %s to %s".formatted(name, right), resource.id(),
                        Resource.class,
                        each -> each.withMetaAttributes(each.metaAttributes().stream().map(set -> renamed(set, name, right)).toList())));
    }

    private static NvSet renamed(NvSet set, String name, String right) {
        return set.withPairs(set.pairs().stream()
                .map(pair -> pair.name().equals(name) ? new Nv(right, pair.value(), pair.id()) : pair).toList());
    }

    private static Stream<Problem> operations(Primitive primitive) {
        return primitive.operations().stream().map(Operation::name).filter(name -> !OPERATIONS.contains(name)).distinct()
                .flatMap(name -> nearest(name, OPERATIONS).stream()
                        .map(right -> Problem.of(
                                "%s has the unknown operation %s. Did you mean %s?".formatted(primitive.name(), name,
                                        right),
                                primitive.id()).withCase("operation").atOperation(name)
                                .because("The intended operation is not configured.")));
    }

    private static boolean hasUsualOptions(Primitive primitive) {
        return primitive.operations().stream().allMatch(
                each -> each.meta().isEmpty() && each.attributes().isEmpty() && OF_OPERATIONS.containsAll(each.options().keySet()));
    }

    private static Stream<Problem> optionsOfOperations(Primitive primitive) {
        return Stream.concat(primitive.operations().stream().flatMap(each -> each.options().keySet().stream())
                .filter(name -> !OF_OPERATIONS.contains(name) && !BY_SCHEMA.contains(name) && nearest(name, OF_OPERATIONS).isEmpty())
                .distinct()
                .map(name -> Problem.of("An operation of %s has the invalid option %s.".formatted(primitive.name(), name),
                        primitive.id())
                        .withCase("operation-option").at(name)
                        .because("The CIB schema rejects the option. In a pcs command, put agent parameters before op.")),
                misspelt(primitive));
    }

    private static Stream<Problem> optionsOfConstraint(Constraint constraint) {
        return ConstraintWords.refusedOptions(constraint).map(name -> Problem
                .of("Constraint %s has the option %s, which is invalid for this type of constraint.".formatted(constraint.name(), name),
                        constraint.id())
                .withCase("constraint-option").at(name)
                .because("The CIB schema rejects the option."));
    }

    private static Stream<Problem> misspelt(Primitive primitive) {
        return ofOperations("An operation of " + primitive.name() + " has", primitive.operations().stream().flatMap(each -> Stream
                .concat(each.options().keySet().stream(), Stream.concat(names(each.meta()), names(each.attributes())))),
                List.of(primitive.id()));
    }

    private static Stream<Problem> ofOperations(String owner, Stream<String> names, List<ElementId> subjects) {
        return names.filter(name -> !OF_OPERATIONS.contains(name)).distinct().flatMap(name -> nearest(name, OF_OPERATIONS).stream()
                .map(right -> Problem.of("%s the unknown option %s. Did you mean %s?".formatted(owner, name, right), subjects)
                        .withCase("misspelt-option").at(name)
                        .because("The intended option is not set.")));
    }

    private static Stream<String> names(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name);
    }

    private static Optional<String> nearest(String word, List<String> known) {
        return NearestName.of(word, known).filter(right -> Character.toLowerCase(right.charAt(0)) == Character.toLowerCase(word.charAt(0)));
    }
}
