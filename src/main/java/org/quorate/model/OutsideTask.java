package org.quorate.model;

import java.util.List;

/// A manual task that the cluster needs, and that no export performs.
///
/// @param blocks the resources that cannot start until the task is done; a task with such resources is always between stages
public record OutsideTask(String text, When when, List<String> blocks) {

    /// The time of a task, relative to the deployment.
    public enum When {
        BEFORE("Before the deployment"), BETWEEN("Between stages"), AFTER("After the deployment");

        private final String label;

        When(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    public OutsideTask {
        blocks = List.copyOf(blocks);
        when = blocks.isEmpty() ? when : When.BETWEEN;
    }

    public static OutsideTask before(String text) {
        return new OutsideTask(text, When.BEFORE, List.of());
    }

    public OutsideTask withBlocks(List<String> resources) {
        return new OutsideTask(text, when, resources);
    }
}
