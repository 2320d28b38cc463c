package org.quorate.export.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.export.deployment.DeploymentExporterTest.commands;
import static org.quorate.export.deployment.DeploymentExporterTest.of;
import static org.quorate.export.deployment.DeploymentExporterTest.shop;
import static org.quorate.export.deployment.DeploymentExporterTest.withCrmsh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.designfile.NewFolder;
import org.quorate.model.Design;

/// Runs the commands of the crmsh steps with the real tools, on folders instead of machines.
class CrmshCommandsTest {

    private static final String SSH_TO_FOLDERS = """
            set -e
            ssh() { mkdir -p "../${1#root@}" && cat | (cd "../${1#root@}" && bash -c "${*:2}"); }
            mkdir -p etc/corosync
            """;

    @Test
    void allNodesGetTheSamePrivateKeys(@TempDir Path parent) throws IOException {
        String keygen = RealTool.require("corosync-keygen").program().toString();
        Deployment deployment = of(withCrmsh(shop(9)).remote("far").design());
        Path first = NewFolder.create(parent, "node1", deployment.files(), Design.EMPTY);
        String script = commands(deployment).stream().filter(command -> command.contains("/etc/")).collect(Collectors.joining("\n"))
                .replace("/etc/", "etc/").replace(" -o hacluster -g haclient", "").replace("corosync-keygen", keygen);

        RealTool.Outcome outcome = RealTool.require("bash").run(first, "-c", SSH_TO_FOLDERS + script);

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        for (String file : List.of("etc/corosync/corosync.conf", "etc/corosync/authkey", "etc/pacemaker/authkey")) {
            assertThat(parent.resolve("node9").resolve(file)).isNotEmptyFile().hasSameBinaryContentAs(first.resolve(file));
        }
        Path remoteKey = parent.resolve("far/etc/pacemaker/authkey");
        assertThat(remoteKey).hasSameBinaryContentAs(first.resolve("etc/pacemaker/authkey"));
        assertThat(Files.getPosixFilePermissions(remoteKey)).containsExactly(PosixFilePermission.OWNER_READ);
        assertThat(parent.resolve("far/etc/corosync")).doesNotExist();
    }

    @Test
    void secretsReachTheCibUnchangedOrNothingIsLoaded(@TempDir Path parent) throws IOException {
        RealTool.requireAsRoot("crm");
        String secret = "QUORATE-SECRET(db)";
        Deployment deployment = of(withCrmsh(shop(2)).resource("words").param("words", "passwd", secret)
                .resource("as-xml").param("as-xml", "passwd", secret).param("as-xml", "fake", "é").design());
        Path folder = NewFolder.create(parent, "node1", deployment.files(), Design.EMPTY);
        assertThat(deployment.overview().leftOut()).isEmpty();
        Files.writeString(folder.resolve("crm.conf"), "[core]\nforce = yes\n");
        String load = "cibadmin --empty >cib.xml; HOME=$PWD LC_ALL=C.UTF-8 CRM_CONFIG_FILE=crm.conf CIB_file=$PWD/cib.xml SECRET_DB=$0 "
                + commands(deployment).stream().filter(command -> command.startsWith("python3")).findFirst().orElseThrow();

        for (String refused : List.of("", "a\\b")) {
            assertThat(RealTool.require("bash").run(folder, "-c", load, refused).error()).contains("Nothing was loaded", "SECRET_DB");
        }
        RealTool.Outcome outcome = RealTool.require("bash").run(folder, "-c", load, "a  \"b\" <&$x #");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(Files.readAllLines(folder.resolve("cib.xml"))).filteredOn(line -> line.contains("name=\"passwd\"")).hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("value=\"a  &quot;b&quot; &lt;&amp;$x #\""));
    }
}
