package org.quorate.compose.services;

import org.quorate.model.Clone;
import org.quorate.model.Resource;

/// Whether a primitive or group runs once, as a clone, or as a promotable clone.
public enum ResourceType {
    SINGLE("Single"), CLONE("Clone"), PROMOTABLE("Promotable clone");

    private final String title;

    ResourceType(String title) {
        this.title = title;
    }

    /// @param resource an outermost resource
    public static ResourceType of(Resource resource) {
        return resource instanceof Clone clone ? (clone.isPromotable() ? PROMOTABLE : CLONE) : SINGLE;
    }

    public String title() {
        return title;
    }
}
