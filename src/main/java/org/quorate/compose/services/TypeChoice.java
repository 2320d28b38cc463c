package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Components;
import org.quorate.model.ElementId;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// The type of the selected resources, and the options of their clones or bundles.
public final class TypeChoice {

    private final ResourceSelection selection;

    /// An edit, and its effects beyond the clone itself.
    ///
    /// @param effects one sentence for each effect
    /// @param shows   the resources to select if the selected clone is deleted
    public record Change(Edit edit, List<String> effects, List<ElementId> shows) {}

    public TypeChoice(ResourceSelection selection) {
        this.selection = selection;
    }

    /// Whether the resources can be cloned. Group members, bundles, VMs and remote connections cannot.
    public boolean applies() {
        Resources resources = selection.facts().resources();
        return selection.selected().stream().allMatch(each -> resources.groupOf(each.name()).isEmpty())
                && selection.placed().stream().allMatch(each -> each instanceof Clone clone ? resources.exists(clone.child())
                        : !(each instanceof Bundle) && resources.primitives(each)
                                .noneMatch(part -> part.machine().isPresent() || selection.facts().runsOnClusterNodesOnly(part)));
    }

    /// The group or bundle that all selected resources are in.
    public Optional<Resource> container() {
        return Setting.common(selection.selected().stream().map(each -> selection.facts().resources().parent(each.name())))
                .flatMap(parent -> parent).filter(parent -> !(parent instanceof Clone));
    }

    /// Empty: the resources differ.
    public Optional<ResourceType> value() {
        return Setting.common(selection.placed().stream().map(ResourceType::of));
    }

    /// The reason why the resources cannot get a type, if there is one.
    public Optional<String> refusal(ResourceType type) {
        return selection.placed().stream().filter(each -> type == ResourceType.PROMOTABLE && ResourceType.of(each) != type)
                .flatMap(selection.facts().resources()::primitives).filter(primitive -> !Actions.mayPromote(primitive.agent())).findFirst()
                .map(primitive -> "The agent %s does not support promotion.".formatted(primitive.agent()));
    }

    public Change change(ResourceType type) {
        TypeConversion conversion = new TypeConversion(selection.draft());
        List<ElementId> shows = selection.placed().stream().map(resource -> conversion.convert(resource, type)).toList();
        String label = "Change type of %s to %s".formatted(selection.title(), type.title().toLowerCase(Locale.ROOT));
        return new Change(conversion.edit(label), conversion.effects(), shows);
    }

    /// The common options of clones, or the replicas of bundles. An empty text stands for a number that is not set.
    public List<Setting> options() {
        if (selection.placed().stream().allMatch(Bundle.class::isInstance)) {
            return List.of(option("replicas", Bundle.class, bundle -> bundle.container().options().getOrDefault("replicas", ""),
                    (bundle, text) -> Components.with(bundle, "container", new Bundle.Container(bundle.container().engine(),
                            Changes.option(bundle.container().options(), "replicas", count(text))))));
        }
        if (!applies() || !selection.placed().stream().allMatch(Clone.class::isInstance)) {
            return List.of();
        }
        List<Setting> options = new ArrayList<>(List.of(number("clone-max", _ -> "clone-max")));
        if (value().equals(Optional.of(ResourceType.PROMOTABLE))) {
            options.add(number("promoted-max",
                    clone -> clone.meta("promoted-max").isEmpty() && clone.meta("master-max").isPresent() ? "master-max" : "promoted-max"));
        }
        options.addAll(List.of(flag("interleave"), flag("notify")));
        return options;
    }

    private Setting number(String attribute, Function<Clone, String> written) {
        return option(attribute, Clone.class, clone -> clone.meta(written.apply(clone)).orElse(""),
                (clone, text) -> withMeta(clone, written.apply(clone), count(text)));
    }

    private Setting flag(String attribute) {
        List<NvSet> defaults = selection.facts().topology().cluster().resourceDefaults();
        return option(attribute, Clone.class,
                clone -> Boolean.toString(
                        selection.facts().resources().inherited(clone, attribute, defaults).filter(CibBoolean::isTrue).isPresent()),
                (clone, text) -> withMeta(clone, attribute, Optional.of(text)));
    }

    private <R extends Resource> Setting option(String attribute, Class<R> type, Function<R, String> read, BiFunction<R, String, R> write) {
        List<R> all = selection.placed().stream().map(type::cast).toList();
        return new Setting(attribute, Setting.common(all.stream().map(read)), List::of,
                text -> Edit.entered("Change %s of %s".formatted(attribute, selection.title()),
                        all.stream().filter(each -> !read.apply(each).equals(text))
                                .map(each -> write.apply(selection.draft().find(each.id(), type).orElseThrow(), text)).toList()));
    }

    private static Optional<String> count(String text) {
        if (text.isBlank()) {
            return Optional.empty();
        }
        return Optional.of(Numbers.integer(text.strip()).filter(number -> number >= 0).map(String::valueOf)
                .orElseThrow(() -> new IllegalArgumentException("Enter a whole number of 0 or more.")));
    }

    public static Clone withMeta(Clone clone, String name, Optional<String> text) {
        return clone.withMetaAttributes(NvSet.with(clone.metaAttributes(), name, text.map(Value::of)));
    }
}
