package org.quorate.app.view.canvas;

import java.util.List;
import javafx.print.PageLayout;
import javafx.print.PageOrientation;
import javafx.print.Paper;
import javafx.print.Printer;
import javafx.print.PrinterJob;
import javafx.scene.Group;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.StackPane;
import javafx.scene.transform.Scale;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.DrawingPainter;
import org.quorate.app.view.canvas.paint.ListPainter;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.TitleBlock;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Rect;

/// Puts the whole drawing on one page of paper with its title, in dark writing on white whatever the window has.
public final class Printing {

    /// dots for each point of 1/72 inch
    private static final double DOTS = 3;
    private static final double LARGEST = 1.2;
    /// of the preview, in pixels
    private static final double LONGEST = 760;
    /// of a page, where no printer says otherwise
    private static final double MARGIN = 54;

    private final Rect all;
    private final Painting painting;
    private final TitleBlock title;

    private interface Painting {

        void paint(Canvas canvas, Viewport viewport, Colours colours, double dots);
    }

    Printing(Drawing drawing, LinkSet links, TitleBlock title) {
        this(drawing.scene().arrangement().bounds(),
                (canvas, viewport, colours, dots) -> new DrawingPainter(canvas, colours)
                        .paint(drawing, viewport, View.at(viewport.zoom()).in(viewport.shape()), links, colours, dots, false), title);
    }

    /// For a drawing that is the same at every zoom.
    public Printing(DisplayList list, TitleBlock title) {
        this(list.bounds(),
                (canvas, viewport, colours, dots) -> new ListPainter(canvas).paint(list.groups(), List.of(), viewport, colours, dots),
                title);
    }

    private Printing(Rect all, Painting painting, TitleBlock title) {
        this.all = all;
        this.painting = painting;
        this.title = title;
    }

    /// Shows the page, asks for the printer and prints.
    public void print(Dialogs dialogs, @Nullable Window owner) {
        if (!dialogs.confirm("Print diagram", preview(), "Print…")) {
            return;
        }
        PrinterJob job = PrinterJob.createPrinterJob();
        if (job == null) {
            dialogs.tell("No printer is configured on this computer.",
                    "Add a printer in the system settings, or save a PDF with File > Export picture.");
            return;
        }
        Paper paper = job.getJobSettings().getPageLayout().getPaper();
        job.getJobSettings().setPageLayout(job.getPrinter().createPageLayout(paper,
                isWide() ? PageOrientation.LANDSCAPE : PageOrientation.PORTRAIT, Printer.MarginType.DEFAULT));
        if (job.showPrintDialog(owner)) {
            PageLayout page = job.getJobSettings().getPageLayout();
            if (job.printPage(page(page.getPrintableWidth(), page.getPrintableHeight(), DOTS))) {
                job.endJob();
            }
        }
    }

    private boolean isWide() {
        return all.width() >= all.height();
    }

    /// A sheet of A4 with the page on it.
    private StackPane preview() {
        double longer = Paper.A4.getHeight();
        double shorter = Paper.A4.getWidth();
        double width = isWide() ? longer : shorter;
        double height = isWide() ? shorter : longer;
        double shown = LONGEST / longer;
        Group page = page(width - 2 * MARGIN, height - 2 * MARGIN, shown);
        page.getTransforms().add(new Scale(shown, shown));
        StackPane sheet = new StackPane(new Group(page));
        sheet.setId("print-preview");
        sheet.setStyle("-fx-background-color: #8C959F, white; -fx-background-insets: 0, 1");
        sheet.setMinSize(width * shown, height * shown);
        sheet.setPrefSize(width * shown, height * shown);
        return sheet;
    }

    /// The drawing at the level of detail that can be read at the size of the page, above its title.
    ///
    /// @param width in points
    /// @param dots  for each point
    Group page(double width, double height, double dots) {
        Colours colours = new Colours(Palette.PRINT);
        Canvas picture = canvas(width, height - TitleBlock.HEIGHT, dots);
        Viewport viewport = Viewport.of(width, height - TitleBlock.HEIGHT).fitting(all, LARGEST);
        painting.paint(picture, viewport, colours, dots);
        Canvas foot = canvas(width, TitleBlock.HEIGHT, dots);
        foot.setTranslateY(height - TitleBlock.HEIGHT);
        ShapePainter painter = new ShapePainter(foot.getGraphicsContext2D(), colours);
        painter.begin(Viewport.of(width, TitleBlock.HEIGHT), colours, dots);
        painter.paint(title.shapes(width));
        return new Group(picture, foot);
    }

    private static Canvas canvas(double width, double height, double dots) {
        Canvas canvas = new Canvas(width * dots, height * dots);
        canvas.getGraphicsContext2D().scale(dots, dots);
        canvas.getTransforms().add(new Scale(1 / dots, 1 / dots));
        return canvas;
    }
}
