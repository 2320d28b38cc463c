package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue;
import org.quorate.analysis.Facts;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Ops10SecretsAreNamed extends BuiltInRule {

    Ops10SecretsAreNamed() {
        super(declare("OPS-10").goalImpact(GoalImpact.HARMLESS).inputs(RequiredInputs.CIB.only()).coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(inParameters(facts), facts.topology().all(Alert.class).flatMap(Ops10SecretsAreNamed::inRecipients));
    }

    private static Stream<Problem> inRecipients(Alert alert) {
        return alert.recipients().stream().filter(recipient -> hasPassword(alert, "value", recipient.value())).limit(1)
                .map(_ -> Problem.of("A recipient address of alert %s contains a token in plain text.".formatted(alert.name()), alert.id())
                        .because("Anyone who reads the file can use the token. Replace the address with QUORATE-SECRET(%s-address)."
                                .formatted(alert.name())));
    }

    private static Stream<Problem> inParameters(Facts facts) {
        return facts.topology().all(ClusterElement.class).flatMap(element -> parameters(element).stream()
                .flatMap(set -> set.pairs().stream())
                .filter(pair -> pair.text().filter(text -> hasPassword(element, pair.name(), text)).isPresent())
                .map(pair -> Problem
                        .of("Parameter %s of %s contains a password in plain text.".formatted(pair.name(), element.name()), element.id())
                        .at(pair.name())
                        .because("Anyone who reads the file can use the password. Replace it with a named secret: {secret: %s-%s}."
                                .formatted(element.name(), pair.name()))));
    }

    private static boolean hasPassword(ClusterElement owner, String name, String text) {
        return !Disclosure.passwords(new StoredValue(owner.name(), Optional.empty(), owner instanceof Alert, name, text)).isEmpty();
    }

    private static List<NvSet> parameters(ClusterElement element) {
        return switch (element) {
            case Resource resource -> resource.instanceAttributes();
            case Template template -> template.instanceAttributes();
            case Alert alert -> alert.instanceAttributes();
            default -> List.of();
        };
    }
}
