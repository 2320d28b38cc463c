package org.quorate.compose.naming;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.model.Bundle;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// The values that the palette derives from a name. Each follows a rename while it is exactly the default for the old name.
public final class GeneratedValues {

    private static final String CONFIG = "config";
    private static final String IMAGE = "image";
    private static final String LIBVIRT_FOLDER = "/etc/libvirt/qemu/";

    private GeneratedValues() {
    }

    /// Returns the path for a new VM: in the folder that all other definitions share, or else in that of libvirt.
    public static String domainFile(String vm, Topology topology) {
        List<String> folders = topology.all(Primitive.class).filter(resource -> resource.machine().isPresent())
                .flatMap(resource -> folder(resource).stream()).distinct().toList();
        return domainFile(vm, folders.size() == 1 ? folders.getFirst() : LIBVIRT_FOLDER);
    }

    private static String domainFile(String vm, String folder) {
        return folder + vm + ".xml";
    }

    private static Optional<String> folder(Primitive resource) {
        return resource.parameter(CONFIG).filter(path -> path.startsWith("/")).map(path -> path.substring(0, path.lastIndexOf('/') + 1));
    }

    public static String image(String service) {
        return "localhost/" + service + ":latest";
    }

    /// Completes a rename, and reports each value that follows in the given design.
    static Edit following(Design design, Edit renaming) {
        List<Assumed> assumed =
                followed(design.topology(), renaming.apply(design).topology()).stream().map(Followed::assumed).toList();
        return renaming.completed((before, after) -> Edit
                .put("", followed(before.topology(), after.topology()).stream().map(Followed::element).toList()).apply(after))
                .assuming(assumed);
    }

    /// Completes any edit for the resources that are new. Their files and images do not exist yet, even in an imported cluster.
    public static Edit followingInNew(Design before, Edit edit, Predicate<ElementId> isNew) {
        Design after = edit.apply(before);
        List<Followed> followed =
                followed(before.topology(), after.topology()).stream().filter(each -> isNew.test(each.element().id())).toList();
        if (followed.isEmpty()) {
            return edit;
        }
        Design completed = Edit.put("", followed.stream().map(Followed::element).toList()).apply(after);
        List<Assumed> assumed = new ArrayList<>(edit.assumed());
        assumed.removeAll(DomainFiles.kept(before, after));
        assumed.addAll(DomainFiles.kept(before, completed));
        followed.forEach(each -> assumed.add(each.assumed()));
        return new Edit(edit.label(), edit.mergeKey(), _ -> completed, assumed);
    }

    private record Followed(Element element, Assumed assumed) {
    }

    private static List<Followed> followed(Topology before, Topology after) {
        List<Followed> followed = new ArrayList<>();
        after.all(Primitive.class).forEach(resource -> followedFile(resource, before, after).ifPresent(followed::add));
        after.all(Bundle.class).forEach(
                bundle -> before.find(bundle.id(), Bundle.class).flatMap(old -> followedImage(old, bundle)).ifPresent(followed::add));
        return followed;
    }

    /// A definition stays in its folder. Two resources must not get the same one.
    private static Optional<Followed> followedFile(Primitive resource, Topology before, Topology after) {
        String folder = folder(resource).orElse(LIBVIRT_FOLDER);
        Optional<String> old = before.find(resource.machine(), VirtualMachine.class).map(vm -> domainFile(vm.name(), folder));
        return after.find(resource.machine(), VirtualMachine.class).map(vm -> domainFile(vm.name(), folder))
                .filter(path -> old.isPresent() && !old.get().equals(path) && resource.parameter(CONFIG).equals(old))
                .filter(path -> after.all(Primitive.class).noneMatch(other -> other.parameter(CONFIG).equals(Optional.of(path))))
                .map(path -> new Followed(
                        resource.withInstanceAttributes(NvSet.with(resource.instanceAttributes(), CONFIG, Optional.of(Value.of(path)))),
                        new Assumed("libvirt definition", resource.name() + " now uses " + path)));
    }

    private static Optional<Followed> followedImage(Bundle old, Bundle bundle) {
        String oldImage = image(old.child().orElse(old.name()));
        String image = image(bundle.child().orElse(bundle.name()));
        if (image.equals(oldImage) || !oldImage.equals(bundle.container().options().get(IMAGE))) {
            return Optional.empty();
        }
        Bundle.Container container =
                Components.with(bundle.container(), "options", Changes.option(bundle.container().options(), IMAGE, Optional.of(image)));
        return Optional.of(new Followed(Components.with(bundle, "container", container),
                new Assumed("container image", bundle.name() + " now uses " + image)));
    }
}
