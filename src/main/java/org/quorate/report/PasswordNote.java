package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.SecretParameters;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.text.Ranges;

/// Names the resources whose parameters the import has replaced by secrets. The cluster still has their values.
final class PasswordNote {

    private PasswordNote() {
    }

    static Optional<Html> of(Review review) {
        Design cluster = review.changes().map(changes -> changes.comparison().before()).orElse(review.design());
        List<String> certain = new ArrayList<>();
        List<String> possible = new ArrayList<>();
        for (Primitive primitive : cluster.topology().all(Primitive.class).toList()) {
            List<Nv> secrets = primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                    .filter(PasswordNote::hasSecret).toList();
            if (!secrets.isEmpty()) {
                (secrets.stream().anyMatch(PasswordNote::isPassword) ? certain : possible).add(primitive.name());
            }
        }
        if (!review.isOfCluster() || (certain.isEmpty() && possible.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Html.of("li",
                certain.isEmpty() ? "" : "Passwords are set as parameters of %s. ".formatted(Ranges.of(certain)),
                possible.isEmpty() ? "" : "Parameters of %s have values that may be passwords. ".formatted(Ranges.of(possible)),
                "Anyone with a copy of the CIB can read them, unless that copy masks them as ****. "
                        + "The design and this report do not contain the passwords. ",
                Html.of("small", "Fix: If an unmasked copy was shared, change the passwords. Keep the new ones out of the CIB "
                        + "with a fence agent's password_script or with cibsecret.")));
    }

    private static boolean hasSecret(Nv pair) {
        return pair.value() instanceof Value.Secret || pair.text().filter(Secrets::hasPlaceholder).isPresent();
    }

    /// Whether the parameter, or the option before a placeholder, is named like a password.
    private static boolean isPassword(Nv pair) {
        return SecretParameters.isSecret(pair.name(), pair.text().map(Secrets::withBareNames).orElse("value"));
    }
}
