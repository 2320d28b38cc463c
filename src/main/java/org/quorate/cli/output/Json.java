package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;
import java.io.PrintStream;

/// JSON on a stream, indented, with a line feed at its end.
public final class Json {

    public interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    private Json() {
    }

    public static void write(PrintStream out, Content content) throws IOException {
        JsonGenerator json = new JsonFactory().createGenerator(out);
        json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        json.setCharacterEscapes(new JsonEscapes());
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        json.setPrettyPrinter(new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter));
        content.write(json);
        json.close();
        out.print("\n");
        out.flush();
    }
}
