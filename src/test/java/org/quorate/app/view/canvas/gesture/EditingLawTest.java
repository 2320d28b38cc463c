package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.quorate.EveryKind;
import org.quorate.ProofSize;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.compose.copying.Contents;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.schedule.KnownDifferences;
import org.quorate.template.Templates;

/// What holds after every edit, whatever it is: nothing lies over anything else, nothing has moved but what was touched and what
/// made room, the file says everything, and undo leads back to the very same design and picture.
class EditingLawTest {

    private static final Set<Kind> STANDING = EnumSet.of(Kind.SITE, Kind.RACK, Kind.HOST, Kind.STORAGE, Kind.QUORUM_DEVICE);
    private static final List<String> EXAMPLES =
            List.of("01-fencing-levels.xml", "02-remote-guest.xml", "03-groups-clones.xml", "04-bundles.xml",
                    "05-constraints.xml", "06-utilization.xml", "07-tags-acls-alerts.xml", "08-defaults-rules.xml", "10-legacy-master.xml");
    /// the largest distance that is kept between two boxes, and a bit
    private static final double NEAR = 49;
    private static final double ROW_TOLERANCE = 24;
    private static final String KNOWN_MOVES = "known-failures/editing";
    private static final int LONG_SESSION = 40;

    @Property(tries = 20, seed = "11", shrinking = ShrinkingMode.OFF)
    void anEditChangesOnlyWhatItMust(@ForAll long seed) throws IOException, UnusableFileException {
        assertThat(needlessMovesOfEdits(seed, 10)).isEmpty();
    }

