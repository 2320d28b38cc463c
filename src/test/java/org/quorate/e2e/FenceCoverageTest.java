package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;

/// Which devices can fence a node, by Quorate's word and by that of the fencer of a real cluster (`stonith_admin --list`).
@Tag("realcluster")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FenceCoverageTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "fencing", "shim_fence": ["fence_ipmilan", "fence_apc", "fence_drac5"],
             "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.83.0.11"], "bmc": "10.83.0.111"},
                       {"name": "pine2", "addrs": ["10.83.0.12"], "bmc": "10.83.0.112"},
                       {"name": "pine3", "addrs": ["10.83.0.13"], "bmc": "10.83.0.113"},
                       {"name": "pine4", "addrs": ["10.83.0.14"], "bmc": "10.83.0.114"}]}
            """;
    private static final String APC = "fence_apc";
    private static final String IPMI = "fence_ipmilan";
    private static final String LIST = "pcmk_host_list";
    private static final String MAP = "pcmk_host_map";
    private static final String CHECK = "pcmk_host_check";

    @TempDir
    private static Path folder;

    private RealCluster cluster;

    @BeforeAll
    void up() {
        cluster = RealCluster.up(folder, SPECIFICATION);
    }

    @AfterAll
    void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Designs device(Designs designs, String name, String agent, Map<String, String> parameters) {
        designs.fence(name, agent).param(name, "ip", "10.83.0.111").param(name, "username", "admin").param(name, "password", "none");
        parameters.forEach((parameter, value) -> designs.param(name, parameter, value));
        return designs.operation(name, "monitor", "60s");
    }

    private static Designs four() {
        return Designs.cluster().named("fencing").nodes("pine", 4);
    }

    @Test
    void devicesThatNameTheirTargets() {
        Designs designs = four();
        device(designs, "by-list", IPMI, Map.of(LIST, "pine1"));
        device(designs, "by-map", APC, Map.of(MAP, "pine1:1;pine2:2,3"));
        device(designs, "by-both", APC, Map.of(LIST, "pine3", MAP, "pine2:4"));
        device(designs, "in-capitals", APC, Map.of(LIST, "PINE3, pine1"));
        device(designs, "off", APC, Map.of(LIST, "pine1 pine2 pine3")).meta("off", "target-role", "Stopped");
        device(designs, "banned", APC, Map.of(LIST, "pine1 pine2 pine3"));
        List.of("pine1", "pine2", "pine3", "pine4").forEach(node -> designs.location("banned", node, "-INFINITY"));
        designs.level("pine3", 1, "by-both").level("pine3", 2, "by-map");

        Design design = designs.design();
        push(design);

        assertThat(alike(design, "pine1")).containsExactly("by-list", "by-map", "in-capitals");
        assertThat(alike(design, "pine2")).containsExactly("by-both", "by-map");
        assertThat(alike(design, "pine3")).containsExactly("by-both", "in-capitals");
        assertThat(alike(design, "pine4")).isEmpty();
        FencingMatrix.ByDevice levels =
                FencingMatrix.of(Facts.of(design.topology())).byDevice().filter(row -> row.node().name().equals("pine3"))
                        .findFirst().orElseThrow();
        assertThat(levels.possible()).extracting(way -> way.cells().getFirst().device()).containsExactly("by-both");
    }

    @Test
    void devicesThatAreAsked() {
        Designs designs = four();
        device(designs, "takes-all", IPMI, Map.of(CHECK, "none"));
        device(designs, "takes-more-than-its-list", IPMI, Map.of(CHECK, "none", LIST, "pine1"));
        device(designs, "static-without-list", APC, Map.of(CHECK, "static-list"));
        device(designs, "asked-for-its-list", APC, Map.of(CHECK, "dynamic-list"));
        device(designs, "lists-by-itself", APC, Map.of());
        device(designs, "lists-other-names", APC, Map.of(CHECK, "dynamic-list", MAP, "pine1:outlet1;pine2:pine2"));
        device(designs, "asked-for-its-state", APC, Map.of(CHECK, "status"));
        device(designs, "one-machine", IPMI, Map.of());
        device(designs, "cannot-list", IPMI, Map.of(CHECK, "dynamic-list", LIST, "pine2"));

        Design design = designs.design();
        push(design);

        assertThat(alike(design, "pine1")).contains("takes-all", "one-machine", "takes-more-than-its-list")
                .doesNotContain("static-without-list", "cannot-list");
        assertThat(alike(design, "pine2")).contains("takes-all", "one-machine", "takes-more-than-its-list")
                .doesNotContain("static-without-list");
    }

    private void push(Design design) {
        cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
    }

    /// The fencer's answer for a node, after a look at whether Quorate contradicts it.
    private Set<String> alike(Design design, String target) {
        Set<String> listed = listed(target);
        Facts facts = Facts.of(design.topology());
        for (FenceDevice device : facts.fencing().devices()) {
            Optional<Boolean> covers = covers(facts, device, target);
            covers.ifPresent(ours -> assertThat(listed.contains(device.name())).as(device.name() + " can fence " + target).isEqualTo(ours));
        }
        return listed;
    }

    /// @return empty: only the device knows
    private static Optional<Boolean> covers(Facts facts, FenceDevice device, String target) {
        if (!device.enabled() || FencePaths.of(facts).executors(device).isEmpty()) {
            return Optional.of(false);
        }
        return switch (device.reach(target)) {
            case YES, TAKEN_FOR -> Optional.of(true);
            case NO -> Optional.of(false);
            case UNKNOWN -> Optional.empty();
        };
    }

    /// A node's own fencer leaves out the devices that would fence itself, so another one is asked.
    private Set<String> listed(String target) {
        String asked = target.equals("pine4") ? "pine3" : "pine4";
        String said = cluster.run(asked, Map.of(), "stonith_admin", "--list", target).output();
        assertThat(said).containsPattern("\\d+ fence devices? found|No devices found");
        return said.lines().map(line -> line.replaceFirst("^[\\s*]+", "")).filter(line -> line.matches("\\S+"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
