package org.quorate.app.panel.palette;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.finder.Entry;
import org.quorate.app.dialog.finder.Synonyms;
import org.quorate.app.widget.kind.Kind;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AgentName;

/// What can be put into a design by typing: all that is in the palette, and services by the names of their agents.
public final class QuickAdd {

    private QuickAdd() {
    }

    /// @param resourcesFirst whether services precede hardware; the common agents, which have search words, then come first
    public static List<Entry> entries(PaletteTarget target, boolean resourcesFirst) {
        List<Entry> services = Stream.of(PaletteItem.values()).filter(PaletteItem::isService).map(item -> item(item, target)).toList();
        List<Entry> others = Stream.of(PaletteItem.values()).filter(item -> !item.isService()).map(item -> item(item, target)).toList();
        List<Entry> agents = agents("", target).sorted(Comparator.comparing(entry -> resourcesFirst && entry.called().isEmpty())).toList();
        return (resourcesFirst ? Stream.of(services, agents, others) : Stream.of(others, services, agents)).flatMap(List::stream).toList();
    }

    /// The service for a text that is the full name of an agent.
    public static Optional<Entry> typed(String text, PaletteTarget target) {
        return ServiceAgents.typed(text).map(agent -> service(agent, agent.toString(), "Resource with this agent", target));
    }

    /// Services only, for a list in which other entries do not add anything.
    public static Stream<Entry> services(PaletteTarget target) {
        return agents("Add service ", target);
    }

    private static Stream<Entry> agents(String prefix, PaletteTarget target) {
        return ServiceAgents.all().stream().map(known -> service(known.name(), prefix + known.name().type(), known.text(), target));
    }

    private static Entry item(PaletteItem item, PaletteTarget target) {
        Command command = PaletteLook.command(item);
        return new Entry(item.title(), item.detail(), Synonyms.of(command), command.icon().orElseThrow(), () -> target.insert(item),
                () -> target.insertSeveral(item));
    }

    private static Entry service(AgentName agent, String title, String detail, PaletteTarget target) {
        return new Entry(title, detail, ServiceAgents.searchWords(agent), Kind.SERVICE.icon(), () -> target.insert(agent),
                () -> target.insertSeveral(agent));
    }
}
