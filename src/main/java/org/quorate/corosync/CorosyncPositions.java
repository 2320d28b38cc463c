package org.quorate.corosync;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.corosync.CorosyncConf.Item;
import org.quorate.corosync.CorosyncConf.Option;
import org.quorate.corosync.CorosyncConf.Section;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.SourceEntry.Kind;
import org.quorate.finding.SourceEntry.Owner;

/// Lists the lines of the nodes, the quorum device and the options of a corosync.conf.
public final class CorosyncPositions {

    private CorosyncPositions() {
    }

    public static List<SourceEntry> of(String file, CorosyncConf conf) {
        List<SourceEntry> entries = new ArrayList<>();
        add(file, Owner.CLUSTER, conf.items(), entries);
        return entries;
    }

    private static void add(String file, Owner owner, List<Item> items, List<SourceEntry> entries) {
        for (Item item : items) {
            if (item instanceof Option option) {
                entries.add(new SourceEntry(owner, option.key(), option.value(), file, option.line()));
            } else if (item instanceof Section section) {
                Optional<SourceEntry> start = start(file, section);
                start.ifPresent(entries::add);
                add(file, start.map(SourceEntry::owner).orElse(owner), section.items(), entries);
            }
        }
    }

    private static Optional<SourceEntry> start(String file, Section section) {
        return switch (section.name()) {
            case "device" -> Optional.of(SourceEntry.start(Owner.QUORUM_DEVICE, file, section.line()));
            case "node" -> last(section, "name").or(() -> last(section, "ring0_addr"))
                    .map(name -> SourceEntry.start(new Owner(Kind.NODE, name.value()), file, name.line()));
            default -> Optional.empty();
        };
    }

    private static Optional<Option> last(Section section, String key) {
        return section.options().stream().filter(option -> option.key().equals(key)).reduce((_, later) -> later);
    }
}
