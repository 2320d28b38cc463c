package example;

import java.util.List;
import org.quorate.rules.Rule;
import org.quorate.rules.RuleProvider;

public final class TeamRules implements RuleProvider {

    @Override
    public List<Rule> rules() {
        return List.of(new Xyz08OrphansAreStopped(), new Xyz09OrphansAreReported());
    }
}
