package org.quorate.app.files;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.RecordedTimes;
import org.quorate.text.Count;

/// Says what is worth knowing after an import in one note, which interrupts nothing.
record ImportNote(DesignSession session, Dialogs dialogs, FileCommands.Watcher watcher) {

    /// @param missing   a line for each file that would complete the import
    /// @param usesTimes the answer about recorded times; empty: the note offers them
    void show(String name, Found found, List<FileProblem> remarks, List<String> missing, Optional<Boolean> usesTimes) {
        RecordedTimes times = new RecordedTimes(found.status());
        Optional<String> offer = times.offer(session.design());
        if (offer.isPresent() && usesTimes.orElse(false)) {
            session.commit(times.edit());
        }
        List<String> lines = new ArrayList<>();
        Map<String, Runnable> answers = new LinkedHashMap<>();
        if (!remarks.isEmpty()) {
            lines.add(heading(name, remarks));
        }
        lines.addAll(missing);
        offer.filter(_ -> usesTimes.isEmpty()).ifPresent(text -> {
            lines.add(text);
            answers.put("Use as typical times", () -> {
                session.commit(times.edit());
                show(name, found, remarks, List.of(), Optional.of(false));
            });
        });
        if (!remarks.isEmpty()) {
            answers.put("Details…", () -> {
                dialogs.tell(heading(name, remarks), FileProblems.list(remarks));
                show(name, found, List.of(), List.of(), usesTimes.map(_ -> false));
            });
        }
        if (!answers.isEmpty()) {
            answers.put("Close", () -> {});
            watcher.offer(String.join(" ", lines), answers);
        } else if (!lines.isEmpty()) {
            watcher.say(String.join(" ", lines));
        }
    }

    private static String heading(String name, List<FileProblem> remarks) {
        long warnings = remarks.stream().filter(remark -> remark.severity() != Severity.INFO).count();
        return "%s was imported with %s.".formatted(name, warnings > 0 ? Count.of(warnings, "warning") : Count.of(remarks.size(),
                "remark"));
    }
}
