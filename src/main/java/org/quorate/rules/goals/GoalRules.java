package org.quorate.rules.goals;

import java.util.List;
import org.quorate.rules.Rule;

/// The rules on goals and saved scenarios.
public final class GoalRules {

    private GoalRules() {
    }

    public static List<Rule> all() {
        return List.of(new Goal01ServicesMeetGoals(), new Goal02ScenariosPass(), new Goal03GoalsAreValid());
    }
}
