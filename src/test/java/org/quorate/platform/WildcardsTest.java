package org.quorate.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WildcardsTest {

    @Test
    void windowsExpandsStarsInFilesAndFolders(@TempDir Path folder) throws IOException {
        Path site = Files.createDirectory(folder.resolve("site [1]"));
        for (String name : List.of("b.YAML", "a.yaml", ".hidden.yaml", "a.yaml.bak")) {
            Files.createFile(site.resolve(name));
        }

        assertThat(Wildcards.expand(OperatingSystem.WINDOWS, "check", folder + "/* [1]/*.yaml", folder + "/*/a.yaml", "pom.*"))
                .containsExactly("check", site + "/a.yaml", site + "/b.YAML", site + "/a.yaml", "pom.xml");
    }

    @Test
    void otherArgumentsAreKept() {
        String[] kept = {"*.none", "missing/*", "--set=*", "???.xml", "ssh:node1", "", "-"};

        assertThat(Wildcards.expand(OperatingSystem.WINDOWS, kept)).containsExactly(kept);
        assertThat(Wildcards.expand(OperatingSystem.LINUX, "pom.*")).containsExactly("pom.*");
    }
}
