package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;

/// Compares the resolution of templates and references with the actions that crm_simulate schedules.
class ResolutionRealTest {

    @Test
    void parametersMonitorsAndGuestsAreThoseOfPacemaker(@TempDir Path folder) throws IOException, UnusableFileException {
        String cib = Files.readString(Path.of("src/test/resources/resolution/templates.xml"));
        Files.writeString(folder.resolve("cib.xml"), OnlineCib.of(cib));
        String output = RealTool.require("crm_simulate").run(folder, "-x", "cib.xml", "-S", "-G", "graph.xml").output();
        String graph = Files.readString(folder.resolve("graph.xml"));

        Topology resolved = new Resolution(Importer.read(List.of(new NamedText("cib.xml", cib)), true).design().topology()).topology();

        assertThat(output).doesNotContain("guest");
        for (Primitive primitive : resolved.all(Primitive.class).toList()) {
            List<String> monitors = new ArrayList<>();
            primitive.operations().stream().filter(each -> each.name().equals("monitor")).forEach(each -> monitors.add(each.interval()));
            assertThat(monitors).as(primitive.name())
                    .containsExactlyInAnyOrderElementsOf(found(primitive.name() + " +monitor=(\\d+)000", output, "s"));
            String start = found("(?s)<rsc_op [^>]*key=\"%s_start_0\"(.*?)</rsc_op>".formatted(primitive.name()), graph, "").getFirst();
            for (String name : List.of("tied", "scored", "unset")) {
                assertThat(primitive.parameter(name).stream()).as(primitive.name() + " " + name)
                        .containsExactlyElementsOf(found(" " + name + "=\"(\\w+)\"", start, ""));
            }
            assertThat(primitive.guestNode()).isEmpty();
        }
    }

    private static List<String> found(String pattern, String text, String suffix) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1) + suffix).toList();
    }
}
