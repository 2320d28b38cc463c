package org.quorate.cli;

import java.util.concurrent.Callable;
import org.quorate.cli.output.Streams;
import org.quorate.designfile.DesignSchema;
import picocli.CommandLine.Command;

/// `quorate schema`
@Command(
        name = "schema",
        description = "Print the JSON Schema of design files, for completion and validation in editors.",
        mixinStandardHelpOptions = true)
final class SchemaCommand implements Callable<Integer> {

    private final Streams streams;

    SchemaCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        streams.out().print(DesignSchema.text());
        return ExitCode.FINE;
    }
}
