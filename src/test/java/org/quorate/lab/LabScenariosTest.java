package org.quorate.lab;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `lab test` on the samples and blueprints.
@Tag("full")
class LabScenariosTest {

    @TempDir
    Path folder;

    @Test
    void threeNodes() throws IOException {
        sample("three-node-remotes-guests");
    }

    @Test
    void twoNodes() throws IOException {
        sample("two-node-qdevice");
    }

    @Test
    void twoSites() throws IOException {
        sample("stretched-two-site");
    }

    @ParameterizedTest
    @CsvSource({"postgresql-paf, bare-metal", "nfs-drbd, bare-metal", "gfs2-kvm-guests, bare-metal", "hana-scale-up, azure",
            "hana-scale-out, bare-metal", "ensa2, aws", "sqlserver-ag, bare-metal", "lustre-remotes, bare-metal",
            "openstack-compute, bare-metal"})
    void blueprints(String name, String platform) throws IOException {
        LabUser user = new LabUser(folder);
        user.output("new", "--template", name, "--set", "platform=" + platform, "-o", "design.yaml");
        System.out.println(user.output("lab", "test", "--quiet", "design.yaml", "--scenario", "1"));
    }

    private void sample(String name) throws IOException {
        LabUser user = new LabUser(folder);
        System.out.println(user.output("lab", "test", "--quiet", user.copy("samples/" + name + ".yaml")));
    }
}
