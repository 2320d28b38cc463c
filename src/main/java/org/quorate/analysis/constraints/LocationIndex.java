package org.quorate.analysis.constraints;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourcePattern;
import org.quorate.model.Topology;

/// Location constraints by the resources that they speak of, so that nobody goes through all of them for each resource.
final class LocationIndex {

    private final Resources resources;
    private final Map<String, List<Entry>> byName = new HashMap<>();
    private final Map<Entry, ResourcePattern> byPattern = new HashMap<>();
    /// those of them that fit a name
    private final Map<String, List<Entry>> matched = new ConcurrentHashMap<>();

    private LocationIndex(Resources resources) {
        this.resources = resources;
    }

    /// @param place in the document
    private record Entry(int place, LocationConstraint constraint) {
    }

    static LocationIndex of(Topology topology, Resources resources) {
        LocationIndex index = new LocationIndex(resources);
        List<LocationConstraint> all = topology.all(LocationConstraint.class).toList();
        for (int place = 0; place < all.size(); place++) {
            index.add(new Entry(place, all.get(place)));
        }
        return index;
    }

    private void add(Entry entry) {
        switch (entry.constraint().subject()) {
            case LocationConstraint.Named _, LocationConstraint.Sets _ -> entry.constraint().resources().stream().map(resources::meant)
                    .flatMap(Collection::stream).distinct()
                    .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry));
            case LocationConstraint.Pattern(String regex) -> byPattern.put(entry, new ResourcePattern(regex));
        }
    }

    /// Those that speak of any of these resources, in document order.
    List<LocationConstraint> on(List<Resource> parts) {
        Map<Integer, LocationConstraint> found = new TreeMap<>();
        for (Resource part : parts) {
            byName.getOrDefault(part.name(), List.of()).forEach(entry -> found.put(entry.place(), entry.constraint()));
            if (!byPattern.isEmpty() && resources.parent(part.name()).isEmpty()) {
                matched.computeIfAbsent(part.name(), name -> byPattern.entrySet().stream().filter(each -> each.getValue().matches(name))
                        .map(Map.Entry::getKey).toList())
                        .forEach(entry -> found.put(entry.place(), entry.constraint()));
            }
        }
        return List.copyOf(found.values());
    }
}
