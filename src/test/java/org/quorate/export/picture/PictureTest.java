package org.quorate.export.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Token;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportOptions.Look;
import org.quorate.export.svg.SvgExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class PictureTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");

    private static BufferedImage read(byte[] png) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(png));
    }

    private static Set<Integer> colours(BufferedImage image) {
        Set<Integer> colours = new HashSet<>();
        for (int x = 0; x < image.getWidth(); x++) {
            for (int y = 0; y < image.getHeight(); y++) {
                colours.add(image.getRGB(x, y));
            }
        }
        return colours;
    }

    private static int of(Token token) {
        return Color.decode(Palette.PRINT.color(token).hex()).getRGB();
    }

    @Test
    void itShowsWhatTheDrawingShowsInAnySize() throws IOException {
        BufferedImage image = read(Picture.png(design, ExportOptions.DEFAULT));
        assertThat(colours(image)).contains(of(Token.FENCING), of(Token.MEMBER), of(Token.POWER), of(Token.INK));
        BufferedImage twice = read(Picture.png(design, ExportOptions.DEFAULT.withLook(Look.PRINT.withScale(2))));
        assertThat(twice.getWidth()).isEqualTo(2 * image.getWidth());
    }

    @Test
    void aSelectionIsSmaller() throws IOException {
        BufferedImage part = read(Picture.png(design, ExportOptions.DEFAULT.withSelect(List.of(ElementId.of("node1")))));
        BufferedImage whole = read(Picture.png(design, ExportOptions.DEFAULT));
        assertThat(part.getWidth() * part.getHeight()).as("one host and its switches").isLessThan(whole.getWidth() * whole.getHeight() / 3);
    }

    @Test
    void oneThatIsTooLargeIsRefused() {
        assertThatThrownBy(() -> Picture.png(design, ExportOptions.DEFAULT.withLook(Look.PRINT.withScale(100))))
                .hasMessageContaining("Choose a smaller scale");
    }

    @Test
    void itTakesTheWindowsOverlaysAndThemes() throws IOException {
        ExportOptions power = ExportOptions.DEFAULT.withLook(Look.PRINT.withColours(Palette.DARK).withOverlay(Overlay.POWER, List.of()));
        BufferedImage image = read(Picture.png(design, power));
        assertThat(image.getRGB(0, 0)).isEqualTo(Color.decode(Palette.DARK.color(Token.CANVAS).hex()).getRGB());
        ExportOptions plain = ExportOptions.DEFAULT.withLook(Look.PRINT.withColours(Palette.DARK));
        assertThat(Picture.png(design, power)).isNotEqualTo(Picture.png(design, plain));
    }

    @Test
    void aLegendStandsBelowAndIsLegibleAtEverySize() throws IOException {
        for (double scale : new double[] {1, 0.3}) {
            Look look = Look.PRINT.withOverlay(Overlay.FENCING, List.of()).withScale(scale);
            BufferedImage without = read(Picture.png(design, ExportOptions.DEFAULT.withLook(look)));
            BufferedImage with = read(Picture.png(design, ExportOptions.DEFAULT.withLook(look.withLegend(true))));
            assertThat(with.getHeight()).isBetween(without.getHeight() + 60, without.getHeight() + 200);
            BufferedImage foot = with.getSubimage(0, without.getHeight(), with.getWidth(), with.getHeight() - without.getHeight());
            assertThat(colours(foot)).contains(of(Token.INK), of(Token.OK));
        }
    }

    @Test
    void itsGroundReachesEveryEdge() throws IOException {
        for (double scale = 0.2; scale < 0.8; scale += 0.07) {
            BufferedImage image = read(Picture.png(design, ExportOptions.DEFAULT.withLook(Look.PRINT.withScale(scale))));
            assertThat(image.getRGB(image.getWidth() - 1, image.getHeight() - 1)).as("at " + scale).isEqualTo(of(Token.CANVAS));
        }
    }

    @Test
    void aSmallPictureWritesOnlyWhatCanBeRead() {
        String small = new SvgExporter().export(design, ExportOptions.DEFAULT.withLook(Look.PRINT.withScale(0.3))).text();
        List<Double> sizes =
                Pattern.compile("font-size=\"([0-9.]+)\"").matcher(small).results().map(size -> Double.parseDouble(size.group(1))).toList();
        assertThat(sizes).isNotEmpty().allSatisfy(size -> assertThat(size * 0.3).isGreaterThan(9.9));
    }

    @Test
    void theOverlayOfFindingsMarksThem() throws IOException, UnusableFileException {
        String text = DesignText.print(design, Comments.NONE).replace("10.0.0.12", "10.0.0.11");
        Design doubled = DesignText.parse("doubled.yaml", text).design();
        Finding error = new Checker(RuleCatalogue.standard()).check(doubled).findings().getFirst();
        Look look = Look.PRINT.withOverlay(Overlay.FINDINGS, List.of(error));
        assertThat(Picture.png(design, ExportOptions.DEFAULT.withLook(look)))
                .isNotEqualTo(Picture.png(design, ExportOptions.DEFAULT.withLook(look.withOverlay(Overlay.FINDINGS, List.of()))));
    }
}
