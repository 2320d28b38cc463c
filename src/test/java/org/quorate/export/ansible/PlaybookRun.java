package org.quorate.export.ansible;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Runs an exported playbook, or the script of one task, on this computer. A file stands in for the cluster oak1 to oak3.
final class PlaybookRun {
    static final Path CASES = Path.of("src/test/resources/cases/upstream");
    static final ObjectMapper YAML = new YAMLMapper();

    private final Path folder;
    private String playbook = "";

    /// The cluster starts with the CIB of RHEL 9.
    PlaybookRun(Path folder) throws IOException {
        this.folder = folder;
        RealTool.require("cibadmin");
        Files.copy(CASES.resolve("new-rhel-cib.xml"), cibFile());
        key("key of the cluster");
    }

    Path cibFile() {
        return folder.resolve("cib.xml");
    }

    /// The file that a stopped node has.
    Path savedCibFile() {
        return folder.resolve("saved.xml");
    }

    Path keyFile() {
        return folder.resolve("authkey");
    }

    Path role() {
        return folder.resolve("roles/linux-system-roles.ha_cluster");
    }

    String cib() throws IOException {
        return Files.readString(cibFile());
    }

    void key(String key) throws IOException {
        Files.writeString(keyFile(), key);
    }

    Design export(String designFile) throws IOException, UnusableFileException {
        Design design = DesignFile.read(Files.writeString(folder.resolve("design.yaml"), designFile)).design();
        playbook = new AnsibleExporter().export(design, ExportOptions.DEFAULT).text().replace("/var/lib/pacemaker/cib/cib.xml",
                savedCibFile().toString());
        return design;
    }

    Design imported() throws UnusableFileException {
        return Importer.read(List.of(new NamedText("site.yml", playbook)), false).design();
    }

    /// Returns the tasks before or after the role.
    JsonNode tasks(String section) throws IOException {
        return YAML.readTree(playbook).get(0).get(section);
    }

    Outcome script(JsonNode task, String... environment) {
        List<String> arguments = new ArrayList<>(List.of(environment));
        arguments.addAll(List.of("BOOT_SECONDS=0", "bash", "-c", task.findValue("cmd").stringValue()));
        return run(arguments);
    }

    Outcome play(String... options) throws IOException {
        Files.writeString(folder.resolve("site.yml"), playbook.replace("  hosts: all\n", "  hosts: all\n  gather_facts: false\n"));
        Files.writeString(folder.resolve("variables.yml"), """
                ansible_facts: {os_family: RedHat}
                ansible_python_interpreter: /usr/bin/python3
                guest_boot_seconds: 0
                """);
        List<String> arguments = new ArrayList<>(List.of("LC_ALL=C.UTF-8", "ANSIBLE_HOME=" + folder, "ANSIBLE_PIPELINING=true",
                "ANSIBLE_REMOTE_TMP=" + folder, RealTool.require("ansible-playbook").program().toString(), "--connection=local",
                "--inventory=oak1,oak2,oak3", "--extra-vars=@variables.yml", "site.yml"));
        arguments.addAll(List.of(options));
        return run(arguments);
    }

    Outcome run(List<String> command) {
        List<String> arguments = new ArrayList<>(
                List.of("PATH=" + PreloadedPcs.searchPath(), "CIB_file=" + cibFile(), "PCMK_authkey_location=" + keyFile()));
        arguments.addAll(command);
        return RealTool.require("env").run(folder, arguments);
    }

    String watchdogTimeout() {
        return run(List.of("crm_attribute", "--name", "stonith-watchdog-timeout", "--query", "--quiet", "--default", "unset")).output()
                .strip();
    }

    void setWatchdogTimeout(String value) {
        run(List.of("crm_attribute", "--name", "stonith-watchdog-timeout", "--update=" + value));
    }
}
