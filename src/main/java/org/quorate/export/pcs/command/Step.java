package org.quorate.export.pcs.command;

import java.util.List;
import org.quorate.model.ElementId;

/// One step of building the configuration on the work copy.
public sealed interface Step {
    /// The elements that it says something of; empty: the cluster as a whole.
    List<ElementId> from();

    /// Whether it turns a VM into a guest node.
    default boolean addsGuest() {
        List<String> command = List.of("cluster", "node", "add-guest");
        return this instanceof Say say && say.words().stream().limit(command.size()).toList().equals(command);
    }

    /// A pcs command.
    ///
    /// @param words what stands behind `pcs -f FILE`
    record Say(List<String> words, List<ElementId> from) implements Step {
        public Say {
            words = List.copyOf(words);
            from = List.copyOf(from);
        }
    }

    /// A pcs command that creates a primitive with the design's operations and no others (`--no-default-ops`).
    record Create(List<String> words, List<ElementId> from) implements Step {
        public Create {
            words = List.copyOf(words);
            from = List.copyOf(from);
        }
    }

    /// A pcs command with `--force`, which contains only names that the agent does not declare.
    ///
    /// @param reason a sentence that lists these names
    record Forced(List<String> words, String reason, List<ElementId> from) implements Step {
        public Forced {
            words = List.copyOf(words);
            from = List.copyOf(from);
        }
    }

    /// An object of the CIB in the place of the one that has its id, with cibadmin.
    ///
    /// @param reason what pcs has no words for
    record Replace(String section, String xml, String reason, List<ElementId> from) implements Step {
        public Replace {
            from = List.copyOf(from);
        }
    }

    /// An object of the CIB that is taken out with cibadmin.
    ///
    /// @param xml    the element with its id alone
    /// @param reason what pcs has no words for
    record Drop(String section, String xml, String reason, List<ElementId> from) implements Step {
        public Drop {
            from = List.copyOf(from);
        }
    }

    /// An element of the CIB that pcs has no words for, put into a section with cibadmin.
    ///
    /// @param reason what pcs has no words for
    /// @param needsSbd whether it sets the watchdog timeout, which pcs accepts only while SBD runs
    record Insert(String section, String xml, String reason, List<ElementId> from, boolean needsSbd) implements Step {
        public Insert(String section, String xml, String reason, List<ElementId> from) {
            this(section, xml, reason, from, false);
        }

        public Insert {
            from = List.copyOf(from);
        }
    }
}
