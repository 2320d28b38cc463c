package org.quorate.report;

import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Links;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportOptions.Look;
import org.quorate.export.HardwarePicture;
import org.quorate.export.svg.PlacePictures;
import org.quorate.export.svg.SvgExporter;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.StartState;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The drawing on a page that it fits, across it where that makes its text larger. A large design is drawn as the window shows it from
/// afar, so that what is there can be read; its sites or racks then follow in full detail.
final class Figure {

    private static final Room UPRIGHT = new Room(178, 235);
    private static final Room ACROSS = new Room(269, 160);
    private static final double PIXELS_PER_MM = 96 / 25.4;
    /// the text of a drawing has 8 pt; on paper 6 pt can be read
    private static final double LEGIBLE = 0.72;
    private static final int NAMED = 12;
    private static final int MOST_PLACES = 8;
    private static final Pattern SIZE = Pattern.compile("viewBox=\"\\S+ \\S+ (\\S+) (\\S+)\"");

    private Figure() {
    }

    /// What a page has for a drawing, in mm.
    private record Room(double width, double height) {

        /// 1: as the window shows it at 100 %
        double scale(Picture picture) {
            return scale(picture.width(), picture.height());
        }

        double scale(double pictureWidth, double pictureHeight) {
            return Math.min(width / pictureWidth, height / pictureHeight) * PIXELS_PER_MM;
        }
    }

    private record Picture(String svg, double width, double height) {

        static Picture of(Review review, double scale) {
            Look look = Look.PRINT.withView(HardwarePicture.LABELLED).withLegend(true).withScale(scale);
            String svg = new SvgExporter().export(review.design(), review.facts(), ExportOptions.DEFAULT.withLook(look)).text();
            Matcher size = SIZE.matcher(svg);
            if (!size.find()) {
                throw new IllegalStateException("a drawing has no size");
            }
            return new Picture(svg.substring(svg.indexOf("<svg")), Double.parseDouble(size.group(1)), Double.parseDouble(size.group(2)));
        }
    }

    /// Returns the diagram, which begins page 2, and then the pictures of its places.
    static List<Html> of(Review review) {
        Picture whole = Picture.of(review, 1);
        Room room = room(whole);
        Picture shown = room.scale(whole) < LEGIBLE ? Picture.of(review, room.scale(whole)) : whole;
        Html diagram = Html
                .of("section", List.of(Html.of("h2", "Diagram"), notAsFound(review), figure(shown, room)), promoted(review),
                        shown.equals(whole) ? List.of() : virtualNodes(review),
                        review.leftElsewhere()
                                .map(left -> Html.of("p",
                                        "The diagram shows the placement after a fresh start. According to its files, the cluster runs %s."
                                                .formatted(left)))
                                .stream().toList(),
                        undrawn(review))
                .styled(room.equals(ACROSS) ? "figure keep wide new alone" : "figure keep new");
        return Stream.concat(Stream.of(diagram), shown.equals(whole) ? Stream.empty() : places(review, room.scale(whole))).toList();
    }

    private static List<Html> notAsFound(Review review) {
        return review.found().isEmpty() || StartState.of(review.facts()).isImported() ? List.of()
                : List.of(Html.of("p", Html.of("b", "This is a simulated fresh start, not the cluster as found. "),
                        "A resource without a node here may still be running: see %s.".formatted(FoundSection.DETAILS)));
    }

    private static Room room(Picture picture) {
        return UPRIGHT.scale(picture) < LEGIBLE && ACROSS.scale(picture) > UPRIGHT.scale(picture) ? ACROSS : UPRIGHT;
    }

    private static String style(Room room) {
        return room.equals(ACROSS) ? "figure keep wide new" : "figure keep";
    }

    private static Html figure(Picture picture, Room room) {
        String width = String.format(Locale.ROOT, "%.1fmm", picture.width() * Math.min(1, room.scale(picture)) / PIXELS_PER_MM);
        return Html.of("figure",
                new Html.Made(picture.svg().replaceFirst("<svg ", "<svg class=\"drawing\" style=\"width:" + width + "\" ")));
    }

    /// A reduced drawing may have no labels of ports.
    private static Stream<Html> places(Review review, double scale) {
        PlacePictures pictures = new PlacePictures(review.design(), review.facts());
        if (!pictures.areNeededAt(scale)) {
            return Stream.empty();
        }
        BiPredicate<Double, Double> fits =
                (width, height) -> Math.max(UPRIGHT.scale(width, height), ACROSS.scale(width, height)) >= LEGIBLE;
        return pictures.of(fits, MOST_PLACES).stream().map(place -> {
            Picture picture = new Picture(place.svg(), place.width(), place.height());
            Room room = room(picture);
            return Html.of("section", Html.of("h3", "Cables of " + place.place()), figure(picture, room)).styled(style(room));
        });
    }

    /// A reduced drawing may have no room for the VMs of a host.
    private static List<Html> virtualNodes(Review review) {
        Topology topology = review.design().topology();
        List<String> places = review.facts().nodes().clusterNodes().stream()
                .flatMap(node -> topology.find(node.machine(), VirtualMachine.class).flatMap(VirtualMachine::host).flatMap(topology::find)
                        .map(host -> node.name() + " on " + host.name()).stream())
                .toList();
        return places.isEmpty() ? List.of()
                : List.of(Html.of("p", "Cluster nodes that are VMs: %s.".formatted(Names.listed(places, NAMED))).styled("small"));
    }

    /// From afar, the instances of a clone look alike.
    private static List<Html> promoted(Review review) {
        List<String> places =
                review.stable().fates().stream().filter(fate -> fate.role().after())
                        .flatMap(fate -> fate.to().map(node -> fate.resource() + " on " + node).stream()).toList();
        return places.isEmpty() ? List.of() : List.of(Html.of("p", "Promoted: %s.".formatted(Names.listed(places, NAMED))).styled("small"));
    }

    /// Where one link is drawn, people take it for the only one.
    private static List<Html> undrawn(Review review) {
        Links links = Links.of(review.facts());
        List<String> numbers =
                IntStream.range(0, links.count()).filter(link -> links.network(link).isEmpty()).mapToObj(Integer::toString).toList();
        return numbers.isEmpty() || numbers.size() == links.count() ? List.of()
                : List.of(Html.of("p", "Not shown: Corosync %s %s (network unknown)."
                        .formatted(Count.form(numbers.size(), "link", "links"), Names.listed(numbers))).styled("small"));
    }
}
