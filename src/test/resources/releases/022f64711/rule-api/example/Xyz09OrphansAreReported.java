package example;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

/// Offers no automatic fix, so the advice is the item of its page that has the case id.
final class Xyz09OrphansAreReported implements Rule {

    @Override
    public String id() {
        return "XYZ-09";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(Problem.of("An orphan has no owner.").withCase("unowned"));
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.NONE;
    }

    @Override
    public MissingData missingData(Facts facts) {
        return MissingData.OTHER;
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public boolean appliesToClusters() {
        return true;
    }
}
