package org.quorate.export.change;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.text.DataFile;

/// The way to change one setting outside the CIB, from the table that the runner reads too.
///
/// @param command the words behind `pcs`, for the method `PCS`
/// @param option  the name that pcs has for the setting
public record SettingProcedure(Need need, boolean isImpactKnown, Method method, List<String> command, String option) {

    public static final String TABLE = "/export/pcs/runner/procedures.txt";
    /// Precedes the name of an SBD setting in the table.
    public static final String SBD = "sbd ";
    private static final List<Row> ROWS = DataFile.lines(SettingProcedure.class, TABLE).map(Row::parse).toList();

    public SettingProcedure {
        command = List.copyOf(command);
    }

    /// The state of the cluster that the change needs.
    public enum Need {
        RUNNING, STOPPED, IGNORED
    }

    /// The table explains each method.
    public enum Method {
        PCS, EDIT, RENAME, REPLACE, LINKS
    }

    private record Row(Pattern setting, Need need, boolean isImpactKnown, Method method, List<String> command) {

        static Row parse(String line) {
            List<String> words = List.of(line.split(" "));
            return new Row(Pattern.compile(words.getFirst().replace('/', ' ')), Need.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                    words.get(2).equals("known"), Method.valueOf(words.get(3).toUpperCase(Locale.ROOT)), words.subList(4, words.size()));
        }
    }

    /// @param setting its sections and name, such as `totem token` or `sbd header msgwait`
    public static SettingProcedure of(String setting) {
        return listed(setting).orElseGet(() -> new SettingProcedure(Need.STOPPED, false, Method.EDIT, List.of(), setting));
    }

    /// Returns empty if the table has no row for the setting.
    static Optional<SettingProcedure> listed(String setting) {
        for (Row row : ROWS) {
            Matcher matcher = row.setting().matcher(setting);
            if (matcher.matches()) {
                List<String> command = row.command().stream().map(word -> word.equals("%s") ? setting.split(" ")[2] : word).toList();
                String option = matcher.groupCount() > 0 ? matcher.group(1) : setting;
                return Optional.of(new SettingProcedure(row.need(), row.isImpactKnown(), row.method(), command, option));
            }
        }
        return Optional.empty();
    }
}
