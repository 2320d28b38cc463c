package org.quorate.cli;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Combination;
import org.quorate.blueprint.Distributions;
import org.quorate.cli.output.Streams;
import org.quorate.export.TaskNotice;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.model.DistributionDefaults;
import org.quorate.template.Template;
import org.quorate.template.Templates;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate new`
@Command(name = "new", description = "Create a design from a template, or list the templates.", mixinStandardHelpOptions = true)
final class NewCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "A template, a blueprint or a blueprint file. Omit it to list them.")
    private @Nullable String argument;

    @Option(names = "--template", paramLabel = "NAME", description = "The same as the argument NAME.")
    private @Nullable String option;

    @Option(names = "--set", paramLabel = "PARAMETER=VALUE", description = "Set a parameter, such as platform or distribution. Repeatable.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--parameters", description = "List the parameters of the template instead of creating a design.")
    private boolean listsParameters;

    @Mixin
    private BlueprintOption own = new BlueprintOption();

    @Option(names = "-o", paramLabel = "DESIGN", description = "The file to create. Use - for standard output.")
    private @Nullable String output;

    NewCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException {
        if (argument != null && option != null) {
            throw new Refusal("Both %s and %s are specified as the template. To name the new file, use -o DESIGN.".formatted(option, argument));
        }
        String name = option == null ? argument : option;
        Optional<Template> template = Optional.ofNullable(name).flatMap(Templates::named);
        if (name == null) {
            Templates.all().forEach(this::describe);
            BlueprintListing.workloads(own.load(""), streams);
            if (output != null) {
                streams.err().println("warning: No design was created. Choose one of these with --template NAME.");
            }
        } else if (template.isEmpty()) {
            useBlueprint(name);
        } else if (listsParameters) {
            describe(template.get());
            BlueprintListing.distributions(distribution(), streams);
        } else {
            String file = output();
            Design design = create(template.get());
            files.create(file, design);
            TaskNotice.of(design.info()).forEach(streams.notes()::println);
            reportDistribution(design);
        }
        return ExitCode.FINE;
    }

    static List<String> names(Blueprints blueprints) {
        return Stream.concat(Templates.all().stream().map(Template::name),
                blueprints.all(Blueprint.Kind.WORKLOAD).stream().map(Blueprint::name)).toList();
    }

    private void useBlueprint(String workload) throws Refusal, IOException {
        Blueprints blueprints = own.load(workload);
        if (!Blueprints.isFile(workload) && !names(blueprints).contains(workload) && !blueprints.unusable().containsKey(workload)) {
            throw new Refusal("Template " + workload + " does not exist. Use one of: " + String.join(", ", names(blueprints)));
        }
        Combination combination =
                blueprints.combine(BlueprintOption.workload(blueprints, workload), Optional.ofNullable(values.remove("platform")));
        if (listsParameters) {
            BlueprintListing.parameters(combination, values, streams);
            return;
        }
        Addition created = combination.create(values);
        BlueprintListing.warnings(created, streams);
        Design design = created.design();
        files.create(output(), design);
        BlueprintListing.result("Created", Design.EMPTY, design, "", streams);
        reportDistribution(design);
    }

    private void reportDistribution(Design design) {
        Optional<Distribution> chosen = ClusterSoftware.of(design.topology()).distribution();
        if (chosen.isEmpty()) {
            streams.notes().println("No distribution specified. Use --set distribution=NAME to select its versions, agents and paths.");
            return;
        }
        streams.notes().println("The design is for %s, with Pacemaker %s.".formatted(chosen.get().title(), chosen.get().pacemaker()));
        streams.notes().println("For another distribution, use --set distribution=NAME. --parameters lists the names.");
    }

    private String distribution() {
        return values.getOrDefault(Distributions.PARAMETER, DistributionDefaults.defaultId());
    }

    private Design create(Template template) throws Refusal {
        DistributionDefaults defaults = Distributions.defaults(distribution());
        values.remove(Distributions.PARAMETER);
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Map.Entry<String, String> value : values.entrySet()) {
            if (!value.getValue().matches("[+-]?\\d{1,9}")) {
                throw new Refusal("%s is '%s'; expected a whole number. Use --parameters to list the parameters of %s."
                        .formatted(value.getKey(), value.getValue(), template.name()));
            }
            counts.put(value.getKey(), Integer.valueOf(value.getValue()));
        }
        try {
            return template.create(counts, defaults);
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(impossible.getMessage());
        }
    }

    private String output() throws Refusal {
        if (output == null) {
            throw new Refusal("No output file specified. Use -o DESIGN.");
        }
        return output;
    }

    private void describe(Template template) {
        streams.out().printf("%s\n    %s\n", template.name(), template.summary());
        template.parameters().forEach(parameter -> streams.out().printf("    --set %s=%d   %s (%d to %d)\n", parameter.name(),
                parameter.byDefault(), parameter.description(), parameter.least(), parameter.most()));
    }
}
