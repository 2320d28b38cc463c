import java.io.IOException;
import java.nio.file.Path;
import org.quorate.cli.Commands;
import picocli.CommandLine;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/// Writes the text of the manual pages, as AsciiDoc: `java -cp ... ManPages.java FOLDER`
final class ManPages {

    private ManPages() {
    }

    public static void main(String[] folder) throws IOException {
        CommandLine program = Commands.onStandardStreams().whole();
        ManPageGenerator.generateManPage(Path.of(folder[0]).toFile(), null, new boolean[0], false, program.getCommandSpec());
    }
}
