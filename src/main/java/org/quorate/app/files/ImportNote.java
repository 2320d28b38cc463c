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

    /// @param missing   a sentence about the files that would complete the import
    /// @param usesTimes the answer about recorded times; empty: the note offers them
    void show(String name, Found found, List<FileProblem> remarks, Optional<String> missing, Optional<Boolean> usesTimes) {
        RecordedTimes times = new RecordedTimes(found.status());
        Optional<String> offer = times.offer(session.design());
        if (offer.isPresent() && usesTimes.orElse(false)) {
            session.commit(times.edit());
        }
        List<String> lines = new ArrayList<>();
        Map<String, Runnable> answers = new LinkedHashMap<>();
        if (!remarks.isEmpty()) {
            lines.add("Imported with %s.".formatted(count(remarks)));
        }
        missing.ifPresent(lines::add);
        offer.filter(_ -> usesTimes.isEmpty()).ifPresent(_ -> {
            lines.add("Operation times are recorded.");
            answers.put("Use as typical times", () -> {
                session.commit(times.edit());
                show(name, found, remarks, Optional.empty(), Optional.of(false));
            });
        });
        if (!remarks.isEmpty()) {
            answers.put("Details…", () -> {
                dialogs.tell("%s was imported with %s.".formatted(name, count(remarks)), FileProblems.list(remarks));
                show(name, found, List.of(), Optional.empty(), usesTimes.map(_ -> false));
            });
        }
        if (!answers.isEmpty()) {
            answers.put("Close", () -> {});
            watcher.offer(String.join(" ", lines), answers);
        } else if (!lines.isEmpty()) {
            watcher.say(String.join(" ", lines));
        }
    }

    private static String count(List<FileProblem> remarks) {
        long warnings = remarks.stream().filter(remark -> remark.severity() != Severity.INFO).count();
        return warnings > 0 ? Count.of(warnings, "warning") : Count.of(remarks.size(), "remark");
    }
}
