package org.quorate.rules.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.ExpectedFix;
import org.quorate.rules.RuleVerdict;

class Nod10ClusterNameTest {

    private final Nod10ClusterName rule = new Nod10ClusterName();

    @Test
    void none() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).named("")).finds(on().at("cluster_name")).everyFixRemoves();
    }

    @Test
    void blanksWithGfs2() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).named("my cluster name").resource("dlm", "ocf:pacemaker:controld"))
                .finds(on("dlm").at("cluster_name")).everyFixRemoves();
    }

    @Test
    void blanksWithout() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).named("my cluster name")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).named("prod-db").resource("dlm", "ocf:pacemaker:controld")).findsNothing();
    }

    @Test
    void aRunningClusterThatNeedsNoNameIsInfo() {
        Designs running = Designs.cluster().nodes(2).named("").property("dc-version", "2.1.5");
        RuleVerdict.of(rule, running).as(Severity.INFO);
        assertThat(RuleVerdict.of(rule, running.qdevice("ffsplit")).first().severity()).isEmpty();
    }

    @Test
    void theFixKeepsTheNameThatTheCibHas() {
        Designs design = Designs.cluster().nodes(2).named("").property("cluster-name", "files");
        RuleVerdict.of(rule, design).offers(ExpectedFix.adding("files")).everyFixRemoves();
    }
}
