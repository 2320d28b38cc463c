package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.change.Differences;
import org.quorate.finding.Finding;
import org.quorate.importing.source.Source;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// What holds for each import that knows only parts of a cluster.
final class Partial {

    private Partial() {
    }

    static String cib(String name) throws Exception {
        Path local = Path.of("src/test/resources/forms/text", name + ".xml");
        return Files.readString(Files.exists(local) ? local : Path.of("src/test/resources/cib-examples", name + ".xml"));
    }

    static Imported read(String text) throws Exception {
        return Importer.read(Source.read("text", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).files(), false);
    }

    /// the rules that find something in it, once it is saved and opened again
    static List<String> findings(Design design) throws Exception {
        Design saved = DesignText.parse("saved", DesignText.write(design, Comments.NONE)).design();
        return new Checker(RuleCatalogue.standard()).check(saved).findings().stream().map(Finding::rule).toList();
    }

    /// It has no finding that the whole lacks, and does not differ from the whole.
    static void agrees(Imported part, Imported whole) throws Exception {
        assertThat(findings(part.design())).isSubsetOf(findings(whole.design()));
        for (List<Design> pair : List.of(Importer.comparable(whole, part), Importer.comparable(part, whole))) {
            assertThat(Differences.between(pair.getFirst(), pair.getLast())).isEmpty();
        }
        assertThat(Importer.into(whole.design(), part).design().topology().cluster().unknown()).isEmpty();
        assertThat(Importer.into(part.design(), whole).design().topology().cluster().unknown()).isEmpty();
    }
}
