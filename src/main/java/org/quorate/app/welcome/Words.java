package org.quorate.app.welcome;

import java.util.Locale;
import org.quorate.template.Parameter;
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

    /// What a count counts, in few words: the description without its remark, where that is short.
    static String count(Parameter parameter) {
        String words = parameter.description().split(",")[0];
        return words.length() <= (words.equals(parameter.description()) ? 26 : 20) ? words : parameter.name();
    }
}
