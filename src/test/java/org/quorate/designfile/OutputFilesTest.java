package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFilesTest {

    @TempDir
    private Path folder;

    @TempDir
    private Path state;

    private Path file() {
        return folder.resolve("out");
    }

    private OutputFiles outputs() {
        return new OutputFiles(state.resolve("quorate/checksums"), Passwords.NONE);
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path each : files.toList()) {
                contents.put(String.valueOf(each.getFileName()), Files.readString(each));
            }
        }
        return contents;
    }

    @Test
    void ownOutputGetsOneBackup() throws IOException {
        Files.createFile(file());
        for (String text : new String[] {"one", "two", "three", "three"}) {
            assertThat(outputs().writeText(file(), text)).isEmpty();
        }
        assertThat(contents()).isEqualTo(Map.of("out", "three", "out.bak", "two"));
    }

    @Test
    void everyEditIsKeptOnce() throws IOException {
        outputs().writeText(file(), "export");
        for (String edit : new String[] {"first edit", "second edit", "first edit"}) {
            Files.writeString(file(), edit);
            assertThat(outputs().writeText(file(), "export")).isPresent();
        }
        assertThat(contents()).isEqualTo(Map.of("out", "export", "out.1.bak", "first edit", "out.2.bak", "second edit"));
    }

    @Test
    void theUsersFileInAnOldBackupIsKept() throws IOException {
        outputs().writeText(file(), "one");
        Files.writeString(folder.resolve("out.bak"), "mine");

        assertThat(outputs().writeText(file(), "two").orElseThrow()).contains("out.bak", "out.1.bak");

        assertThat(contents()).isEqualTo(Map.of("out", "two", "out.bak", "one", "out.1.bak", "mine"));
    }

    @Test
    void savingKeepsTheUsersBackupOnceWithOrWithoutRecords() throws IOException {
        Path unwritable = Files.createFile(state.resolve("file")).resolve("checksums");
        for (OutputFiles outputs : new OutputFiles[] {outputs(), new OutputFiles(unwritable, Passwords.NONE)}) {
            Files.deleteIfExists(folder.resolve("out.1.bak"));
            Files.writeString(file(), "design");
            Files.writeString(folder.resolve("out.bak"), "mine");

            assertThat(outputs.saveDesign(file(), "one").orElseThrow()).contains("out.bak", "out.1.bak");
            Files.writeString(file(), "edited");
            for (String text : new String[] {"two", "three", "four", "four"}) {
                assertThat(outputs.saveDesign(file(), text)).isEmpty();
            }

            assertThat(contents()).isEqualTo(Map.of("out", "four", "out.bak", "three", "out.1.bak", "mine"));
        }
    }

    @Test
    void withoutRecordsEveryFileIsKept() throws IOException {
        Files.createFile(state.resolve("quorate"));
        outputs().writeText(file(), "one");

        assertThat(outputs().writeText(file(), "two")).isPresent();

        assertThat(contents()).isEqualTo(Map.of("out", "two", "out.1.bak", "one"));
    }

    @Test
    void theCopyIsBesideTheTargetOfALinkAndStaysPrivate() throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file(), "mine"), PosixFilePermissions.fromString("rw-------"));
        Path link = Files.createSymbolicLink(Files.createDirectory(folder.resolve("other")).resolve("link"), file());
        Path copy = folder.resolve("out.1.bak");

        assertThat(outputs().writeText(link, "one").orElseThrow()).contains(copy.toString());

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy))).isEqualTo("rw-------");
        assertThat(outputs().writeText(file(), "two")).isEmpty();
    }

    @Test
    void aSpecialFileIsNotReplaced() throws IOException {
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(file()));

            assertThatIOException().isThrownBy(() -> outputs().writeText(file(), "one")).withMessageContaining("not a regular file");
        }
    }

    @Test
    void aWriteByAnotherProgramDuringTheSaveStays() throws IOException {
        Files.writeString(file(), "design");
        AtomicWrite.Backup disturbed = target -> DesignFile.plainBackup(Files.writeString(target, "theirs!"));

        assertThatIOException().isThrownBy(() -> AtomicWrite.write(file(), new byte[] {'x'}, Passwords.NONE, disturbed))
                .withMessageContaining("out was changed by another program, so nothing was written");

        assertThat(contents()).isEqualTo(Map.of("out", "theirs!"));
    }

    @Test
    void aFileThatIsNoLongerAsItWasReadStays() throws IOException {
        Files.writeString(file(), "theirs");

        assertThatIOException().isThrownBy(() -> outputs().expecting(_ -> false).saveDesign(file(), "mine"))
                .withMessageContaining("was changed by another program");

        assertThat(contents()).isEqualTo(Map.of("out", "theirs"));
    }

    @Test
    void theTemporaryFileOfAKilledProcessIsRemoved() throws IOException {
        String ofRunningProcess = ".quorate-%s-1f.tmp".formatted(ProcessHandle.current().pid());
        for (String name : new String[] {".quorate-999999999-1f.tmp", ofRunningProcess, ".out.1f.tmp"}) {
            Files.createFile(folder.resolve(name));
        }

        outputs().writeText(file(), "one");

        assertThat(contents()).containsOnlyKeys("out", ofRunningProcess, ".out.1f.tmp");
    }
}
