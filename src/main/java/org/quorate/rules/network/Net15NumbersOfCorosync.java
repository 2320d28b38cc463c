package org.quorate.rules.network;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Unread;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Net15NumbersOfCorosync extends BuiltInRule {

    private static final Pattern SPACED = Pattern.compile("[0-9]{1,3}([ _'][0-9]{3})+|[0-9]+");

    Net15NumbersOfCorosync() {
        super(declare("NET-15").goalImpact(GoalImpact.SIMULATED).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.corosyncUnread().stream().map(Net15NumbersOfCorosync::problem);
    }

    private static Problem problem(Unread unread) {
        Problem problem = Problem.of("%s has the invalid value \"%s\" in %s; expected %s.".formatted(unread.option(), unread.value(),
                unread.owner(), unread.expected()), unread.subjects()).at(unread.option(), unread.value())
                .because("Corosync does not start with this value.");
        Optional<String> meant = meant(unread);
        // a node or a quorum device may have the name of a section
        return !unread.subjects().isEmpty() ? problem : switch (unread.owner()) {
            case "totem" -> meant.map(value -> problem.fix(Remedy.setTotemOption(unread.option(), value))).orElse(problem);
            case "quorum" -> meant.map(value -> problem.fix(Remedy.setQuorumOption(unread.option(), value))).orElse(problem);
            default -> problem;
        };
    }

    /// the number that a person reads there, where only one can be meant
    private static Optional<String> meant(Unread unread) {
        String text = unread.value().replaceFirst("\\s*(#|//).*", "").strip();
        if (unread.isSwitch()) {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "yes", "on", "true", "1" -> Optional.of("1");
                case "no", "off", "false", "0" -> Optional.of("0");
                default -> Optional.empty();
            };
        }
        return SPACED.matcher(text).matches() ? Optional.of(text.replaceAll("[ _']", "")) : Optional.empty();
    }
}
