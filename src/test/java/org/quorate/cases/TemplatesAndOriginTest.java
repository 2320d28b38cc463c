package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.compose.DesignOrigin;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// Designs whose resources inherit or share their settings, and designs that name a schema.
class TemplatesAndOriginTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String CLUSTER = """
            quorate: 9
            topology:
              networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}]
              hosts:
                - {name: node1..node3, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}
                - {name: edge, controller: {address: 10.0.9.21}, ports: [{network: lan, address: 10.0.0.21}]}
            cluster:
              name: shop # ours
              nodes: [{node: node1..node3}]
              fencing: {by: [controller]}
            """;
    private static final String UNMONITORED = CLUSTER + """
              resources:
                - {primitive: edge, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.0.21}, operations: []}
                - {primitive: app, agent: "ocf:pacemaker:Dummy"}
              constraints: [{location: l1, resource: app, node: edge, score: 100}]
            """;
    private static final String SCHEMA = "  validateWith: pacemaker-3.9\n";

    @Test
    void aLongerTimeoutKeepsTheOtherMonitorsOfTheTemplate() throws UnusableFileException {
        Design design = design(CLUSTER + """
                  resources:
                    - template: fs
                      agent: ocf:heartbeat:Filesystem
                      operations:
                        - {name: start, timeout: 60s}
                        - {name: stop, timeout: 60s}
                        - {name: monitor, interval: 20s, timeout: 20s, attributes: [{id: depth, values: {OCF_CHECK_LEVEL: 10}}]}
                        - {name: monitor, interval: 60s, timeout: 60s, attributes: {OCF_CHECK_LEVEL: 20}}
                    - {primitive: data, from: fs, parameters: {device: /dev/mapper/data, directory: /data, fstype: xfs}}
                """);

        Design fixed = fixed(design, "RES-23");
        Primitive data = fixed.topology().named(Primitive.class, "data").orElseThrow();

        assertThat(data.operations()).extracting(each -> each.interval() + " " + each.options().get("timeout"))
                .containsExactly("20s 40s", "60s 60s");
        assertThat(data.operations()).allMatch(each -> each.attributes().size() == 1 && each.attributes().getFirst().id().isEmpty());
        assertThat(Hazards.of(design, fixed)).isEmpty();
        Edit hiding = Edit.put("", data.withOperationSet(data.operationSet().withList(data.operations().subList(0, 1))));
        assertThat(Hazards.of(design, hiding.apply(design))).singleElement().extracting(Hazard::what).asString().contains("data", "60s");
    }

    @Test
    void onlyOneResourceOfATemplateIsEnabled() throws UnusableFileException {
        Design design = design(CLUSTER + """
                  resources:
                    - {template: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {target-role: Stopped}}
                    - {primitive: vm-web, from: vm, meta: {remote-node: web}}
                    - {primitive: vm-old, from: vm}
                    - {primitive: app, agent: "ocf:pacemaker:Dummy"}
                  constraints: [{location: l1, resource: app, node: web, score: INFINITY}]
                """);

        assertThat(Facts.of(fixed(design, "REM-24").topology()).topology().all(Primitive.class))
                .filteredOn(each -> each.meta("target-role").isPresent()).extracting(Primitive::name).containsExactly("vm-old");
    }

    @Test
    void aConnectionFromATemplateGetsAFenceDevice() throws UnusableFileException {
        Design design = design(CLUSTER + """
                  resources:
                    - {template: connection, agent: "ocf:pacemaker:remote"}
                    - {primitive: edge, from: connection, parameters: {server: 10.0.0.21}}
                """);

        assertThat(design.topology().fenceDevices()).extracting(Primitive::name).contains("fence-edge");
    }

    @Test
    void rulesThatGrowExponentiallyAreRefused() {
        String first = "    - {location: l0, resource: app, rules: [{id: r0, score: 1}]}\n";
        StringBuilder others = new StringBuilder();
        for (int at = 1; at <= 30; at++) {
            others.append("    - {location: l%d, resource: app, rules: [{id: r%1$d, score: 1, expressions: [%2$s, %2$s]}]}\n"
                    .formatted(at, "{rule: {sameAs: r" + (at - 1) + "}}"));
        }

        assertThatThrownBy(() -> design(CLUSTER + "  constraints:\n" + first + others)).hasMessageContaining("more than 200 other");
    }

    @Test
    void aSchemaChangesNoFindingAndNoVerdict() throws UnusableFileException {
        List<String> results = results(design(UNMONITORED));

        assertThat(results(design(UNMONITORED + SCHEMA))).isEqualTo(results);
        assertThat(results).anyMatch(line -> line.contains("edge") && line.endsWith("loses [app]"));
    }

    @Test
    void aSchemaInAnEarlierFormatStillMeansAnImport() throws UnusableFileException {
        DesignText.Parsed old = DesignText.parse("old.yaml", UNMONITORED.replace("quorate: 9", "quorate: 8") + SCHEMA);
        Design edited = Edit.rename(old.design().topology().named(Primitive.class, "app").orElseThrow().id(), "shop").apply(old.design());

        String saved = DesignText.write(edited, old.comments());

        assertThat(old.design().topology().cluster().importedCib()).isTrue();
        assertThat(saved).contains("quorate: 9", "importedCib: true", "# ours", "node1..node3");
        assertThat(design(saved).topology().cluster()).isEqualTo(edited.topology().cluster());
    }

    @Test
    void onlyAnEarlierFormatTakesALayoutForAnImport() throws UnusableFileException {
        String text = "quorate: 8\ncluster:\n  name: shop\n  corosync:\n    layout: '# ours'\n";
        DesignText.Parsed old = DesignText.parse("old.yaml", text);

        String saved = DesignText.write(Changes.cluster(old.design(), cluster -> cluster.withName("other")), old.comments());

        assertThat(DesignOrigin.isImported(old.design().topology())).isTrue();
        assertThat(saved).contains("quorate: 9", "imported: true");
        assertThat(DesignOrigin.isImported(design(text.replace("quorate: 8", "quorate: 9")).topology())).isFalse();
    }

    @Test
    void aDesignWithTheVersionOfItsDcGetsNoDefaultsOfANewCluster() throws UnusableFileException {
        Design running = design("quorate: 8\ncluster:\n  nodes: [{node: a, platform: rhel-9}]\n  properties: {dc-version: 2.1.7}\n");

        assertThat(DesignOrigin.isImported(running.topology())).isTrue();
        assertThat(NvSet.text(Facts.of(running.topology()).topology().cluster().resourceDefaults(), "resource-stickiness")).isEmpty();
    }

    private static List<String> results(Design design) {
        Facts facts = Facts.of(design.topology());
        var failures = Sweep.of(facts, WhatIf.of(facts, Engine.BUILT_IN), false).run(1, (_, _) -> {}, () -> false).failures();
        return Stream.concat(CHECKER.check(design).findings().stream().map(Finding::message),
                failures.stream().map(failure -> failure.events() + " loses " + failure.lost())).toList();
    }

    private static Design fixed(Design design, String rule) {
        Finding finding = CHECKER.check(design).findings().stream().filter(each -> each.rule().equals(rule)).findFirst().orElseThrow();
        return finding.fixes().getFirst().edit().apply(design);
    }

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("shop.yaml", text).design();
    }
}
