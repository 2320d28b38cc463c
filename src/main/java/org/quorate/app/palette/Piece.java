package org.quorate.app.palette;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.app.finder.Synonyms;
import org.quorate.app.kind.Kind;
import org.quorate.compose.PaletteItem;
import org.quorate.model.AgentName;
import org.quorate.text.Identifiers;

/// Something to put into a design: an item of the palette, or a service by its agent.
///
/// @param detail  other words by which it is found
/// @param called  the words by which it is found before others
/// @param several puts it in, and asks how many
record Piece(String id, String title, String detail, List<String> called, Kind kind, Runnable insert, Runnable several,
        Supplier<PaletteTarget.Drag> drag) {

    static Piece of(PaletteItem item, PaletteTarget target) {
        return new Piece(Identifiers.of(item), item.title(),
                item == PaletteItem.VIRTUAL_MACHINE ? "guest node, opaque VM or cluster node" : "", synonyms(item), PaletteLook.kind(item),
                () -> target.insert(item), () -> target.insertSeveral(item), () -> target.begin(item));
    }

    private static List<String> synonyms(PaletteItem item) {
        return PaletteLook.commands().entrySet().stream().filter(entry -> entry.getValue() == item)
                .flatMap(entry -> Synonyms.of(entry.getKey()).stream()).toList();
    }

    static List<Piece> services(PaletteTarget target) {
        return AgentCatalogue.bundled().entries().stream().filter(entry -> isService(entry.name()))
                .sorted(Comparator.comparing(entry -> entry.name().type().toLowerCase(Locale.ROOT)))
                .map(entry -> new Piece("agent-" + entry.name().type(), entry.name().type(), entry.text(),
                        AgentDescriptions.bundled().describe(entry.name()).searchWords(), Kind.SERVICE,
                        () -> target.insert(entry.name()), () -> target.insertSeveral(entry.name()), () -> target.begin(entry.name())))
                .toList();
    }

    private static boolean isService(AgentName agent) {
        return agent.standard().equals("ocf") && !agent.type().equals("remote");
    }
}
