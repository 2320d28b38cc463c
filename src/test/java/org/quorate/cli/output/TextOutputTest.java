package org.quorate.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class TextOutputTest {

    private static String printed(Display display, Consumer<TextOutput> printing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        printing.accept(new TextOutput(new PrintStream(bytes, true, StandardCharsets.UTF_8), display));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Property(tries = 100, seed = "1")
    void wrappingKeepsEveryWordWithinTheWidth(
            @ForAll @Size(min = 1, max = 60) List<@AlphaChars @StringLength(min = 1, max = 30) String> words) {
        String text = printed(Display.PLAIN, out -> out.field("  Fix: ", String.join(" ", words)));

        assertThat(text.lines()).allMatch(line -> line.length() <= 100);
        assertThat(text.lines().skip(1)).allMatch(line -> line.matches(" {7}\\S.*"));
        assertThat(text.strip().replaceAll("\\s+", " ")).isEqualTo("Fix: " + String.join(" ", words));
    }

    @Property(tries = 100, seed = "1")
    void noTextBecomesAnEscapeSequence(@ForAll String start) {
        String text = start + "\033[2J\n";
        TextTable table = new TextTable("A", "B");
        table.row(text, text);

        assertThat(printed(Display.PLAIN, out -> {
            out.line(Style.BAD, text);
            out.field(text, text);
            out.unwrapped(text, Style.BOLD, text, text);
            table.print(out);
        })).doesNotContain("\033");
    }

    @Test
    void aLongPathStaysWhole() {
        String path = "/x".repeat(70);
        assertThat(printed(Display.PLAIN, out -> out.line("See " + path + " now")).lines()).containsExactly("See", path, "now");
    }

    @Test
    void paragraphsHaveOneBlankLineBetweenThemAndNoneAround() {
        assertThat(printed(Display.PLAIN, out -> {
            out.paragraph();
            out.line("a");
            out.paragraph();
            out.paragraph();
            out.line("b");
            out.paragraph();
        }).lines()).containsExactly("a", "", "b");
    }

    @Test
    void columnsAreAlignedAndALongCellGetsItsOwnLine() {
        TextTable table = new TextTable("TIME", "NODE", "EVENT").firstColumnRight();
        table.row("8 s", "node10", "fails");
        table.row("101 s", "n".repeat(40), "returns");

        assertThat(printed(Display.PLAIN, table::print).lines()).containsExactly(" TIME  NODE    EVENT", "  8 s  node10  fails",
                "101 s  " + "n".repeat(40), "               returns");
        assertThat(printed(Display.PLAIN, new TextTable("A", "B")::print)).isEmpty();
    }

    @Test
    void colourNeedsATerminalThatAllowsIt() {
        assertThat(printed(Display.of(true, Map.of("NO_COLOR", "")), out -> out.line(Style.BAD, "x"))).startsWith("\033[1;31mx\033[0m");
        assertThat(
                List.of(Display.of(false, Map.of()), Display.of(true, Map.of("NO_COLOR", "1")), Display.of(true, Map.of("TERM", "dumb"))))
                .noneMatch(Display::hasColour);
    }
}
