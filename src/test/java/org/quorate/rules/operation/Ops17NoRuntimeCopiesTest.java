package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.RuntimeCases;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.RuleVerdict;

class Ops17NoRuntimeCopiesTest {

    private static RuleVerdict verdict(String name) throws IOException, UnusableFileException {
        return RuleVerdict.of(new Ops17NoRuntimeCopies(), DesignFile.read(Path.of(RuntimeCases.path(name))).design());
    }

    @Test
    void copiedScores() throws IOException, UnusableFileException {
        verdict("paf-copied.yaml").finds(on("node.pg1", "node.pg2", "node.pg3").at("master-pgsqld")).everyFixRemoves();
    }

    @Test
    void aCopiedConstraint() throws IOException, UnusableFileException {
        verdict("drbd-copied.yaml").finds(on("constraint." + RuntimeCases.DRBD_CONSTRAINT)).everyFixRemoves();
    }

    @Test
    void aDesignWithoutCopies() throws IOException, UnusableFileException {
        verdict("paf.yaml").findsNothing();
    }
}
