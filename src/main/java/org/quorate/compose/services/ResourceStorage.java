package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.VolumeUse;

/// The volume that holds the data of the selected resources: a volume of shared storage, or a device that another resource provides.
public final class ResourceStorage {

    private final ResourceSelection selection;
    private final Facts facts;
    private final List<Primitive> users;

    /// A volume to choose.
    ///
    /// @param owner  the shared storage, or the resource that provides the device
    /// @param lun    empty: a new volume of the shared storage, or the device of a resource
    /// @param device empty: the design does not specify the path
    public record Volume(String title, Element owner, Optional<Lun> lun, Optional<String> device) {}

    public ResourceStorage(ResourceSelection selection) {
        this.selection = selection;
        facts = selection.facts();
        users = selection.selected().stream()
                .map(each -> each instanceof Clone clone ? facts.resources().find(clone.child()).orElse(each) : each)
                .filter(Primitive.class::isInstance).map(Primitive.class::cast).filter(each -> parameter(each).isPresent()).toList();
    }

    /// Whether the agent of each selected resource has a device parameter.
    public boolean applies() {
        return users.size() == selection.selected().size();
    }

    /// The parameter in the catalogue's statement `owns device {NAME}`, or else the parameter `device` of a storage agent.
    private Optional<String> parameter(Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        boolean hasDevice = agent.is(AgentTrait.STORAGE)
                && AgentCatalogue.bundled().find(primitive.agent()).flatMap(metadata -> metadata.parameter(VolumeUse.DEVICE)).isPresent();
        return facts.agents().describe(primitive.agent()).parameterOwning(Asset.DEVICE)
                .or(() -> hasDevice ? Optional.of(VolumeUse.DEVICE) : Optional.empty());
    }

    private Optional<String> device(Primitive user) {
        return parameter(user).flatMap(user::parameter).filter(path -> !path.isBlank());
    }

