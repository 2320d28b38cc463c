package org.quorate.analysis.agents;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.CorosyncCatalogue;
import org.quorate.agents.OptionCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// An option that stands where nothing reads it, and has a meaning elsewhere.
///
/// Source: Pacemaker lib/pengine/complex.c (`get_meta_attributes`), clone.c (`clone_unpack`), xml/upgrade-2.10.xsl
///
/// @param owner   empty: the cluster
/// @param stands  where it is, after "in"
/// @param belongs where it is read, after "in"
/// @param isParameter whether it is among the agent's parameters
public record Misplaced(Optional<Resource> owner, String option, String stands, String belongs, boolean isParameter) {

    private static final String META = "the meta attributes of ";
    private static final String RESOURCE_DEFAULTS = "the resource defaults";
    private static final String OPERATION_DEFAULTS = "the operation defaults";
    private static final String PROPERTIES = "the cluster properties";
    private static final Set<String> OF_OPERATIONS = Set.of("on-fail", "timeout", "interval", "start-delay");
    /// options of clones alone, with what counts without them
    private static final Map<String, String> OF_CLONES = Map.of("notify", "false", "interleave", "false", "promotable", "false",
            "clone-max", "", "clone-min", "0", "clone-node-max", "1", "promoted-max", "1", "promoted-node-max", "1");

    /// Among the defaults and in corosync.conf.
    public static Stream<Misplaced> inCluster(Cluster cluster) {
        Predicate<String> property = name -> OptionCatalogue.CLUSTER_PROPERTIES.find(name).isPresent() && cluster.property(name).isEmpty();
        List<NvSet> resources = cluster.resourceDefaults();
        List<NvSet> operations = cluster.operationDefaults();
        Optional<Resource> none = Optional.empty();
        return Stream.of(all(none, names(resources).filter(property), RESOURCE_DEFAULTS, PROPERTIES),
                all(none, names(operations).filter(property), OPERATION_DEFAULTS, PROPERTIES),
                all(none, only(resources, operations).filter(OF_OPERATIONS::contains), RESOURCE_DEFAULTS, OPERATION_DEFAULTS),
                all(none, only(operations, resources).filter(Misplaced::isMeta), OPERATION_DEFAULTS, RESOURCE_DEFAULTS),
                section("totem", cluster.corosync().totem(), "quorum", cluster.corosync().quorum()),
                section("quorum", cluster.corosync().quorum(), "totem", cluster.corosync().totem())).flatMap(each -> each);
    }

    private static Stream<Misplaced> section(String name, Map<String, String> options, String other, Map<String, String> others) {
        return all(Optional.empty(), options.keySet().stream().filter(option -> CorosyncCatalogue.find(name, option).isEmpty()
                && CorosyncCatalogue.find(other, option).isPresent() && !others.containsKey(option)),
                "the %s section of corosync.conf".formatted(name), "the %s section".formatted(other));
    }

    /// In one resource. What is said in the right place, too, does no harm.
    public static Stream<Misplaced> in(Facts facts, Resource resource) {
        Optional<Resource> owner = Optional.of(resource);
        String name = resource.name();
        List<NvSet> meta = resource.metaAttributes();
        Stream<Misplaced> ofClone = facts.resources().cloneOf(name).stream().flatMap(clone -> all(owner,
                names(meta).filter(option -> isLost(facts, clone, option, NvSet.text(meta, option).orElse(""))), META + name,
                "the meta attributes of clone " + clone.name()));
        Stream<String> asParameters = only(resource.instanceAttributes(), meta)
                .filter(option -> isMeta(option) || resource instanceof Clone && OF_CLONES.containsKey(modern(option)))
                .filter(option -> !readsParametersAsMeta(facts)
                        && facts.resources().primitives(resource).noneMatch(primitive -> mayRead(facts, primitive, option)));
        Stream<String> asMeta = only(meta, resource.instanceAttributes()).filter(option -> !isAnyMeta(option)).filter(option -> facts
                .resources().primitives(resource)
                .anyMatch(each -> reads(facts, each, option) && !NvSet.names(each.instanceAttributes(), option)));
        return Stream.of(ofClone,
                asParameters.distinct().map(option -> new Misplaced(owner, option, "the parameters of " + name, "its meta attributes",
                        true)),
                all(owner, asMeta, META + name, "the agent's parameters"),
                resource instanceof Primitive primitive ? operations(facts, primitive) : Stream.<Misplaced>empty()).flatMap(each -> each);
    }

