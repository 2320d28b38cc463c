package org.quorate.lab;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A line that a script in a machine has sent.
///
/// @param boot the machine's boot number
record Request(int boot, int process, String kind, String text) {

    private static final Pattern LINE = Pattern.compile("(\\d{1,9}) (\\d{1,9}) (\\w+) ?(.*)");

    /// One call of an agent.
    ///
    /// @param hasWaited whether the operation's time has passed
    /// @param target    the node to fence or to migrate to; otherwise empty
    /// @param checkLevel the `OCF_CHECK_LEVEL` of a resource agent
    record Call(boolean hasWaited, String action, String instance, String target, String checkLevel) {}

    static Optional<Request> parse(String line) {
        return Optional.of(LINE.matcher(line)).filter(Matcher::matches).map(
                found -> new Request(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)), found.group(3), found.group(4)));
    }

    Call call() {
        String[] words = (text + "    ").split(" ", -1);
        return new Call(words[0].equals("end"), words[1], words[2], words[3], words[4]);
    }
}
