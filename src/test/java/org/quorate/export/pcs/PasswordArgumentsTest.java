package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// No script passes a password as an argument, whether it is supplied as a secret or stored in the design.
class PasswordArgumentsTest {

    @TempDir
    private Path folder;

    private static Design design(String password) {
        return Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("db").param("db", "passwd", password)
                .resource("web").param("web", "passwd", "QUORATE-SECRET(db-passwd)").design();
    }

    @ParameterizedTest
    @CsvSource({"plain, build empty.xml, new.xml", "guarded, --offline built.xml --yes, built.xml"})
    void pcsGetsPlaceholdersAndTheResultHasThePasswords(String style, String arguments, String result) throws IOException {
        RealTool.require("pcs");
        String script = new PcsExporter().export(design("Hunter1&"), ExportOptions.DEFAULT.withStyle(style)).text();
        Files.writeString(folder.resolve("script.bash"), script);

        Outcome outcome = RealTool.require("bash").run(folder, "-c", """
                export PATH='%s' SECRET_DB_PASSWD='Hunter2<"\\1&'
                mkdir bin
                printf '#!/bin/sh\\necho "$*" >>"%%s"\\nexec "%%s" "$@"\\n' "$PWD/calls" "$(command -v pcs)" >bin/pcs
                chmod +x bin/pcs
                cibadmin --empty >empty.xml
                PATH=$PWD/bin:$PATH bash script.bash %s""".formatted(PreloadedPcs.searchPath(), arguments));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("calls")).content().contains("passwd=").doesNotContain("Hunter");
        assertThat(folder.resolve(result)).content().contains("\"Hunter1&amp;\"", "\"Hunter2&lt;&quot;\\1&amp;\"");
    }

    @ParameterizedTest
    @CsvSource({"old-one, 0", "another, 1"})
    void anExcerptComparesAStoredValueWithoutShowingIt(String present, int exit) throws IOException {
        RealTool.require("pcs");
        Design design = withOption("old-one");
        Files.writeString(folder.resolve("work.xml"), new CibExporter().export(withOption(present), ExportOptions.DEFAULT).text());
        String script = new PcsExporter().export(design, ExportOptions.DEFAULT.withSection("resources")).text();

        Outcome outcome = RealTool.require("bash").run(folder, "-c", script);

        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(exit);
        assertThat(outcome.said()).doesNotContain("old-one", "another");
        assertThat(script.lines().filter(line -> line.contains("old-one"))).containsExactly("SECRET_DB_ARGS_LICENCE=old-one");
    }

    @Test
    void anExcerptWithSecretsCanBeImported() throws UnusableFileException {
        String script = new PcsExporter().export(withOption("Hunter2"), ExportOptions.DEFAULT.withSection("resources")).text();

        Design imported = Importer.read(List.of(new NamedText("db.sh", script)), false).design();

        assertThat(imported.topology().named(Primitive.class, "db").orElseThrow().parameter("args"))
                .contains("--level 3 --licence QUORATE-SECRET(db-args-licence)");
    }

    private static Design withOption(String value) {
        return Designs.cluster().nodes(1).resource("db").param("db", "args", "--level 3 --licence " + value).design();
    }

    @Test
    void anExcerptFailsIfANewObjectLacksItsSecret() throws IOException {
        RealTool.require("pcs");
        Design design = Designs.cluster().nodes(1).resource("db").param("db", "fake", "QUORATE-SECRET(pin)").design();
        Files.writeString(folder.resolve("work.xml"), Comparison.withNodes(1));
        String script = new PcsExporter().export(design, ExportOptions.DEFAULT.withSection("resources")).text();

        Outcome outcome = RealTool.require("bash").run(folder, "-c", "PATH='%s'\n%s".formatted(PreloadedPcs.searchPath(), script));

        assertThat(outcome.error()).contains("read -rs SECRET_PIN", "Do not apply work.xml");
    }

    @Test
    void eachLineOfAStoredValueIsASecretOfItsOwn() {
        assertThat(new PcsExporter().export(design("Hunter1\nHunter2"), ExportOptions.DEFAULT).text().lines()
                .filter(line -> line.contains("Hunter"))).containsExactly("SECRET_DB_PASSWD_2=Hunter1", "SECRET_DB_PASSWD_3=Hunter2");
    }

    @Test
    void aChangeScriptSetsAStoredPasswordOnlyInAVariable() {
        Design before = design("Hunter1");
        Design after = design("Hunter2");

        String script = ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).text();

        assertThat(script.lines().filter(line -> line.contains("Hunter"))).containsExactly("SECRET_DB_PASSWD_3=Hunter2");
        assertThat(script).contains("passwd=\"$SECRET_DB_PASSWD_3\"");
    }
}