    private static Stream<Misplaced> operations(Facts facts, Primitive primitive) {
        Optional<Resource> owner = Optional.of(primitive);
        Set<String> said = new LinkedHashSet<>();
        for (Operation operation : primitive.operations()) {
            said.addAll(operation.options().keySet());
            for (List<NvSet> sets : List.of(operation.meta(), operation.attributes())) {
                sets.forEach(set -> set.pairs().forEach(pair -> said.add(pair.name())));
            }
        }
        return Stream.concat(
                all(owner, said.stream().filter(option -> isMeta(option) && !NvSet.names(primitive.metaAttributes(), option)),
                        "an operation of " + primitive.name(), "the resource's meta attributes"),
                all(owner, names(primitive.metaAttributes()).filter(option -> OF_OPERATIONS.contains(option) && !said.contains(option)
                        && !reads(facts, primitive, option)), META + primitive.name(), "an operation"));
    }

    /// Whether a clone does otherwise than something in it says.
    private static boolean isLost(Facts facts, Clone clone, String option, String value) {
        String name = modern(option);
        // on a primitive, notify has the others told of an instance that was fenced
        if (!OF_CLONES.containsKey(name) || name.equals("notify") || name.equals("promotable") && clone.isPromotable() || Stream
                .concat(names(clone.metaAttributes()), names(facts.topology().cluster().resourceDefaults()))
                .anyMatch(said -> modern(said).equals(name))) {
            return false;
        }
        return !value.equalsIgnoreCase(name.equals("clone-max") ? Integer.toString(facts.nodes().all().size()) : OF_CLONES.get(name));
    }

    private static String modern(String option) {
        return option.replace("master-", "promoted-");
    }

    /// Pacemaker 1 does, and later ones move them when they read a CIB of its schemas.
    private static boolean readsParametersAsMeta(Facts facts) {
        return facts.version().isBefore("2")
                || facts.topology().cluster().validateWith().filter(schema -> schema.matches("pacemaker-[012]\\..*")).isPresent();
    }

    /// Operations once had `requires`, and fence devices a parameter `priority`.
    private static boolean isMeta(String option) {
        return OptionCatalogue.PRIMITIVE_META.find(option).isPresent() && !option.equals("requires") && !option.equals("priority");
    }

    private static boolean isAnyMeta(String option) {
        return option.equals("description") || Stream.of(OptionCatalogue.PRIMITIVE_META, OptionCatalogue.CLONE_META,
                OptionCatalogue.FENCE_META).anyMatch(catalogue -> catalogue.find(option).isPresent());
    }

    private static boolean reads(Facts facts, Primitive primitive, String option) {
        return facts.isFenceDevice(primitive) && OptionCatalogue.FENCE_DEVICE.find(option).isPresent() || AgentCatalogue.bundled()
                .find(primitive.agent()).stream().flatMap(agent -> agent.parameters().stream())
                .anyMatch(each -> each.name().equals(option));
    }

    /// An unknown agent may have any parameter that a variable of the shell can be named after.
    private static boolean mayRead(Facts facts, Primitive primitive, String option) {
        return reads(facts, primitive, option) || !option.contains("-") && AgentCatalogue.bundled().find(primitive.agent()).isEmpty();
    }

    private static Stream<String> names(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name);
    }

    private static Stream<String> only(List<NvSet> here, List<NvSet> there) {
        return names(here).filter(name -> !NvSet.names(there, name));
    }

    private static Stream<Misplaced> all(Optional<Resource> owner, Stream<String> options, String stands, String belongs) {
        return options.distinct().map(option -> new Misplaced(owner, option, stands, belongs, false));
    }

    /// A meta attribute of a clone, as the Pacemaker of the cluster reads it.
    public static Optional<String> meta(Facts facts, Clone clone, String name) {
        return clone.meta(name).or(() -> NvSet.text(clone.instanceAttributes(), name).filter(_ -> readsParametersAsMeta(facts)));
    }
}
