package org.quorate.drawing.shape;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.drawing.Contrast;
import org.quorate.drawing.scene.NetworkColours;

class PaletteTest {

    private static final List<Token> SURFACES = List.of(Token.PANEL, Token.SUNKEN, Token.CANVAS, Token.SITE, Token.RACK, Token.HOST,
            Token.SERVICE, Token.NOTE, Token.MEMBER_SOFT, Token.GUEST_SOFT, Token.OPAQUE_SOFT, Token.RECOVER_SOFT);
    private static final List<Token> ROLES_AND_STATES = List.of(Token.MEMBER, Token.REMOTE, Token.GUEST, Token.ERROR, Token.WARNING, Token.OK,
            Token.RECOVER);
    private static final List<Token> NETWORKS = Stream.of(Token.values()).filter(NetworkColours::isOfNetwork).toList();
    /// the chroma, in CIELAB, that divides quiet colours from strong ones
    private static final double STRONG = 29;
    private static final List<Token> KINDS = List.of(Token.MEMBER, Token.REMOTE, Token.GUEST, Token.OPAQUE, Token.FENCE, Token.QDEVICE,
            Token.STORAGE_K, Token.SVC);
    private static final List<Token> LINKS = List.of(Token.TRUNK, Token.CABLE, Token.RECOVER, Token.STORAGE, Token.POWER, Token.FENCING,
            Token.ORDER, Token.COLOC, Token.LOCATION);

