package org.quorate.simulate.safety;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.text.DataFile;

/// Lists the rules whose fixes may change where resources can run. `exempt-rules.txt` gives the reasons.
public final class ExemptRules {

    static final Set<String> IDS = DataFile.lines(ExemptRules.class, "exempt-rules.txt").flatMap(line -> Stream.of(line.split(" +")))
            .collect(Collectors.toUnmodifiableSet());

    private ExemptRules() {
    }

    public static boolean cover(Finding finding) {
        return IDS.contains(finding.rule());
    }
}
