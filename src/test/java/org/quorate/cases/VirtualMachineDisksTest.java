package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks a virtual machine whose libvirt definition has a disk on a cluster file system.
class VirtualMachineDisksTest {

    private static final Path FOLDER = Path.of("src/test/resources/cases/reports");
    private static final String DISK = "/srv/images/office.raw";

    private static String text(String file) throws IOException {
        return Files.readString(FOLDER.resolve(file));
    }

    private static Imported imported(String moreConstraints, Optional<String> disk) throws IOException, UnusableFileException {
        String cib = text("vm-disk-on-cluster-file-system.xml").replace("</constraints>", moreConstraints + "</constraints>");
        List<NamedText> files = new ArrayList<>(List.of(new NamedText("cib.xml", cib)));
        files.add(new NamedText("corosync.conf", text("corosync.conf")));
        if (disk.isPresent()) {
            files.add(new NamedText("office.xml", text("office.xml").replace(DISK, disk.get())));
        }
        return Importer.read(files, false);
    }

    private static Design withDisk(String path) throws IOException, UnusableFileException {
        return imported("", Optional.of(path)).design();
    }

    private static List<Finding> findings(Design design) {
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream()
                .filter(finding -> Set.of("RES-38", "RES-47").contains(finding.rule())).toList();
    }

    private static VirtualMachine machine(Design design) {
        return design.topology().named(VirtualMachine.class, "office").orElseThrow();
    }

    private static List<String> subjects(Design design, Finding finding) {
        return finding.subjects().stream().map(id -> design.topology().find(id).orElseThrow().name()).toList();
    }

    @Test
    void aSavedImportHasTheMissingOrderingAndColocation() throws IOException, UnusableFileException {
        Design design = DesignText.parse("saved.yaml", DesignText.print(withDisk(DISK), Comments.NONE)).design();

        assertThat(findings(design)).extracting(Finding::rule, finding -> subjects(design, finding), finding -> finding.target().value())
                .containsExactly(tuple("RES-38", List.of("office"), Optional.of(DISK)),
                        tuple("RES-47", List.of("office", "images"), Optional.of(DISK)));
    }

    @Test
    void bothConstraintsFixIt() throws IOException, UnusableFileException {
        String constraints = """
                <rsc_order id="o" first="images-set" then="office"/>
                <rsc_colocation id="c" rsc="office" with-rsc="images-set" score="INFINITY"/>
                """;
        assertThat(findings(imported(constraints, Optional.of(DISK)).design())).isEmpty();
    }

    @Test
    void aDiskBesideTheMountPointNeedsNoConstraint() throws IOException, UnusableFileException {
        assertThat(findings(withDisk("/srv/images2/office.raw"))).isEmpty();
    }

    @Test
    void aRemoteConnectionDoesNotUseTheDisksOfItsMachine() {
        Designs designs = Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "directory", "/srv/images")
                .opaque("vm").remote("edge").machine("edge", "vm-machine")
                .change(VirtualMachine.class, "vm", vm -> vm.withDisks(List.of(DISK)));

        assertThat(Prerequisite.all(Facts.of(designs.design().topology()))).extracting(need -> need.user().name())
                .containsExactly("vm");
    }

    @Test
    void anImportWithoutTheDefinitionKeepsTheDisks() throws IOException, UnusableFileException {
        assertThat(machine(Importer.into(withDisk(DISK), imported("", Optional.empty())).design()).disks()).containsExactly(DISK);
    }

    @Test
    void onlyKnownDisksCanDifferFromTheCluster() throws IOException, UnusableFileException {
        Imported cluster = imported("", Optional.of(DISK));
        Design unknown = imported("", Optional.empty()).design();
        Design other = withDisk("/srv/old.raw");

        assertThat(Differences.between(unknown, Importer.drifted(unknown, cluster))).isEmpty();
        assertThat(Differences.between(other, Importer.drifted(other, cluster))).extracting(ObjectChange::element)
                .containsExactly(Optional.of(machine(other).id()));
    }
}
