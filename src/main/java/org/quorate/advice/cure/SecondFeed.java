package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.text.Names;

/// What went dark gets power from where there still is some: a further power supply, or another source for one of several.
final class SecondFeed implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Equipment> dark = withoutPower(trouble);
        List<Equipment> withSeveralCords = dark.stream().filter(each -> each.supplies().size() > 1).toList();
        Stream<List<Equipment>> byKind = Stream.of(Host.class, Switch.class, SharedStorage.class, Equipment.class)
                .map(kind -> dark.stream().filter(kind::isInstance).toList());
        return Stream.concat(byKind, Stream.of(withSeveralCords)).distinct().flatMap(some -> feeding(some, trouble).stream()).toList();
    }

    static List<Equipment> withoutPower(Trouble trouble) {
        return trouble.topology().all(Equipment.class).filter(each -> isDark(each, trouble)).toList();
    }

    private static boolean isDark(Equipment thing, Trouble trouble) {
        List<PowerSupply> supplies = thing.supplies();
        return !trouble.outage().works(thing.id()) && trouble.works(thing.place()) && !supplies.isEmpty()
                && IntStream.range(0, supplies.size()).noneMatch(
                        i -> trouble.works(supplies.get(i).source()) && trouble.outage().works(Part.supply(thing.id(), i + 1)));
    }

    private static Optional<Candidate> feeding(List<Equipment> dark, Trouble trouble) {
        if (dark.isEmpty()) {
            return Optional.empty();
        }
        Map<ElementId, Source> sources = new LinkedHashMap<>();
        dark.forEach(thing -> sources.put(thing.id(), Source.in(thing.place(), thing, thing.supplies(), trouble)));
        String from = Names.listed(sources.values().stream().map(Source::name).distinct().toList(), 3);
        boolean single = dark.stream().allMatch(thing -> thing.supplies().size() == 1);
        String names = Names.listed(dark.stream().map(Element::name).toList(), 3);
        String label = single ? "Add a second power supply to %s, connected to %s".formatted(names, from) : "Connect one power supply of %s to %s".formatted(names, from);
        boolean onlyMovesCords = dark.stream().allMatch(thing -> thing.supplies().size() > 1)
                && sources.values().stream().allMatch(source -> source.added().isEmpty());
        Effort effort = onlyMovesCords ? Effort.RECABLING : Effort.EQUIPMENT;
        return Optional.of(Candidate.of(label, Optional.of(dark.getFirst().id()), effort, design -> fed(design, sources)));
    }

    private static Design fed(Design design, Map<ElementId, Source> sources) {
        Design fed = Source.drawn(design, List.copyOf(sources.values()));
        for (Map.Entry<ElementId, Source> entry : sources.entrySet()) {
            PowerSupply supply = new PowerSupply(Optional.of(entry.getValue().id()), Optional.empty());
            fed = fed.topology().find(entry.getKey(), Equipment.class).map(thing -> Edit.put("", fed(thing, supply))).orElseThrow().apply(fed);
        }
        return fed;
    }

    private static Element fed(Equipment thing, PowerSupply supply) {
        List<PowerSupply> supplies = new ArrayList<>(thing.supplies());
        if (supplies.size() > 1) {
            supplies.removeLast();
        }
        supplies.add(supply);
        return thing.withSupplies(supplies);
    }
}
