package org.quorate.simulate.sweep;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.whatif.WhatIf;

/// Finds the nodes and resources that are configured alike, and related alike to others that are. This is colour refinement.
public final class ConfigurationShapes {

    private Map<String, Integer> shapes = Map.of();

    public ConfigurationShapes(WhatIf whatIf) {
        List<Statement> statements = new Statements(whatIf.facts(), whatIf.running()).withoutUtilization();
        int count;
        do {
            count = Set.copyOf(shapes.values()).size();
            shapes = refined(statements);
        } while (Set.copyOf(shapes.values()).size() > count);
    }

    /// Returns a value that is equal for alike nodes or resources.
    public Object of(String name) {
        Integer shape = shapes.get(name);
        return shape == null ? name : shape;
    }

    private Map<String, Integer> refined(List<Statement> statements) {
        Map<Object, Integer> numbers = new HashMap<>();
        Map<String, Map<Object, Integer>> uses = new HashMap<>();
        for (Statement statement : statements) {
            List<String> names = statement.names();
            Object form = List.of(statement.form(), names.stream().map(name -> shapes.getOrDefault(name, 0)).toList());
            int number = numbers.computeIfAbsent(form, _ -> numbers.size());
            for (int i = 0; i < names.size(); i++) {
                List<Integer> use = List.of(number, i);
                uses.computeIfAbsent(names.get(i), _ -> new HashMap<>()).merge(use, 1, Integer::sum);
            }
        }
        Map<String, Integer> refined = new HashMap<>();
        uses.forEach((name, own) -> refined.put(name, numbers.computeIfAbsent(own, _ -> numbers.size())));
        return refined;
    }
}
