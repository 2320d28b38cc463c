package org.quorate.app.panel.problems;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Notices;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.text.Count;

/// Applies a remedy whose changes were not shown before, and says them afterwards.
public final class UnseenRemedy implements Consumer<Fix> {

    private static final int LINES = 4;

    private final DesignSession session;
    private final Notices notices;

    public UnseenRemedy(DesignSession session, Notices notices) {
        this.session = session;
        this.notices = notices;
    }

    @Override
    public void accept(Fix fix) {
        Design before = session.design();
        session.commit(fix.edit());
        List<ChangedLines.Line> lines = ChangedLines.between(before, session.design());
        if (!lines.isEmpty()) {
            notices.say(lines.stream().limit(LINES)
                    .map(line -> "%s: %s %s".formatted(line.added() ? "Added" : "Removed", line.owner(), line.text()))
                    .collect(Collectors.joining("\n"))
                    + (lines.size() > LINES ? "\nand " + Count.of(lines.size() - LINES, "more line") : ""));
        }
    }
}
