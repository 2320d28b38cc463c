package org.quorate.cli.output;

import java.util.Optional;
import org.quorate.finding.Finding;
import org.quorate.rules.CheckResult;

/// A place in a file that was read.
///
/// @param column counted from 1; 0: the line as a whole
public record Location(String file, int line, int column) {

    /// Finds what findings speak of.
    public interface Finder {

        /// @return empty where it is not known, and where it is not in any file
        Optional<Location> of(Finding finding);

        /// Adds the other lines to each finding whose faulty value occurs several times, and makes errors of those
        /// for which pcs refuses a command.
        default CheckResult withLines(CheckResult result) {
            return result;
        }
    }

    /// `shop.yaml:41:7`: the form that editors, terminals and build servers make a link of
    @Override
    public String toString() {
        return file + ":" + line + (column == 0 ? "" : ":" + column);
    }
}
