package org.quorate.simulate.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Combination;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;

/// After each node's standby and loss, both engines name the same interrupted, migrated and stopped services.
class ShippedDesignsAgreeTest {

    @Test
    void aVmThatIsOrderedAfterItsStorageCloneMigratesLive() throws Exception {
        Path file = Path.of("src/test/resources/cases/scheduler/migrate-after-clone.crm");
        Design design = Importer.read(List.of(new NamedText(file.toString(), Files.readString(file))), false).design();

        assertThat(states(WhatIf.of(Facts.of(design.topology())), "standby:ash")).containsEntry("vm-wiki", "migrates");
        assertAgreement(design);
    }

    @Test
    void theBlueprintOfGuestsOnSharedStorage() throws Exception {
        Blueprints all = Blueprints.load(List.of());
        Combination guests = all.combine(all.named(Blueprint.Kind.WORKLOAD, "gfs2-kvm-guests"), Optional.of("bare-metal"));
        eachBlueprint(guests);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("org.quorate.blueprint.BundledBlueprintsTest#combinationsToProve")
    void eachBlueprint(Combination combination) throws Exception {
        assertAgreement(combination.create(Map.of()).design());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("samples")
    void eachSample(Design design) throws UnclearEventException {
        assertAgreement(design);
    }

    static List<Named<Design>> samples() throws IOException, UnusableFileException {
        List<Named<Design>> samples = new ArrayList<>();
        try (var files = Files.newDirectoryStream(Path.of("samples"), "*.yaml")) {
            for (Path file : files) {
                samples.add(Named.of(file.toString(), DesignText.parse(file.toString(), Files.readString(file)).design()));
            }
        }
        List<NamedText> review = new ArrayList<>();
        for (String name : List.of("cib.xml", "corosync.conf")) {
            // One of its mistakes is a guest node with the name of its VM resource, which crm_simulate restarts in every transition.
            String text = Files.readString(Path.of("samples/review-me", name));
            review.add(new NamedText(name, text.replaceAll("(\"remote-node\" value|node)=\"db\"", "$1=\"db-guest\"")));
        }
        samples.add(Named.of("samples/review-me", Importer.read(review, false).design()));
        return samples;
    }

    private static void assertAgreement(Design design) throws UnclearEventException {
        RealTool.require("crm_simulate");
        Facts facts = Facts.of(design.topology());
        WhatIf builtIn = WhatIf.of(facts);
        WhatIf pacemaker = WhatIf.of(facts, Engine.crmSimulate(CrmSimulate.find(120).orElseThrow()));
        SoftAssertions softly = new SoftAssertions();
        for (Node node : facts.nodes().all()) {
            for (String event : standbyAndLoss(facts, node)) {
                softly.assertThat(states(builtIn, event)).as(event).isEqualTo(states(pacemaker, event));
            }
        }
        softly.assertAll();
    }

    /// A guest node is lost with its VM, which can have another name.
    private static List<String> standbyAndLoss(Facts facts, Node node) {
        String name = (node.isClusterNode() ? "node:" : "") + node.name();
        String machine = facts.topology().find(node.machine().orElse(node.element())).orElseThrow().name();
        return List.of("standby:" + name, node.kind() == Node.Kind.GUEST ? "vm:" + machine : name);
    }

    private static Map<String, String> states(WhatIf whatIf, String event) throws UnclearEventException {
        Outcome outcome = whatIf.play(whatIf.words().instants(List.of(List.of(event)))).getLast();
        Map<String, String> states = new TreeMap<>();
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        for (Services.Unit unit : results.units()) {
            if (!results.isUnaffected(unit)) {
                states.put(unit.name(), state(results, unit));
            }
        }
        return states;
    }

    private static String state(ImpactStage results, Services.Unit unit) {
        ServiceEffect effect = results.effect(unit);
        if (effect.isDown()) {
            return effect.state().text(1) + results.cause(unit).map(cause -> ": " + cause.kind()).orElse("");
        }
        if (effect.isInterrupted()) {
            return "is interrupted";
        }
        return results.migrates(unit) ? "migrates" : results.starts(unit) ? "starts" : results.isIdle(unit) ? "is idle" : "continues";
    }
}
