package org.quorate.app.dialog.blueprint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Distributions;
import org.quorate.blueprint.Parameter;
import org.quorate.model.DistributionDefaults;
import org.quorate.template.Template;

/// Creates a design from a template, whose numbers are entered like the parameters of a workload.
record TemplateRequest(Template template, Map<String, String> entered) implements DesignRequest {

    private static Parameter field(org.quorate.template.Parameter count) {
        String label = Character.toUpperCase(count.description().charAt(0)) + count.description().substring(1);
        return Parameter.of(count.name(), label, Parameter.Type.NUMBER, count.least(), count.most());
    }

    @Override
    public List<Parameter> parameters() {
        List<Parameter> fields = new ArrayList<>();
        fields.add(Parameter.of(Distributions.PARAMETER, "Distribution", Parameter.Type.DISTRIBUTION, 0, 0));
        template.parameters().forEach(count -> fields.add(field(count)));
        return fields;
    }

    @Override
    public Map<String, String> values() {
        Map<String, String> values = new HashMap<>(entered);
        template.parameters().forEach(count -> values.putIfAbsent(count.name(), Integer.toString(count.byDefault())));
        return values;
    }

    @Override
    public Addition result() {
        Map<String, String> values = values();
        Map<String, Integer> counts = new HashMap<>();
        for (org.quorate.template.Parameter count : template.parameters()) {
            counts.put(count.name(), field(count).number(values.getOrDefault(count.name(), "")));
        }
        DistributionDefaults defaults = Distributions.defaults(values.getOrDefault(Distributions.PARAMETER, ""));
        return new Addition(template.create(counts, defaults), List.of(), List.of());
    }
}
