package org.quorate.app.welcome;

import java.util.Locale;
import org.quorate.template.Template;

/// Templates in words.
final class Words {

    private Words() {
    }

    static String title(Template template) {
        return switch (template.name()) {
            case "two-node-qdevice" -> "Two nodes and a quorum device";
            case "three-node-remotes-guests" -> "Remote nodes and guest nodes";
            case "stretched-two-site" -> "Stretched over two sites";
            case "scale-out-16-64-64" -> "Reference scale-out";
            default -> {
                String words = template.name().replace('-', ' ');
                yield words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
            }
        };
    }

}
