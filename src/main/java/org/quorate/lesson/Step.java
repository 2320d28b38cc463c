package org.quorate.lesson;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One step of a lesson.
public sealed interface Step {

    /// Something to read.
    record Read(String text) implements Step {}

    /// A question that is answered before its scenario is played.
    ///
    /// @param play   the name of the scenario
    /// @param answer the fact that is asked for
    /// @param then   what is said afterwards; facts stand in braces
    record Ask(String question, String play, Fact answer, String then) implements Step {

        static final Pattern BRACES = Pattern.compile("\\{([^}]+)}");
        static final String ANSWER = "answer";

        /// What it asks for, and what stands in braces.
        Stream<Fact> facts() {
            return Stream.concat(Stream.of(answer), BRACES.matcher(then).results().flatMap(found -> Fact.parse(found.group(1)).stream()));
        }

        /// What is said afterwards, with the facts of the prediction.
        public String then(Prediction prediction) {
            return BRACES.matcher(then)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            (found.group(1).equals(ANSWER) ? answer : Fact.parse(found.group(1)).orElseThrow()).text(prediction)));
        }
    }

    /// The task.
    record Solve(String text) implements Step {}
}
