package org.quorate.app.mode.present;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.app.mode.Caption;
import org.quorate.export.ExportOptions;
import org.quorate.export.FittedPicture;
import org.quorate.export.FittedPicture.Target;
import org.quorate.export.PictureArea;
import org.quorate.export.ViewPicture;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Note;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.StartState;

/// The diagram of a presentation, computed in the background.
///
/// @param marked      the bounds of the selected objects
/// @param stops       the objects that the keyboard walks through
/// @param explanation of the object that was selected last
record PresentedPicture(FittedPicture fitted, List<Rect> marked, List<ElementId> stops, Optional<Caption> explanation) {

    /// @param selection in the order of selecting
    record Request(Design design, Facts facts, ExportOptions options, PictureArea area, List<ElementId> selection) {}

    /// A selected object that the whole picture does not name is framed.
    static PresentedPicture of(Request request) {
        Facts facts = request.facts();
        ViewPicture view = request.options().look().view();
        FittedPicture whole = view.fit(request.design(), facts, request.options(), request.area());
        Set<ElementId> selected = withMachines(request.selection(), facts);
        FittedPicture fitted = whole;
        // A note is readable whenever names are, and says little without the objects around it.
        boolean hasObject = selected.stream().anyMatch(id -> facts.topology().find(id, Note.class).isEmpty());
        if (hasObject && request.area().frames() && targets(whole, selected).stream().noneMatch(Target::isNamed)) {
            fitted = view.fit(request.design(), facts, request.options().withSelect(List.copyOf(selected)), request.area());
        }
        Optional<Caption> explanation =
                request.selection().reversed().stream().flatMap(id -> facts.topology().find(id).stream()).findFirst()
                        .map(element -> new ObjectCaptions(facts, StartState.of(facts).present()).of(element));
        return new PresentedPicture(fitted, targets(fitted, selected).stream().map(Target::bounds).toList(), stops(whole, facts),
                explanation);
    }

    /// The diagrams draw a node as its machine.
    private static Set<ElementId> withMachines(List<ElementId> selection, Facts facts) {
        Set<ElementId> all = new HashSet<>(selection);
        facts.nodes().all().stream().filter(node -> selection.contains(node.element())).forEach(node -> node.machine().ifPresent(all::add));
        return all;
    }

    private static List<Target> targets(FittedPicture picture, Set<ElementId> objects) {
        return picture.targets().stream().filter(target -> target.id().element().filter(objects::contains).isPresent()).toList();
    }

    /// Returns one VM of each role, because those are hardest to tell apart, and then the named machines. A picture without a machine
    /// has its named objects.
    private static List<ElementId> stops(FittedPicture picture, Facts facts) {
        Map<MachineRole, ElementId> examples = new EnumMap<>(MachineRole.class);
        for (Target target : picture.targets()) {
            facts.topology().find(target.id().element(), VirtualMachine.class)
                    .ifPresent(vm -> examples.putIfAbsent(facts.nodes().role(vm.id()), vm.id()));
        }
        List<ElementId> named =
                picture.targets().stream().filter(Target::isNamed).flatMap(target -> target.id().element().stream()).distinct().toList();
        List<ElementId> machines = named.stream().filter(id -> facts.topology().find(id, Machine.class).isPresent()).toList();
        return Stream.concat(examples.values().stream(), (machines.isEmpty() ? named : machines).stream()).distinct().toList();
    }
}