    @Property(tries = 250, generation = GenerationMode.EXHAUSTIVE, shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void soDoTenThousand(@ForAll @IntRange(max = 249) int seed) throws IOException, UnusableFileException {
        if (ProofSize.CURRENT.includes(seed)) {
            assertOnlyKnownMoves(seed);
        }
    }

    @Example
    void listedSeedsFailAsListed() throws IOException, UnusableFileException {
        for (int seed : new KnownDifferences(KNOWN_MOVES).seeds().toArray()) {
            assertOnlyKnownMoves(seed);
        }
    }

    private static void assertOnlyKnownMoves(int seed) throws IOException, UnusableFileException {
        KnownDifferences known = new KnownDifferences(KNOWN_MOVES);
        known.add(seed, "moves", needlessMovesOfEdits(seed, LONG_SESSION));
        known.verify();
    }

    @Example
    void anArrayAboveTheRacksStaysWhenTheFirstRackIsDeleted() throws IOException, UnusableFileException {
        Bench bench = Bench.of(DesignFile.read(Path.of("samples/scale-out-16-64-64.yaml")).design());
        List<ElementId> rack = List.of(bench.id(Rack.class, "rack-a"));
        Picture before = bench.model.picture();

        bench.model.session().commit(Edit.remove("Delete", List.copyOf(Contents.with(bench.design(), rack))));

        assertThat(needlessMoves(before, bench.model.picture(), Set.copyOf(rack))).isEmpty();
    }

    /// Asserts the other laws itself.
    private static List<String> needlessMovesOfEdits(long seed, int steps) throws IOException, UnusableFileException {
        List<String> moves = new ArrayList<>();
        Design opened = start(seed);
        Bench bench = Bench.of(opened);
        Picture first = bench.model.picture();
        RandomUser user = new RandomUser(seed, bench);
        StringBuilder story = new StringBuilder("seed " + seed);
        for (int i = 0; i < steps; i++) {
            Picture before = bench.model.picture();
            String edit = user.act();
            story.append('\n').append(edit);
            nothingOverlaps(bench.model.picture(), story);
            for (String move : needlessMoves(before, bench.model.picture(), user.touched())) {
                moves.add("edit %d (%s) moves %s".formatted(i + 1, edit, move));
            }
            isWholeInTheFile(bench.design(), story);
        }
        while (bench.model.session().undoLabel().isPresent()) {
            bench.model.session().undo();
        }
        assertThat(bench.design()).as("%s", story).isSameAs(opened);
        assertThat(bench.model.picture().arrangement()).as("%s", story).isSameAs(first.arrangement());
        return moves;
    }

    @Property(tries = 12, seed = "12", shrinking = ShrinkingMode.OFF)
    void savingAndReopeningGivesTheSamePicture(@ForAll long seed) throws IOException, UnusableFileException {
        Bench bench = Bench.of(start(seed));
        RandomUser user = new RandomUser(seed, bench);
        StringBuilder story = new StringBuilder("seed " + seed);
        for (int save = 0; save < 2; save++) {
            for (int i = 0; i < 5; i++) {
                story.append('\n').append(user.act());
            }
            story.append("\nsave");
            Picture before = bench.model.picture();
            List<String> steps = bench.model.session().steps();

            Bench reopened = bench.savedAndReopened();

            assertThat(reopened.boxes()).as("%s", story).containsExactlyInAnyOrderEntriesOf(bench.boxes());
            assertThat(needlessMoves(before, bench.model.picture(), Set.of())).as("%s", story).isEmpty();
            nothingOverlaps(bench.model.picture(), story);
            assertThat(bench.model.session().steps()).isEqualTo(steps);
        }
    }

    /// A design of each kind in turn.
    static Design start(long seed) throws IOException, UnusableFileException {
        return switch ((int) Math.floorMod(seed, 10L)) {
            case 0 -> Design.EMPTY;
            case 1 -> EveryKind.design();
            case 2 -> imported("samples/review-me/cib.xml", "samples/review-me/corosync.conf");
            case 3 -> template("two-node-qdevice");
            case 4 -> template("three-node-remotes-guests");
            case 5 -> template("stretched-two-site");
            case 6 -> folded(template("three-node-remotes-guests"), Site.class);
            case 7 -> folded(template("stretched-two-site"), Rack.class);
            case 8 -> imported("src/test/resources/cib-examples/" + EXAMPLES.get((int) Math.floorMod(seed / 10, (long) EXAMPLES.size())));
            default -> DesignFile.read(Path.of("samples/scale-out-16-64-64.yaml")).design();
        };
    }

    private static Design template(String name) {
        return Templates.named(name).orElseThrow().create(Map.of());
    }

    private static Design folded(Design design, Class<? extends Element> kind) {
        return Spots.fold(design, design.topology().all(kind).map(Element::id).toList()).apply(design);
    }

    private static Design imported(String... files) throws IOException, UnusableFileException {
        List<NamedText> texts = new ArrayList<>();
        for (String file : files) {
            texts.add(new NamedText(file, Files.readString(Path.of(file))));
        }
        return Importer.read(texts, false).design();
    }

    private static List<Placed> standing(Picture picture, BoxId container) {
        return picture.arrangement().children(container).stream()
                .filter(placed -> STANDING.contains(placed.kind()) || placed.kind() == Kind.SWITCH).toList();
    }

    private static void nothingOverlaps(Picture picture, CharSequence story) {
        for (Placed container : picture.arrangement().boxes()) {
            List<Placed> boxes = standing(picture, container.id());
            assertThat(boxes).as("%s", story).allSatisfy(
                    one -> assertThat(boxes).filteredOn(other -> other != one && other.bounds().overlaps(one.bounds())).isEmpty());
        }
    }

    private static List<String> needlessMoves(Picture before, Picture after, Set<ElementId> touched) {
        List<String> moves = new ArrayList<>();
        for (Placed old : before.arrangement().boxes()) {
            Optional<Placed> now = after.arrangement().find(old.id())
                    .filter(placed -> placed.parent().equals(old.parent()) && STANDING.contains(placed.kind()));
            if (now.isPresent() && !isTouched(old, before, after, touched)) {
                boolean isAllowed = stays(before, after, old, now.get()) || hasMadeRoom(before, after, old, now.get())
                        || followsItsRow(before, after, old, now.get()) || followsItsSwitches(before, after, old, now.get());
                if (!isAllowed) {
                    moves.add("%s from %s to %s".formatted(old.id(), before.arrangement().relative(old),
                            after.arrangement().relative(now.get())));
                }
            }
        }
        return moves;
    }

    /// Whether the edit was made on the box, or on something that it stands for.
    private static boolean isTouched(Placed old, Picture before, Picture after, Set<ElementId> touched) {
        boolean changed = old.id().element().filter(id -> !before.design().topology().find(id).equals(after.design().topology().find(id)))
                .isPresent();
        return changed || touched.stream().anyMatch(id -> before.arrangement().show(id).filter(old::equals).isPresent()
                || after.arrangement().show(id).map(Placed::id).filter(old.id()::equals).isPresent());
    }

    private static boolean stays(Picture before, Picture after, Placed old, Placed now) {
        return old.parent().equals(now.parent()) && before.arrangement().relative(old).equals(after.arrangement().relative(now));
    }

    /// Whether it went right or down, from where it would now be too near to something that has come, grown or made room itself, or to
    /// the switches and trunks above it.
    private static boolean hasMadeRoom(Picture before, Picture after, Placed old, Placed now) {
        var from = before.arrangement().relative(old);
        var to = after.arrangement().relative(now);
        Rect there = now.footprint().moved(from.x() - to.x(), from.y() - to.y());
        boolean isBelowTrunks = there.y() < now.bounds().y() && now.bounds().y() == after.arrangement().inner(now.parent()).y();
        return to.x() >= from.x() && to.y() >= from.y() && (isBelowTrunks || after.arrangement().children(now.parent()).stream()
                .anyMatch(other -> !other.id().equals(now.id()) && pushes(before, after, other, there.grown(NEAR))));
    }

    /// Whether a box has come into an area, grown into it or passed through it on its way down.
    private static boolean pushes(Picture before, Picture after, Placed box, Rect area) {
        Optional<Placed> old = before.arrangement().find(box.id()).filter(placed -> placed.parent().equals(box.parent()));
        if (old.isEmpty()) {
            return box.footprint().overlaps(area);
        }
        boolean isUnchanged = stays(before, after, old.get(), box) && isAsLarge(old.get().footprint(), box.footprint());
        Rect passed = box.footprint().union(box.footprint().moved(0, -Math.max(0, wayDown(before, after, old.get(), box))));
        return !isUnchanged && passed.overlaps(area);
    }

    private static double wayDown(Picture before, Picture after, Placed old, Placed now) {
        return after.arrangement().relative(now).y() - before.arrangement().relative(old).y();
    }

    /// Whether it went down as far as a box beside it that has made room.
    private static boolean followsItsRow(Picture before, Picture after, Placed old, Placed now) {
        double down = wayDown(before, after, old, now);
        for (Placed neighbour : before.arrangement().children(old.parent())) {
            Optional<Placed> moved = after.arrangement().find(neighbour.id()).filter(placed -> placed.parent().equals(old.parent()));
            if (down > 0 && moved.isPresent() && Math.abs(neighbour.bounds().y() - old.bounds().y()) < ROW_TOLERANCE
                    && wayDown(before, after, neighbour, moved.get()) == down && hasMadeRoom(before, after, neighbour, moved.get())) {
                return true;
            }
        }
        return false;
    }

    /// Whether an array stays level with the lowest switches of its site, which move when a tier is added above them or removed.
    private static boolean followsItsSwitches(Picture before, Picture after, Placed old, Placed now) {
        boolean staysInItsColumn = before.arrangement().relative(old).x() == after.arrangement().relative(now).x();
        boolean tiersChanged = !switchTiers(before, old.parent()).equals(switchTiers(after, now.parent()));
        return old.kind() == Kind.STORAGE && staysInItsColumn && tiersChanged
                && isLevelWithLowestTier(before, old) && isLevelWithLowestTier(after, now);
    }

    private static boolean isLevelWithLowestTier(Picture picture, Placed array) {
        int lowestTier = switchTiers(picture, array.parent()).stream().min(Integer::compare).orElse(0);
        return switches(picture, array.parent()).stream()
                .anyMatch(device -> device.box().cabling().tier() == lowestTier && device.bounds().y() == array.bounds().y());
    }

    private static Set<Integer> switchTiers(Picture picture, BoxId place) {
        return switches(picture, place).stream().map(device -> device.box().cabling().tier()).collect(Collectors.toSet());
    }

    private static List<Placed> switches(Picture picture, BoxId place) {
        return picture.arrangement().children(place).stream().filter(placed -> placed.kind() == Kind.SWITCH).toList();
    }

    private static boolean isAsLarge(Rect one, Rect other) {
        return one.width() == other.width() && one.height() == other.height();
    }

    private static void isWholeInTheFile(Design design, CharSequence story) throws UnusableFileException {
        Design read = DesignText.parse("design.yaml", DesignText.print(design, Comments.NONE)).design();
        assertThat(new HashSet<>(read.topology().elements().stream().toList())).as("%s", story)
                .isEqualTo(new HashSet<>(design.topology().elements().stream().toList()));
        assertThat(read.withTopology(read.topology().withElements(design.topology().elements()))).as("%s", story).isEqualTo(design);
    }
}
