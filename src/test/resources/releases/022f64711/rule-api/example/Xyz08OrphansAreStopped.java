package example;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Xyz08OrphansAreStopped implements Rule {

    private static final String PROPERTY = "stop-orphan-resources";

    @Override
    public String id() {
        return "XYZ-08";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.asWritten().cluster().property(PROPERTY).filter(value -> !CibBoolean.isTrue(value)).stream()
                .map(_ -> Problem.of("Resources that are deleted go on running.").at(PROPERTY).fix(Remedy.removeProperty(PROPERTY)));
    }
}
