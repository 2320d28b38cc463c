package org.quorate.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Numbers;
import org.quorate.rules.Fixer;
import org.quorate.rules.Waiving;

/// Asks on the terminal which remedy of a finding is to be applied. No number, or the end of the input, means none.
final class AskingDecision implements Fixer.Decision {

    private final Streams streams;
    private final BufferedReader answers;

    AskingDecision(Streams streams) {
        this.streams = streams;
        answers = new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Fix> on(Finding finding) {
        streams.err().println(Terminal.line(finding.rule() + " " + finding.message()));
        for (int i = 0; i < finding.fixes().size(); i++) {
            streams.err().printf("  %d  %s\n", i + 1, Terminal.line(finding.fixes().get(i).label()));
        }
        streams.err().println("  a  Accept the finding");
        streams.err().printf("Your choice (%s, a, or Enter to skip): ",
                finding.fixes().size() == 1 ? "1" : "1 to " + finding.fixes().size());
        streams.err().flush();
        try {
            String answer = Objects.requireNonNullElse(answers.readLine(), "").strip();
            return answer.equalsIgnoreCase("a") ? accepted(finding)
                    : Numbers.integer(answer).filter(number -> number >= 1 && number <= finding.fixes().size())
                            .map(number -> finding.fixes().get(number - 1));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// A waiver has a reason: without one the finding stays.
    private Optional<Fix> accepted(Finding finding) throws IOException {
        streams.err().print("Reason: ");
        streams.err().flush();
        return Optional.ofNullable(answers.readLine()).map(String::strip).filter(reason -> !reason.isEmpty())
                .map(reason -> new Fix("accepted: " + reason, Waiving.of(Waiving.waivers(finding, reason, "", Optional.empty())), false));
    }
}
