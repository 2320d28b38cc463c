package org.quorate.simulate.goal;

import org.quorate.model.Resource;

/// A service in the matrix.
///
/// @param type      a short description: `group of 3`, `promotable`, `in a guest node`
/// @param instances the number of instances that run before any failure
public record GoalService(Resource resource, String type, int instances) {

    public String name() {
        return resource.name();
    }
}
