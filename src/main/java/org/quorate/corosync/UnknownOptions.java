package org.quorate.corosync;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.CorosyncCatalogue;
import org.quorate.agents.CorosyncOption;
import org.quorate.corosync.CorosyncConf.Item;
import org.quorate.corosync.CorosyncConf.Option;
import org.quorate.corosync.CorosyncConf.Section;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Letters;
import org.quorate.finding.Severity;

/// Points out what corosync is not known to read, which may be a slip: corosync itself says nothing of it.
final class UnknownOptions {

    private static final int MOST = 50;
    private static final int SLIPS = 2;

    private final List<FileProblem> problems = new ArrayList<>();
    private int more;

    private UnknownOptions() {
    }

    static List<FileProblem> of(CorosyncConf conf) {
        UnknownOptions unknown = new UnknownOptions();
        unknown.look("", conf.items());
        if (unknown.more > 0) {
            unknown.problems.add(new FileProblem(Severity.INFO, 0, 0, unknown.more + " more unknown options and sections are preserved."));
        }
        return unknown.problems;
    }

    private void look(String path, List<Item> items) {
        for (Item item : items) {
            switch (item) {
                case Option option -> look(path, option);
                case Section section -> look(path, section);
                case CorosyncConf.Comment _ -> { }
            }
        }
    }

    private void look(String path, Option option) {
        if (path.isEmpty()) {
            tell(option.line(), "Corosync ignores the option " + option.key() + ", because it is outside any section. It is preserved.");
        } else if (CorosyncCatalogue.find(path, option.key()).isEmpty()) {
            String meant = nearest(path, option.key()).map(name -> " Did you mean " + name + "?").orElse("");
            tell(option.line(), "Unknown Corosync option " + option.key() + " in " + path + " is preserved." + meant);
        }
    }

    /// The option of the section that was most likely meant.
    private static Optional<String> nearest(String section, String wrong) {
        List<String> names = CorosyncCatalogue.of(section).stream().filter(CorosyncOption::isPlain).map(CorosyncOption::name).toList();
        return wrong.length() <= SLIPS ? Optional.empty() : names.stream().filter(name -> Letters.between(wrong, name) <= SLIPS)
                .min(Comparator.comparingInt(name -> Letters.between(wrong, name)));
    }

    private void look(String path, Section section) {
        String whole = path.isEmpty() ? section.name() : path + "." + section.name();
        boolean known = CorosyncCatalogue.sections().stream().anyMatch(name -> name.equals(whole) || name.startsWith(whole + "."));
        if (known) {
            look(whole, section.items());
        } else {
            tell(section.line(), "Unknown Corosync section " + whole + " is preserved.");
        }
    }

    private void tell(int line, String message) {
        if (problems.size() < MOST) {
            problems.add(new FileProblem(Severity.INFO, line, 0, message));
        } else {
            more++;
        }
    }
}
