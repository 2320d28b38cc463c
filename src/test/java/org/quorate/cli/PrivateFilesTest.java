package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.designfile.AtomicWrite;

/// A file that gains a password is readable only by its owner.
@DisabledOnOs(OS.WINDOWS)
class PrivateFilesTest {

    private static final String CIB = "secret-in-options.xml";

    @TempDir
    private Path folder;

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
    }

    private void share(String name) throws IOException {
        Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rw-rw-r--"));
    }

    @Test
    void aNewDesignAndItsExportsArePrivate() throws IOException {
        Answer.to("import", CIB, "--keep-secrets", "-o", path("kept.yaml"));
        Answer.to("export", path("kept.yaml"), "--format", "cib", "-o", path("kept.xml"));
        Answer.to("export", path("kept.yaml"), "--format", "pcs", "-o", path("kept.sh"));

        assertThat(mode("kept.yaml")).isEqualTo("rw-------");
        assertThat(mode("kept.xml")).isEqualTo("rw-------");
        assertThat(mode("kept.sh")).isEqualTo("rwx------");
    }

    @Test
    void aDesignHasTheUsualModeUntilItGainsAPassword() throws IOException {
        Files.createFile(folder.resolve("usual"));
        Answer.to("import", CIB, "-o", path("design.yaml"));
        assertThat(mode("design.yaml")).isEqualTo(mode("usual"));

        share("design.yaml");
        Answer.to("import", CIB, "--keep-secrets", "-o", path("design.yaml"));

        assertThat(folder.resolve("design.yaml")).content().contains("S3CRET");
        assertThat(mode("design.yaml")).isEqualTo("rw-------");
    }

    @Test
    void aMergeOfUnreadableDesignsIsPrivate() throws IOException {
        RealTool.require("git");
        for (String name : List.of("base", "ours", "theirs")) {
            Files.writeString(folder.resolve(name), "quorate: 9\n" + (name.equals("theirs") ? "odd: {passwd: Hunter2}\n" : ""));
            share(name);
        }

        Answer.to("merge", path("base"), path("ours"), path("theirs"));

        assertThat(folder.resolve("ours")).content().contains("Hunter2");
        assertThat(mode("ours")).isEqualTo("rw-------");
    }

    @Test
    void aFileOfQuorateItselfIsPrivate() throws IOException {
        AtomicWrite.replace(folder.resolve("state"), "any text");

        assertThat(mode("state")).isEqualTo("rw-------");
    }

    @Test
    void anEditKeepsTheModeThatTheOwnerChoseButItsBackupIsPrivate() throws IOException {
        Answer.to("import", CIB, "--keep-secrets", "-o", path("kept.yaml"));
        share("kept.yaml");

        Answer.to("rename", path("kept.yaml"), "web", "shop");

        assertThat(mode("kept.yaml")).isEqualTo("rw-rw-r--");
        assertThat(mode("kept.yaml.bak")).isEqualTo("rw-------");
    }
}
