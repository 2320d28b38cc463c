package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.rules.RuleVerdict;

class Ops23PathsFitPlatformTest {

    private final Ops23PathsFitPlatform rule = new Ops23PathsFitPlatform();

    private static Designs database() {
        return Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql");
    }

    @Test
    void aDatabaseWithoutPathsIsReportedOnDebian() {
        RuleVerdict.of(rule, Versioned.on(database().design(), "Debian 12")).finds(on("db").stating("Debian 12")).everyFixRemoves();
    }

    @Test
    void theDefaultsSuitRhel() {
        RuleVerdict.of(rule, Versioned.on(database().design(), "RHEL 9")).findsNothing();
    }

    @Test
    void ownPathsAndAnUnknownPlatformAreNotReported() {
        RuleVerdict.of(rule, Versioned.on(database().param("db", "pgdata", "/srv/db").design(), "Debian 12")).findsNothing();
        RuleVerdict.of(rule, database()).findsNothing();
    }
}
