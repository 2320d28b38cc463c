package org.quorate.importing.crmsh;

import java.util.List;
import java.util.Set;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// Records in a draft what came of each statement.
record StatementLog(CibDraft draft) {

    void applied(Statement statement) {
        draft.lines().applied(statement.firstLine(), statement.lastLine());
        if (statement.isCutOff()) {
            draft.tell(Severity.WARNING, statement.lastLine(), "The text ends inside an object. Check that all of it was copied.");
        }
    }

    void skipped(Statement statement, SkipReason reason) {
        draft.lines().skipped(statement.firstLine(), statement.lastLine(), reason);
    }

    /// Rejects the input of a rejected command, without a further error.
    void rejectedInput(List<Statement> input) {
        input.forEach(each -> draft.lines().rejectedWithPrevious(each.firstLine(), each.lastLine()));
    }

    void rejected(Statement statement, RejectedStatementException rejection, Set<ClusterPart> affected) {
        rejection.reason().ifPresentOrElse(reason -> draft.lines().rejected(statement.firstLine(), statement.lastLine(), reason, affected),
                () -> draft.lines().notUnderstood(statement.firstLine(), statement.lastLine(), statement.text(), affected));
    }

    void warn(Statement statement, String message) {
        draft.tell(Severity.WARNING, statement.firstLine(), message);
    }
}