    static Stream<Arguments> pairs() {
        Stream<Arguments> writing = SURFACES.stream().flatMap(ground -> Stream.of(Arguments.of(Token.INK, ground, 4.5), Arguments.of(Token.MUTED, ground, 4.5)));
        Stream<Arguments> kinds = KINDS.stream().map(kind -> Arguments.of(kind, Token.HOST, 4.5));
        Stream<Arguments> letters = Stream.of(Token.MEMBER, Token.POWER, Token.RECOVER)
                .flatMap(ground -> Stream.of(Arguments.of(Token.ON_FILL, ground, 4.5), Arguments.of(Token.HOST, ground, 4.5)));
        Stream<Arguments> networks = NETWORKS.stream().flatMap(network -> Stream.of(Token.HOST, Token.RACK, Token.SITE, Token.CANVAS)
                .map(ground -> Arguments.of(network, ground, 4.5)));
        Stream<Arguments> soft = Stream.of(Arguments.of(Token.MEMBER, Token.MEMBER_SOFT, 4.5),
                Arguments.of(Token.REMOTE, Token.REMOTE_SOFT, 4.5), Arguments.of(Token.GUEST, Token.GUEST_SOFT, 4.5),
                Arguments.of(Token.OPAQUE, Token.OPAQUE_SOFT, 4.5), Arguments.of(Token.RECOVER, Token.RECOVER_SOFT, 4.5));
        Stream<Arguments> severities = Stream.of(Arguments.of(Token.ERROR, Token.ERROR_SOFT, 4.5), Arguments.of(Token.WARNING, Token.WARNING_SOFT, 4.5),
                Arguments.of(Token.INFO, Token.INFO_SOFT, 4.5), Arguments.of(Token.OK, Token.OK_SOFT, 4.5), Arguments.of(Token.ERROR, Token.PANEL, 4.5),
                Arguments.of(Token.WARNING, Token.PANEL, 4.5), Arguments.of(Token.FAILED_INK, Token.FAILED, 4.5), Arguments.of(Token.ACCENT, Token.SEL_ROW, 4.5),
                Arguments.of(Token.ACCENT_INK, Token.ACCENT, 4.5), Arguments.of(Token.INK, Token.FAILED, 4.5));
        Stream<Arguments> links = LINKS.stream().flatMap(link -> Stream.of(Token.CANVAS, Token.SITE, Token.RACK).map(ground -> Arguments.of(link, ground, 3.0)));
        Stream<Arguments> borders = Stream.of(Arguments.of(Token.HOST_LINE, Token.HOST, 3.0), Arguments.of(Token.VM_LINE, Token.CANVAS, 3.0),
                Arguments.of(Token.SERVICE_LINE, Token.SERVICE, 3.0), Arguments.of(Token.NOTE_LINE, Token.NOTE, 3.0), Arguments.of(Token.FIELD_LINE, Token.FIELD, 3.0));
        return Stream.of(writing, kinds, letters, networks, soft, severities, links, borders).flatMap(group -> group);
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("pairs")
    void contrastsAreAboveTheirBarInEveryTheme(Token token, Token ground, double bar) {
        assertThat(Palette.values()).allSatisfy(palette ->
                assertThat(Contrast.of(palette.color(token), palette.color(ground))).as(palette.name()).isGreaterThanOrEqualTo(bar));
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void aFadedColourLiesBetweenItsTwo(Palette palette) {
        assertThat(palette.color(Ink.faded(Token.MEMBER, Token.HOST, 1))).isEqualTo(palette.color(Token.MEMBER));
    }

    @Test
    void blackOnWhiteHasTheGreatestContrast() {
        assertThat(Contrast.of(new Rgb(0), new Rgb(0xFFFFFF))).isEqualTo(21);
        assertThat(new Rgb(0x0A4FA8).hex()).isEqualTo("#0A4FA8");
        assertThat(new Rgb(0xFF0000).over(new Rgb(0x0000FF), 0.5)).isEqualTo(new Rgb(0x800080));
    }

    @Test
    void aLineThatStepsBackIsThinInHighContrast() {
        Shape.Line line = new Shape.Line(0, 0, 9, 0, Ink.faded(Token.FENCING, Token.SITE, 0.35), 2, new Shape.Dash(8, 3), 0);
        assertThat(Palette.HIGH_CONTRAST.line(line)).isEqualTo(Shape.Line.solid(0, 0, 9, 0, line.ink(), 1));
        assertThat(Palette.LIGHT.line(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void fencingIsNotRed(Palette palette) {
        assertThat(List.of(palette.color(Token.FENCE), palette.color(Token.FENCING))).allMatch(slate -> slate.red() < slate.green());
        assertThat(palette.color(Token.REMOTE)).matches(remote -> remote.green() < remote.blue());
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void strongColoursBelongToRolesAndStates(Palette palette) {
        assertThat(ROLES_AND_STATES).allMatch(token -> Contrast.chroma(palette.color(token)) > STRONG);
        assertThat(NETWORKS).hasSize(8).allMatch(token -> Contrast.chroma(palette.color(token)) < STRONG);
        assertThat(List.of(Token.TRUNK, Token.STORAGE, Token.STORAGE_K, Token.QDEVICE, Token.FENCE, Token.COLOC))
                .allMatch(token -> Contrast.chroma(palette.color(token)) < STRONG);
        assertThat(Contrast.chroma(palette.color(Token.POWER))).as("feeds are grey").isLessThan(10);
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void aColourHasOneMeaning(Palette palette) {
        assertApart(palette, ROLES_AND_STATES, ROLES_AND_STATES, 30);
        assertApart(palette, ROLES_AND_STATES, List.of(Token.OPAQUE), 25);
        assertApart(palette, NETWORKS, ROLES_AND_STATES, 20);
        assertApart(palette, NETWORKS, NETWORKS, 15);
        List<Token> fills = List.of(Token.MEMBER_SOFT, Token.GUEST_SOFT, Token.OPAQUE_SOFT, Token.RECOVER_SOFT);
        assertApart(palette, fills, fills, 10);
    }

    private static void assertApart(Palette palette, List<Token> some, List<Token> others, double least) {
        for (Token one : some) {
            for (Token other : others) {
                if (one != other) {
                    assertThat(Contrast.distance(palette.color(one), palette.color(other))).as(one + " and " + other).isGreaterThan(least);
                }
            }
        }
    }

    @Test
    void printHasWhitePlaces() {
        assertThat(Palette.PRINT.color(Token.RACK)).isEqualTo(new Rgb(0xFFFFFF));
    }
}
