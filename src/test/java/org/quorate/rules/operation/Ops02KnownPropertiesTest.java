package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.agents.OptionCatalogue;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Ops02KnownPropertiesTest {

    private final Ops02KnownProperties rule = new Ops02KnownProperties();

    @Test
    void aTypingErrorAndAnInvention() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("stonit-enabled", "true").property("bogus_prop", "1"))
                .finds(
                        on().ofCase("unknown").at("stonit-enabled").stating("3.0.2"),
                        on().ofCase("unknown").at("bogus_prop").stating("3.0.2")).everyFixRemoves();
    }

    @Test
    void knownOnesAndWhatAgentsKeep() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("stonith-enabled", "true").property("hana_prd_site_srHook_a", "SOK")
                .property("redis_REPL_INFO", "controller-0").property("azure-events-az_globalPullState", "IDLE")).findsNothing();
    }

    @Test
    void oneOfPacemaker1() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("default-resource-stickiness", "100"))
                .finds(on().ofCase("removed").at("default-resource-stickiness").stating("2.0")).everyFixRemoves();
    }

    @Test
    void everyPropertyThatIsOfferedIsKnown() {
        Designs cluster = Designs.cluster().nodes(2);
        OptionCatalogue.CLUSTER_PROPERTIES.all().forEach(property -> cluster.property(property.name(), "0"));
        RuleVerdict.of(rule, cluster).findsNothing();
    }

    @Test
    void aNewWordForAnOlderPacemaker() {
        Designs cluster = Designs.cluster().nodes(2).property("fencing-enabled", "true").property("node-pending-timeout", "0");
        RuleVerdict.of(rule, forPacemaker("2.1", cluster))
                .finds(on().ofCase("other-version").at("fencing-enabled").stating("2.1", "3.0.2")).everyFixRemoves();
        RuleVerdict.of(rule, forPacemaker("3.0", cluster)).findsNothing();
        RuleVerdict.of(rule, forPacemaker("a newer one", cluster)).findsNothing();
    }

    @Test
    void anOldWordForANewerPacemaker() {
        Designs cluster = Designs.cluster().nodes(2).property("remove-after-stop", "true");
        RuleVerdict.of(rule, forPacemaker("3.0", cluster))
                .finds(on().ofCase("other-version").at("remove-after-stop").stating("3.0")).everyFixRemoves();
        RuleVerdict.of(rule, forPacemaker("2.1", cluster)).findsNothing();
    }

    private static Design forPacemaker(String version, Designs designs) {
        Design design = designs.design();
        return design.withInfo(Components.with(design.info(), "pacemaker", Optional.of(version)));
    }

    @Test
    void aBackportToPacemaker1() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("dc-version", "1.1.23-1.el7").property("fence-reaction", "panic"))
                .findsNothing();
    }
}
