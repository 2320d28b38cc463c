package org.quorate.app.action;

/// What a command is about. Views and modes allow commands by topic; [MenuLayout] decides which commands have a menu item.
public enum Topic {

    FILE("File"), EDIT("Edit"), VIEW("View"), INSERT("Add"), ARRANGE("Layout"), CLUSTER("Cluster"), WHAT_IF("What-if"), HELP("Help");

    private final String title;

    Topic(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
