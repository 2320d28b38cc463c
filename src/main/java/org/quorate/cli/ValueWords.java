package org.quorate.cli;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.finding.Similar;
import org.quorate.platform.OperatingSystem;
import picocli.CommandLine.Model.ArgSpec;

/// Says how to write the value of an option, from the option's type.
final class ValueWords {

    private static final String WHOLE_NUMBER = "Use a whole number of at most 9 digits.";
    private static final String NUMBER = "Use a number, such as 1.5.";
    private static final String NO_VALUE = "This option takes no value.";
    private static final Map<Class<?>, String> BY_TYPE = Map.of(int.class, WHOLE_NUMBER, Integer.class, WHOLE_NUMBER, double.class, NUMBER,
            Double.class, NUMBER, boolean.class, NO_VALUE, Boolean.class, NO_VALUE, LocalDate.class,
            "Write the date as year-month-day, such as 2030-03-01.", Path.class,
            "No file can have this name. " + OperatingSystem.current().fileNameAdvice());

    private ValueWords() {
    }

    static String advice(ArgSpec argument, String typed) {
        if (argument.typeInfo().isMap()) {
            return "Write it as %s.".formatted(argument.paramLabel());
        }
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type.isEnum()) {
            List<String> words = Arrays.stream(type.getEnumConstants()).map(each -> each.toString().toLowerCase(Locale.ROOT)).toList();
            return "Use one of: %s.%s".formatted(String.join(", ", words), Similar.hint(typed, words));
        }
        return BY_TYPE.getOrDefault(type, String.join(" ", argument.description()));
    }
}
