package org.quorate.analysis.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterType;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.model.Bundle;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// Finds numbers and times of the CIB that Pacemaker does not read, or of which it reads the beginning only.
///
/// Source: Pacemaker 2.1.5 lib/common/strings.c (`scan_ll`, `crm_get_msec`), options.c (`pcmk__valid_percentage`), scores.c
public final class PacemakerValues {

    private static final Pattern NUMBER = Pattern.compile("\\s*[+-]?[0-9].*", Pattern.DOTALL);
    private static final Pattern SCORE = Pattern.compile("[+-]?INFINITY|(?i:red|yellow|green)");
    private static final Pattern PERCENTAGE = Pattern.compile("\\s*\\+?[0-9]+%.*", Pattern.DOTALL);
    /// digits that are meant as thousands or as a fraction, and are not read
    private static final Pattern CUT_NUMBER = Pattern.compile("\\s*([+-]?[0-9]{1,3})(?:[ .,'_][0-9]{3})+\\s*");
    /// a time where a count belongs
    private static final Pattern WITH_UNIT = Pattern.compile("[0-9]+(?:ms|s|sec|m|min|h)");
    private static final Pattern CUT_TIME =
            Pattern.compile("\\s*[+-]?[0-9]+(?:\\.0*[1-9.][0-9.]*|\\.[0-9]{3,}|\\s*[A-Za-z]+[^A-Za-z]*[0-9]).*", Pattern.DOTALL);

    private final List<Unread> unread = new ArrayList<>();

    private final boolean isPerNodeRead;

    private PacemakerValues(boolean isPerNodeRead) {
        this.isPerNodeRead = isPerNodeRead;
    }

    public static List<Unread> unread(Topology topology, PacemakerVersion version) {
        PacemakerValues values = new PacemakerValues(version.supportsDelayPerNode());
        Cluster cluster = topology.cluster();
        values.look(List.of(), "the cluster", cluster.properties(), OptionCatalogue.CLUSTER_PROPERTIES::find);
        values.look(List.of(), "the resource defaults", cluster.resourceDefaults(), OptionCatalogue.PRIMITIVE_META::find);
        values.look(List.of(), "the operation defaults", cluster.operationDefaults(), OptionCatalogue.OPERATION::find);
        topology.all(Resource.class).forEach(resource -> values.look(topology, resource));
        topology.all(Template.class).forEach(template -> template.operationSet().list().forEach(each -> values.look(template, each)));
        values.unread.addAll(ConstraintWords.unread(topology));
        return List.copyOf(values.unread);
    }

    private void look(Topology topology, Resource resource) {
        OptionCatalogue meta = OptionCatalogue.metaOf(resource);
        List<ElementId> subject = List.of(resource.id());
        look(subject, resource.name(), resource.metaAttributes(), meta::find);
        if (resource instanceof Primitive primitive) {
            if (topology.isFenceDevice(primitive)) {
                look(subject, primitive.name(), primitive.instanceAttributes(), OptionCatalogue.FENCE_DEVICE::find);
                if (hasDelayPerNode(primitive) && !isPerNodeRead) {
                    add(subject, primitive.name(), "pcmk_delay_base", primitive.parameter("pcmk_delay_base").orElseThrow(),
                            "one duration for all nodes (values per node require Pacemaker 2.1.2)", "", Optional.of("0s"));
                }
            }
            primitive.operations().forEach(operation -> look(primitive, operation));
        } else if (resource instanceof Bundle bundle) {
            bundle.network().map(network -> network.options().get("add-host")).ifPresent(value -> PacemakerWords.misspeltSchemaFlag(value)
                    .ifPresent(expected -> unread.add(PacemakerWords.unread(subject, bundle.name(), "add-host", value, expected))));
        }
    }

    private void look(ClusterElement resource, Operation operation) {
        String owner = operation.name() + " of " + resource.name();
        List<ElementId> subject = List.of(resource.id());
        look(subject, owner, "interval", ParameterType.TIME, operation.interval(), Optional.empty());
        operation.options().forEach((option, value) -> OptionCatalogue.OPERATION.find(option)
                .ifPresent(known -> {
                    look(subject, owner, option, known.type(), value, known.preset());
                    expectedBySchema(known, value)
                            .ifPresent(expected -> unread.add(PacemakerWords.unread(subject, owner, option, value, expected)));
                }));
        look(subject, owner, operation.meta(), OptionCatalogue.OPERATION::find);
    }

