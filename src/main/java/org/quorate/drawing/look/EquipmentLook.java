package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Sbd;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.simulate.DisabledResources;
import org.quorate.text.Abbreviations;

/// Shared storage, quorum device, fence devices.
public final class EquipmentLook implements Look {

    private static final Font DETAIL = Font.text(10.5, Weight.REGULAR);
    private static final Font VOLUME = Font.text(11.5, Weight.MEDIUM);

    private final Scene scene;
    private final BoxNames names;

    public EquipmentLook(Scene scene, BoxNames names) {
        this.scene = scene;
        this.names = names;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        switch (scene.topology().find(placed.id().element().orElseThrow()).orElseThrow()) {
            case SharedStorage storage -> storage(placed, storage, pen);
            case QuorumDevice device -> quorumDevice(placed, device, pen);
            case Primitive device -> fenceDevice(placed, device, pen);
            case Element _ -> { }
        }
    }

    private void heading(Token kind, Icon icon, Placed placed, double right, Pen pen) {
        pen.ground(Token.HOST, Token.HOST_LINE);
        pen.icon(12, 12, 20, icon, kind);
        names.write(placed, 40, 20, Font.text(13.5, Weight.SEMI_BOLD), right, pen);
    }

    /// The machine that serves a storage, or the storage whose volumes it mirrors.
    private String role(SharedStorage storage) {
        List<String> mirrored = scene.topology().all(SharedStorage.class)
                .filter(other -> other.luns().stream().anyMatch(lun -> lun.mirrors().contains(storage.id()))).map(Element::name).toList();
        return PlaceTree.of(scene.topology()).machine(storage).map(machine -> "storage on " + machine.name())
                .orElse(mirrored.isEmpty() ? "shared storage" : "mirror of " + String.join(", ", mirrored));
    }

    private void storage(Placed placed, SharedStorage storage, Pen pen) {
        double width = pen.width() - placed.box().cabling().width();
        heading(Token.STORAGE_K, Icon.STORAGE, placed, width - 8, pen);
        pen.parts(40, 36, Stream.concat(Stream.of(role(storage)), storage.protocol().stream()).toList(), DETAIL, Token.MUTED, width - 8);
        double y = Sizes.STORAGE_HEADER + 10;
        for (Lun lun : storage.luns()) {
            List<String> facts = Stream.of(lun.size().map(EquipmentLook::size).orElse(""), isSbd(lun) ? "SBD" : "", users(lun))
                    .filter(text -> !text.isEmpty()).toList();
            volume(lun, facts, y, width, pen);
            y += Sizes.LUN_ROW;
            if (!lun.mirrors().isEmpty()) {
                String mirrors = lun.mirrors().stream().map(id -> scene.topology().find(id).map(Element::name).orElse("?"))
                        .collect(Collectors.joining(", "));
                pen.text(24, y - 4, "mirrored on " + mirrors, DETAIL, Token.MUTED, width - 8);
                y += Sizes.LUN_ROW;
            }
        }
        for (SharedStorage other : scene.topology().all(SharedStorage.class).toList()) {
            for (Lun lun : other.luns()) {
                if (lun.mirrors().contains(storage.id())) {
                    volume(lun, List.of("mirror of " + other.name()), y, width, pen);
                    y += Sizes.LUN_ROW;
                }
            }
        }
    }

    private void volume(Lun lun, List<String> facts, double baseline, double width, Pen pen) {
        Predicate<String> fits = text -> pen.textWidth(text, VOLUME) <= width - 22;
        String name = fits.test(lun.name()) ? lun.name() : new Abbreviations(scene.topology().all(SharedStorage.class)
                .flatMap(storage -> storage.luns().stream()).map(Lun::name).toList()).shortened(lun.name(), fits);
        double end = pen.whole(14, baseline, name, VOLUME, Token.INK, width);
        pen.parts(end + 8, baseline, facts, DETAIL, Token.MUTED, width - 8);
    }

    private static String size(int gib) {
        return gib >= 1024 && gib % 1024 == 0 ? gib / 1024 + " TiB" : gib + " GiB";
    }

    private boolean isSbd(Lun lun) {
        List<String> disks = scene.topology().cluster().sbd().map(Sbd::disks).orElse(List.of());
        return lun.device().filter(disks::contains).isPresent();
    }

    private String users(Lun lun) {
        return switch (lun.users().size()) {
            case 0 -> "all nodes";
            case 1 -> scene.topology().find(lun.users().getFirst()).map(Element::name).orElse("1 host");
            default -> lun.users().size() + " hosts";
        };
    }

    private void quorumDevice(Placed placed, QuorumDevice device, Pen pen) {
        if (pen.height() <= Sizes.SERVICE) {
            inMachine(placed, pen);
            return;
        }
        heading(Token.QDEVICE, Icon.QUORUM_DEVICE, placed, pen.width() - 8, pen);
        List<String> parts = new ArrayList<>(List.of("quorum device", votes()));
        device.host().filter(host -> !host.equals(device.name())).ifPresent(parts::add);
        pen.parts(40, 36, parts, DETAIL, Token.MUTED, pen.width() - 6);
        double name = 40 + pen.textWidth(names.of(placed), Font.text(13.5, Weight.SEMI_BOLD));
        device.algorithm().ifPresent(algorithm -> pen.textEnd(pen.width() - 12, 20, algorithm, DETAIL, Token.MUTED, name + 8));
    }

    private String votes() {
        return Directory.voteWords(scene.facts().votes().device());
    }

    /// A quorum device as one row of the host or VM in which it runs.
    private void inMachine(Placed placed, Pen pen) {
        pen.ground(Token.SERVICE, Token.SERVICE_LINE);
        pen.icon(8, 5, 16, Icon.QUORUM_DEVICE, Token.QDEVICE);
        double right = pen.right() - 8;
        double end = names.write(placed, 30, 17.5, VOLUME, right - pen.textWidth(votes(), DETAIL) - 6, pen);
        if (pen.textEnd(right, 17.5, "quorum device · " + votes(), DETAIL, Token.MUTED, end + 5) == right) {
            pen.textEnd(right, 17.5, votes(), DETAIL, Token.MUTED, end + 5);
        }
    }

    private void fenceDevice(Placed placed, Primitive device, Pen pen) {
        pen.ground(Token.SERVICE, Token.FENCE);
        boolean wide = 36 + pen.textWidth(device.name(), Font.text(11.5, Weight.SEMI_BOLD)) <= pen.width();
        double left = wide ? 32 : 10;
        if (wide) {
            pen.icon(11, 6, 16, Icon.FENCE_DEVICE, Token.FENCE);
        }
        names.write(placed, left, 18, Font.text(11.5, Weight.SEMI_BOLD), pen.width() - 4, pen);
        boolean isDisabled = DisabledResources.of(scene.facts()).contains(device);
        pen.whole(left, 33, isDisabled ? "disabled" : device.agent().type(), Font.text(10, Weight.REGULAR), Token.MUTED, pen.right() - 4);
    }
}
