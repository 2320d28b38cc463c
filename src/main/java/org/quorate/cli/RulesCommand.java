package org.quorate.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.quorate.cli.output.Json;
import org.quorate.cli.output.Streams;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.rules.Rules;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate rules`
@Command(name = "rules", description = "List all rules.", mixinStandardHelpOptions = true)
final class RulesCommand implements Callable<Integer> {

    enum Format { text, json, md }

    private final Streams streams;

    @Option(names = "--format", defaultValue = "text", description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    @Mixin
    private final ProfileOption profiling = new ProfileOption();

    RulesCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException, UnusableFileException {
        Rules rules = profiling.rules();
        switch (format) {
            case text -> rules.pages().forEach(page -> streams.out().printf("%-7s %-8s %s\n", page.id(), page.severity().word(), page.title()));
            case md -> rules.pages().forEach(page -> streams.out().print(page.markdown() + "\n"));
            case json -> Json.write(streams.out(), json -> {
                json.writeStartArray();
                for (RulePage page : rules.pages()) {
                    json.writeStartObject();
                    json.writeStringProperty("id", page.id());
                    json.writeStringProperty("title", page.title());
                    json.writeStringProperty("severity", page.severity().word());
                    json.writeStringProperty("harm", page.harm().map(Harm::word).orElse(null));
                    json.writeStringProperty("summary", page.summary());
                    json.writeStringProperty("source", page.source());
                    json.writeEndObject();
                }
                json.writeEndArray();
            });
        }
        return ExitCode.FINE;
    }
}
