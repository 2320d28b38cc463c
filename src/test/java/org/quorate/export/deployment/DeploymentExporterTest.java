package org.quorate.export.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.NewFolder;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.Runner;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;

class DeploymentExporterTest {

    static Designs shop(int nodes) {
        return Designs.cluster().named("shop").nodes(nodes).links(1);
    }

    /// An agent of SUSE selects crmsh.
    static Designs withCrmsh(Designs designs) {
        return designs.resource("topology", "ocf:suse:SAPHanaTopology");
    }

    static Deployment of(Design design) {
        return new DeploymentExporter(_ -> "the design").deployment(design, ExportOptions.DEFAULT.withFindings(List.of("An error.")));
    }

    static List<String> commands(Deployment deployment) {
        return deployment.steps().stream().flatMap(step -> step.commands().stream()).toList();
    }

    private static String file(Deployment deployment, String name) {
        return deployment.files().stream().filter(file -> file.name().equals(name)).findFirst().orElseThrow().text();
    }

    private static Design staged(Designs designs) {
        Design design = designs.guest("vm-late", "late").design();
        return design.withInfo(design.info().withTasks(List.of(OutsideTask.before("Connect the disk."),
                OutsideTask.before("Create the VM.").withBlocks(List.of("vm-late")),
                new OutsideTask("Test the backup.", OutsideTask.When.AFTER, List.of()))));
    }

    @Test
    void thePreparationNamesAllMachinesAndTheSecrets() throws Exception {
        Deployment deployment = of(DesignFile.read(Path.of("samples/three-node-remotes-guests.yaml")).design());
        DeploymentStep prepare = deployment.steps().stream().filter(step -> step.commands().contains("bash hosts.sh --apply")).findFirst()
                .orElseThrow();

        assertThat(prepare.place()).contains("node1", "node3", "remote2");
        assertThat(deployment.overview().text()).containsSubsequence("--apply", "guest4", "--apply", "bash deploy.sh");
        assertThat(prepare.commands().getFirst()).contains("HACLUSTER_PASSWORD", "SECRET_BMC_PASSWORD");
        assertThat(deployment.files()).filteredOn(NewFolder.Entry::isExecutable).extracting(NewFolder.Entry::name)
                .containsExactly("hosts.sh", "deploy.sh");
    }

    @Test
    void theFirstTasksReferToThePreparation() {
        assertThat(file(of(staged(shop(3))), "steps.txt")).containsSubsequence("steps 2 and 3", "2. Copy", "3. Prepare each machine");
    }

    @Test
    void aGuestIsPreparedInTheStageThatAddsIt() {
        Deployment deployment = of(staged(shop(3)));

        assertThat(file(deployment, "steps.txt")).containsSubsequence("1. ", "Connect the disk.", "in node1 node2 node3; do scp", "--apply",
                "bash deploy-1.sh", "Create the VM.", "in late; do scp", "--apply", "poweroff", "bash deploy-2.sh", "Test the backup.",
                "bash hosts.sh\n", "quorate diff design.yaml ssh:root@node1");
        assertThat(file(deployment, "deploy-1.sh")).doesNotContain("vm-late");
        assertThat(file(deployment, "deploy-2.sh")).contains("vm-late");
    }

    @Test
    void allStagesShareOneRunnerAndCopyIt() {
        Deployment deployment = of(staged(shop(3)));

        assertThat(file(deployment, "quorate-runner.bash")).isEqualTo(Runner.text());
        for (String script : List.of("deploy-1.sh", "deploy-2.sh")) {
            assertThat(file(deployment, script)).contains("RUNNER=quorate-runner.bash\n").doesNotContain("main()");
            assertThat(commands(deployment)).contains("scp " + script + " quorate-runner.bash root@node1:");
        }
    }

    @Test
    void theScriptLeavesTheChecklistToTheHostScript() {
        String script = file(of(FixedDesigns.named("three-node-remotes-guests")), "deploy.sh");
        List<String> header = script.lines().takeWhile(line -> line.startsWith("#")).toList();

        assertThat(header).hasSizeLessThan(25);
        assertThat(String.join("\n", header)).contains("--format hosts", "--confirm-watchdog", "run twice").doesNotContain("2224", "pcsd");
    }

    @Test
    void theScriptWorksOnlyWithItsUnchangedRunner(@TempDir Path folder) throws Exception {
        RealTool.require("pcs");
        for (NewFolder.Entry file : of(shop(2).fenceEach().design()).files()) {
            Files.writeString(folder.resolve(file.name()), file.text());
        }

        RealTool.Outcome built = deployOffline(folder, "built.xml");
        Files.writeString(folder.resolve("quorate-runner.bash"), "touch changed\n" + Runner.text());
        RealTool.Outcome refused = deployOffline(folder, "refused.xml");

        assertThat(built.exit()).as(built.output()).isZero();
        assertThat(folder.resolve("built.xml")).content().contains("uname=\"node2\"");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(folder.resolve("refused.xml")).doesNotExist();
        assertThat(folder.resolve("changed")).doesNotExist();
    }

    private static RealTool.Outcome deployOffline(Path folder, String cib) {
        return RealTool.require("env").run(folder, "HOME=" + folder, "PATH=" + PreloadedPcs.searchPath(), "SECRET_BMC=example", "bash",
                "deploy.sh", "--offline", cib, "--yes");
    }

    @Test
    void crmshLoadsTheConfigurationAfterEverythingElseRuns() {
        Deployment deployment = of(withCrmsh(shop(2)).qdevice("ffsplit").sbd("/dev/sdb").remote("far").design());

        assertThat(String.join("\n", commands(deployment))).doesNotContain("HACLUSTER_PASSWORD", "deploy.sh").containsSubsequence("--apply",
                "<corosync.conf", "corosync-keygen", "certutil -Q -n shop", "corosync corosync-qdevice pacemaker", "in far; do ssh",
                "pacemaker_remote", "python3 load.py cluster.crm");
        assertThat(deployment.overview().leftOut()).isEmpty();
    }

    @Test
    void theFolderHasExactlyTheFilesThatTheCommandsName() {
        Pattern fileName = Pattern.compile("(?<=[ <])[\\w-]+\\.(sh|bash|py|txt|crm|conf|yaml)");
        for (Design design : List.of(shop(2).design(), staged(shop(16)), staged(withCrmsh(shop(16))))) {
            Deployment deployment = of(design);
            String commands = String.join("\n", commands(deployment)) + " steps.txt";

            assertThat(deployment.files()).extracting(NewFolder.Entry::name)
                    .hasSameElementsAs(fileName.matcher(commands).results().map(found -> found.group()).toList());
            assertThat(deployment.overview().text()).doesNotContain("node9");
        }
    }

    @Test
    void errorsAndOmissionsComeBeforeTheSteps() {
        Deployment deployment = of(withCrmsh(Designs.cluster().nodes(2)).design());

        assertThat(deployment.overview().text()).containsSubsequence("An error.", "node1 has no address", "1. ");
        assertThat(deployment.files()).extracting(NewFolder.Entry::name).doesNotContain("corosync.conf");
    }

    @Test
    void anEmptyDesignHasNoFiles() {
        assertThat(of(Design.EMPTY).files()).isEmpty();
        assertThat(of(Design.EMPTY).overview().leftOut()).hasSize(1);
    }
}
