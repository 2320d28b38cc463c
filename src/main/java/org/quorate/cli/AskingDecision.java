package org.quorate.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Numbers;
import org.quorate.model.Settings;
import org.quorate.rules.Fixer;
import org.quorate.rules.Waiving;
import org.quorate.simulate.safety.Price;

/// Asks on the terminal which remedy of a finding is to be applied. No number, or the end of the input, means none.
final class AskingDecision implements Fixer.Decision {

    private final Streams streams;
    private final BufferedReader answers;
    private boolean hasEnded;
    private boolean isAfterPlan;

    AskingDecision(Streams streams) {
        this.streams = streams;
        answers = new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Fix> on(Finding finding, Function<Fix, List<Price>> prices) {
        markEndOfPlan();
        return ask(finding.rule() + " " + finding.message(), finding.fixes(), prices,
                reason -> Waiving.waivers(finding, reason, "", Optional.empty()));
    }

    void notePlanQuestion() {
        isAfterPlan = true;
    }

    /// Separates a question about a finding from the plan, if the last question was about that.
    void markEndOfPlan() {
        if (isAfterPlan) {
            streams.err().print("\nThe plan for the goals ends here. The next questions are about other findings.\n");
        }
        isAfterPlan = false;
    }

    /// Lists some fixes below a question, and reads the choice.
    Optional<Fix> ask(String question, List<Fix> fixes, Function<Fix, List<Price>> prices, Function<String, List<
            Settings.Waiver>> waivers) {
        streams.err().println(Terminal.line(question));
        for (int i = 0; i < fixes.size(); i++) {
            streams.err().printf("  %d  %s\n", i + 1, Terminal.line(fixes.get(i).label()));
            prices.apply(fixes.get(i)).forEach(price -> streams.err().println("     " + Terminal.line(price.line())));
        }
        return choose(fixes, waivers);
    }

    /// Whether the input has ended, so that further questions get no answer.
    boolean hasEnded() {
        return hasEnded;
    }

    /// Reads the choice between fixes that are already listed.
    ///
    /// @param waivers creates those that accept the finding, from a reason
    Optional<Fix> choose(List<Fix> fixes, Function<String, List<Settings.Waiver>> waivers) {
        streams.err().println("  a  Accept the finding");
        String numbers = switch (fixes.size()) {
            case 0 -> "";
            case 1 -> "1, ";
            default -> "1 to %d, ".formatted(fixes.size());
        };
        streams.err().printf("Your choice (%sa, or Enter to skip): ", numbers);
        streams.err().flush();
        try {
            String line = answers.readLine();
            hasEnded = line == null;
            String answer = Objects.requireNonNullElse(line, "").strip();
            return answer.equalsIgnoreCase("a") ? accepted(waivers)
                    : Numbers.integer(answer).filter(number -> number >= 1 && number <= fixes.size()).map(number -> fixes.get(number - 1));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// A waiver has a reason: without one the finding stays.
    private Optional<Fix> accepted(Function<String, List<Settings.Waiver>> waivers) throws IOException {
        streams.err().print("Reason: ");
        streams.err().flush();
        return Optional.ofNullable(answers.readLine()).map(String::strip).filter(reason -> !reason.isEmpty())
                .map(reason -> new Fix("accepted: " + reason, Waiving.of(waivers.apply(reason)), false));
    }
}
