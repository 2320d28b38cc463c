package org.quorate.cli.output;

import java.io.PrintStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/// JSON on a stream, indented, with a line feed at its end.
public final class Json {

    public interface Content {
        void write(JsonGenerator json);
    }

    private static final class Indented extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
            return new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
        }
    }

    private Json() {
    }

    public static void write(PrintStream out, Content content) {
        JsonFactory factory = JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .characterEscapes(new JsonEscapes()).build();
        JsonGenerator json = factory.createGenerator(new Indented(), out);
        content.write(json);
        json.close();
        out.print("\n");
        out.flush();
    }
}
