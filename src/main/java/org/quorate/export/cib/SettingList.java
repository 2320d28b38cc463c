package org.quorate.export.cib;

import java.util.List;
import org.quorate.text.DataFile;

/// The names of the values that operators switch on a running cluster.
public final class SettingList {

    /// The runner and the loader read the same file.
    public static final String FILE = "/export/pcs/runner/operator-settings.txt";

    private static final List<String> LINES = DataFile.lines(SettingList.class, FILE).toList();

    private SettingList() {
    }

    /// @param kind `cluster`, `node` or `resource`
    public static List<String> of(String kind) {
        String prefix = kind + " ";
        return LINES.stream().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length())).toList();
    }
}