    /// The existing volumes, then a new one on each shared storage.
    public List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>();
        facts.topology().all(SharedStorage.class).forEach(storage -> storage.luns()
                .forEach(lun -> volumes.add(volume(storage.name() + " " + lun.name(), storage, Optional.of(lun), lun.device()))));
        facts.topology().all(Primitive.class).filter(each -> !users.contains(each)).forEach(each -> provided(each).ifPresent(volumes::add));
        facts.topology().all(SharedStorage.class)
                .forEach(storage -> volumes.add(volume("New volume on " + storage.name(), storage, Optional.empty(), Optional.empty())));
        return volumes;
    }

    private static Volume volume(String name, Element owner, Optional<Lun> lun, Optional<String> device) {
        return new Volume(name + device.map(path -> " · " + path).orElse(""), owner, lun, device);
    }

    /// A volume group without a named logical volume has no path of its own.
    private Optional<Volume> provided(Primitive provider) {
        AgentBehaviour agent = facts.agent(provider);
        if (agent.is(AgentTrait.REPLICATED_DISK)) {
            return agent.owned(Asset.REPLICA).findFirst()
                    .map(name -> new Volume("DRBD " + name, provider, Optional.empty(), Optional.of("/dev/drbd/by-res/" + name + "/0")));
        }
        return agent.provided(Asset.PATH).filter(path -> path.startsWith("/dev/")).findFirst().map(path -> new Volume(provider.name(),
                provider, Optional.empty(),
                Optional.of(path).filter(_ -> !agent.is(AgentTrait.VOLUME_GROUP) || path.matches("/dev/[^/]+/.+"))));
    }

    /// The volume that all resources use.
    public Optional<Volume> volume() {
        List<Volume> volumes = volumes();
        return Setting.common(users.stream().map(user -> used(user, volumes))).flatMap(volume -> volume);
    }

    /// The volume and the device for display; an empty text if no device is set. Empty: the resources differ.
    public Optional<String> title() {
        List<Volume> volumes = volumes();
        return Setting.common(users.stream().map(user -> used(user, volumes)
                .map(volume -> volume.owner() instanceof SharedStorage ? volume.title()
                        : volume.title() + " · " + device(user).orElseThrow())
                .or(() -> device(user)).orElse("")));
    }

    private Optional<Volume> used(Primitive user, List<Volume> volumes) {
        return device(user).flatMap(path -> volumes.stream()
                .filter(volume -> volume.device().filter(own -> own.equals(path) || own.equals(path.replaceFirst("-part\\d+$", "")))
                        .isPresent())
                .findFirst()
                .or(() -> Prerequisite.all(facts).filter(need -> need.user().equals(user) && need.what().equals(path))
                        .flatMap(need -> volumes.stream().filter(volume -> volume.owner().equals(need.bringer()))).findFirst())
                .or(() -> replicated(user, path, volumes)));
    }

    /// The CIB does not say which DRBD resource has a minor number. It is the only one, or the one that the user is colocated with.
    private Optional<Volume> replicated(Primitive user, String path, List<Volume> volumes) {
        List<Volume> disks = volumes.stream().filter(volume -> path.matches("/dev/drbd\\d+") && volume.owner() instanceof Primitive provider
                && facts.agent(provider).is(AgentTrait.REPLICATED_DISK)).toList();
        return Setting.common(disks.stream()).or(() -> Setting.common(disks.stream().filter(disk -> need(user, disk).isColocated(facts))));
    }

    /// Whether [#use] needs a device path, because neither the volume nor each resource has one that can be used.
    public boolean needsPath(Volume volume) {
        List<Volume> volumes = volumes();
        return volume.device().isEmpty() && !volume().equals(Optional.of(volume)) && (volume.owner() instanceof Primitive
                || users.stream().anyMatch(user -> device(user).isEmpty() || used(user, volumes).isPresent()));
    }

    /// Links the resources to a volume. A volume without a path gets the given one, or else that of the resource.
    public Edit use(Volume volume, Optional<String> path) {
        List<Volume> volumes = volumes();
        Edit edit = Edit.of("Change storage of " + selection.title(), design -> design);
        for (Primitive user : users.stream().filter(each -> !used(each, volumes).equals(Optional.of(volume))).toList()) {
            Optional<String> device = volume.device().or(() -> path).or(() -> device(volume.lun().isEmpty() ? user : users.getFirst()));
            if (device.isPresent() && !device.equals(device(user))) {
                edit = edit.then(Edit.of("", design -> Changes.element(design, user.id(), Primitive.class, own -> own
                        .withInstanceAttributes(
                                NvSet.with(own.instanceAttributes(), parameter(user).orElseThrow(), device.map(Value::of))))));
            }
            if (device.isPresent() && volume.owner() instanceof SharedStorage storage) {
                edit = edit.then(VolumeUse.withPath(storage, volume.lun(), device.get()));
            }
        }
        return edit;
    }

    /// Offers the constraints that a resource lacks towards the resource that provides its device.
    public List<Advice> advice() {
        List<Volume> volumes = volumes();
        return users.stream().flatMap(user -> used(user, volumes).filter(volume -> volume.owner() instanceof Primitive)
                .flatMap(volume -> missingConstraints(need(user, volume))).stream()).limit(3).toList();
    }

    private static Prerequisite need(Primitive user, Volume volume) {
        return new Prerequisite(user, volume.title(), (Primitive) volume.owner(), volume.title());
    }

    private Optional<Advice> missingConstraints(Prerequisite need) {
        ResourceSelection user = new ResourceSelection(selection.draft(), List.of(need.user()));
        String provider = facts.resources().outermost(need.bringer()).name();
        ColocatedWith colocations = new ColocatedWith(user);
        StartsAfter orders = new StartsAfter(user);
        boolean colocate = !need.isColocated(facts) && colocations.candidates().contains(provider);
        boolean order = !need.isOrdered(facts) && orders.candidates().contains(provider);
        if (!colocate && !order) {
            return Optional.empty();
        }
        String problem = colocate && order ? "is not colocated with %s and does not start after it" : colocate ? "is not colocated with %s"
                : "does not start after %s";
        Edit fix = Edit.of(colocate && order ? "Add both constraints" : colocate ? "Add colocation" : "Add ordering constraint",
                design -> colocations.add(colocate ? List.of(provider) : List.of()).then(orders.add(order ? List.of(provider) : List.of()))
                        .apply(design));
        return Optional.of(new Advice(need.user().name() + " " + problem.replace("%s", provider) + ".", Optional.of(fix)));
    }
}
