package org.quorate.rules.fencing.levels;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen62EffectCoversWritersTest {

    private final Fen62EffectCoversWriters rule = new Fen62EffectCoversWriters();

    private static Designs split() {
        return Designs.cluster().nodes(2).fence("red", "fence_scsi", "node1").param("red", "devices", "/dev/red")
                .fence("blue", "fence_scsi", "node1").param("blue", "devices", "/dev/blue");
    }

    @Test
    void eachDeviceAloneEndsTheFencing() {
        RuleVerdict.of(rule, split()).about("blue");
    }

    @Test
    void eachLevelAloneEndsTheFencing() {
        RuleVerdict.of(rule, split().level("node1", 1, "red").level("node1", 2, "blue")).about("red");
    }

    @Test
    void oneLevelCutsOffBothDisks() {
        RuleVerdict.of(rule, split().level("node1", 1, "red", "blue")).findsNothing();
    }

    @Test
    void theLevelAlsoCutsPower() {
        RuleVerdict.of(rule, split().fence("ipmi", "fence_ipmilan", "node1").level("node1", 1, "red", "ipmi")).findsNothing();
    }
}