    /// The schema checks the options of an operation, unlike the values in a set.
    private static Optional<String> expectedBySchema(Parameter option, String value) {
        return switch (option.type()) {
            case BOOLEAN -> PacemakerWords.misspeltSchemaFlag(value);
            case SELECT ->
                    PacemakerWords.inOtherCase(value, option.choices()).or(() -> PacemakerWords.misspelt(value, option.choices()));
            default -> Optional.empty();
        };
    }

    private void look(List<ElementId> subject, String owner, List<NvSet> sets, Function<String, Optional<Parameter>> known) {
        sets.stream().flatMap(set -> set.pairs().stream()).forEach(pair -> pair.text().ifPresent(value -> known.apply(pair.name())
                .ifPresent(option -> {
                    look(subject, owner, pair.name(), option.type(), value, option.preset());
                    word(subject, owner, option, value);
                })));
    }

    private void look(List<ElementId> subject, String owner, String option, ParameterType type, String value, Optional<String> preset) {
        switch (type) {
            case TIME -> {
                if (!Durations.isWholeSeconds(value)) {
                    time(option, value).or(() -> cut(CUT_TIME, value).flatMap(_ -> Durations.millis(value)).map(PacemakerValues::spelt))
                            .ifPresent(taken -> add(subject, owner, option, value, "a duration such as 90s or 2min", taken, preset));
                }
            }
            case INTEGER, SCORE -> {
                Optional<String> taken = NUMBER.matcher(value).matches() || SCORE.matcher(value.strip()).matches()
                        ? cut(CUT_NUMBER, value).map(_ -> value.strip().split("[ .,'_]", 2)[0])
                                .or(() -> cut(WITH_UNIT, value).map(_ -> value.replaceAll("\\D", "")))
                        : Optional.of("");
                taken.ifPresent(text -> add(subject, owner, option, value, "a whole number", text, preset));
            }
            case PERCENTAGE -> {
                if (!PERCENTAGE.matcher(value).matches()) {
                    add(subject, owner, option, value, "a percentage such as 80%", "", preset);
                }
            }
            case STRING, BOOLEAN, SELECT -> {
            }
        }
    }

    private void word(List<ElementId> subject, String owner, Parameter option, String value) {
        switch (option.type()) {
            case BOOLEAN -> PacemakerWords.misspeltFlag(value)
                    .ifPresent(expected -> unread.add(PacemakerWords.unread(subject, owner, option.name(), value, expected)));
            case SELECT -> (option.name().equals("no-quorum-policy") ? PacemakerWords.unknown(value, option.choices())
                    : PacemakerWords.misspelt(value, option.choices()))
                    .ifPresent(expected -> unread.add(PacemakerWords.unread(subject, owner, option.name(), value, expected)));
            default -> {
            }
        }
    }

    /// @return empty text for what is no time
    private static Optional<String> time(String option, String value) {
        boolean ofOperation = option.equals("timeout") || option.equals("start-delay");
        Optional<Long> millis = ofOperation ? Durations.timeout(value) : Durations.millis(value);
        boolean read = millis.filter(time -> time >= 0 || option.endsWith("watchdog-timeout")).isPresent();
        return read ? Optional.empty() : Optional.of("");
    }

    private static Optional<String> cut(Pattern form, String value) {
        return Optional.of(value).filter(text -> !text.startsWith("P") && form.matcher(text).matches());
    }

    private static String spelt(long millis) {
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }

    private void add(List<ElementId> subject, String owner, String option, String value, String expected, String taken,
            Optional<String> preset) {
        Optional<String> counts = taken.isEmpty() ? preset.map(text -> "the default (" + text + ")") : Optional.of(taken);
        unread.add(new Unread(subject, owner, option, value, expected, counts, !taken.isEmpty()));
    }

    /// Whether a fence device has a delay for each node, and not one for all.
    public static boolean hasDelayPerNode(Primitive device) {
        return device.parameter("pcmk_delay_base").filter(value -> value.contains(":")).isPresent();
    }
}
