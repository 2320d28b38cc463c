package org.quorate.profile;

import java.util.List;
import java.util.Map;
import org.quorate.finding.FileProblem;
import org.quorate.rules.Rule;

/// What a team asks of its designs.
///
/// @param severities rule id to the name of a severity, or to `off`
/// @param rules      its own rules
/// @param agents     its own agents, with their statements in the format of the agent catalogue
/// @param warnings   the slips in its file
record Profile(Map<String, String> severities, List<Rule> rules, Map<String, String> agents, List<FileProblem> warnings) {

    public Profile {
        severities = Map.copyOf(severities);
        rules = List.copyOf(rules);
    }
}
