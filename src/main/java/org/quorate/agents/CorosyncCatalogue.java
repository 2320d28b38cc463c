package org.quorate.agents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.text.DataFile;

/// The options that corosync 2 and 3 read, by section. What is not among them may still be right: corosync takes options
/// that it does not know, and other programs read them.
public final class CorosyncCatalogue {

    private static final Map<String, List<CorosyncOption>> ALL = read();

    private CorosyncCatalogue() {
    }

    /// @param section its names from the top, with dots between: `totem.interface`
    /// @return in the order of the manual; empty for a section that is not known
    public static List<CorosyncOption> of(String section) {
        return ALL.getOrDefault(section, List.of());
    }

    public static Optional<CorosyncOption> find(String section, String name) {
        return of(section).stream().filter(option -> option.isNamed(name)).findFirst();
    }

    public static Set<String> sections() {
        return ALL.keySet();
    }

    private static Map<String, List<CorosyncOption>> read() {
        Map<String, List<CorosyncOption>> all = new LinkedHashMap<>();
        List<CorosyncOption> section = new ArrayList<>();
        for (String line : DataFile.lines(CorosyncCatalogue.class, "/agents/options/corosync.txt").toList()) {
            if (line.startsWith("[")) {
                section = new ArrayList<>();
                all.put(line.substring(1, line.indexOf(']')), section);
            } else {
                String[] cells = line.split("\\|", -1);
                section.add(new CorosyncOption(cells[0].strip(), cells[1].strip(), cells[2].strip(), cells[3].strip(), cells[4].strip()));
            }
        }
        return Collections.unmodifiableMap(all);
    }
}
