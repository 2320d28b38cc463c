package org.quorate.cli;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.Streams;
import org.quorate.template.Template;
import org.quorate.template.Templates;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate new`
@Command(name = "new", description = "Create a design from a template, or list the templates.", mixinStandardHelpOptions = true)
final class NewCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Option(names = "--template", paramLabel = "NAME", description = "The template to use. Omit it to list the templates.")
    private @Nullable String name;

    @Option(names = "--set", paramLabel = "PARAMETER=NUMBER", description = "Set a parameter of the template. Repeatable.")
    private Map<String, Integer> counts = new LinkedHashMap<>();

    @Option(names = "-o", paramLabel = "DESIGN", description = "The file to create. Use - for standard output.")
    private @Nullable String output;

    NewCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException {
        if (name == null) {
            Templates.all().forEach(this::describe);
            return ExitCode.FINE;
        }
        Template template = Templates.named(name).orElseThrow(() -> new Refusal("Template " + name + " does not exist. Use one of: "
                + Templates.all().stream().map(Template::name).collect(Collectors.joining(", "))));
        if (output == null) {
            throw new Refusal("No output file specified. Use -o DESIGN.");
        }
        try {
            files.create(output, template.create(counts));
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(impossible.getMessage());
        }
        return ExitCode.FINE;
    }

    private void describe(Template template) {
        streams.out().printf("%s%n    %s%n", template.name(), template.summary());
        template.parameters().forEach(parameter -> streams.out().printf("    --set %s=%d   %s (%d to %d)%n", parameter.name(),
                parameter.byDefault(), parameter.description(), parameter.least(), parameter.most()));
    }
}
