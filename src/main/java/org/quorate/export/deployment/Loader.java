package org.quorate.export.deployment;

import org.quorate.export.cib.SettingList;
import org.quorate.export.pcs.ScriptSnippet;

/// The program that loads a crmsh export with its secrets, and keeps the settings of operators. It is the same for every design.
public final class Loader {

    static final String FILE = "load.py";

    private Loader() {
    }

    public static String text() {
        return ScriptSnippet.read("deployment/" + FILE).replace("@operator-settings.txt@\n", ScriptSnippet.read(SettingList.FILE));
    }
}
