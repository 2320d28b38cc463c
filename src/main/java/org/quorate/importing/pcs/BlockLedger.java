package org.quorate.importing.pcs;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// Accounts for the lines of a pcs listing, object by object. A reader takes each line that it understands. An object with a line that
/// no reader has taken is rejected as a whole, because a part of it could mean something else.
final class BlockLedger {

    private final CibDraft draft;
    /// By the number of each block's first line.
    private final BitSet taken = new BitSet();

    BlockLedger(CibDraft draft) {
        this.draft = draft;
    }

    /// Notes that the block's own line is understood.
    void take(Block block) {
        taken.set(block.line());
    }

    /// Takes the block's own line if the given part of it consists of pairs, and returns these.
    Map<String, String> takePairs(Block block, String text) {
        if (Pairs.isList(text)) {
            take(block);
        }
        return Pairs.all(text);
    }

    /// Accounts for a line whose children are objects of their own.
    void heading(Block block) {
        draft.lines().applied(block.line(), block.lastLine());
    }

    void skip(Block block, SkipReason reason) {
        block.all().forEach(each -> draft.lines().skipped(each.line(), each.lastLine(), reason));
    }

    /// Reports that pcs prints a line without what gives it meaning.
    void warnIncomplete(Block block, ClusterPart unknown, String message) {
        draft.tell(Severity.WARNING, block.line(), message);
        draft.lacks(unknown);
    }

    /// Reads one object, and adds it to a section of the CIB if all its lines are understood.
    ///
    /// @param reader adds the object to the element that it is given
    void object(Block block, String section, Consumer<Part> reader) {
        object(block, section, Set.copyOf(ClusterPart.in(section)), reader);
    }

    void object(Block block, String section, Set<ClusterPart> affected, Consumer<Part> reader) {
        Part scratch = Part.named(section);
        reader.accept(scratch);
        if (close(block, affected)) {
            scratch.children().forEach(child -> draft.section(section).add(child.at(block.line())));
        }
    }

    /// Accounts for a block and all below it.
    ///
    /// @return whether all its lines have been taken
    boolean close(Block block, Set<ClusterPart> affected) {
        if (isTaken(block)) {
            block.all().forEach(this::heading);
            return true;
        }
        reject(block, affected);
        return false;
    }

    private void reject(Block block, Set<ClusterPart> affected) {
        block.all().forEach(each -> draft.lines().rejectedWithPrevious(each.line(), each.lastLine()));
        if (taken.get(block.line())) {
            block.children().stream().filter(child -> !isTaken(child)).forEach(child -> reject(child, affected));
        } else {
            draft.lines().notUnderstood(block.line(), block.lastLine(), block.text(), affected);
        }
    }

    private boolean isTaken(Block block) {
        return block.all().allMatch(each -> taken.get(each.line()));
    }
}
