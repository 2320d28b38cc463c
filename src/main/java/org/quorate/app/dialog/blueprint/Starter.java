package org.quorate.app.dialog.blueprint;

import static org.quorate.blueprint.Thumbnail.Symbol.ADDRESS;
import static org.quorate.blueprint.Thumbnail.Symbol.GUEST;
import static org.quorate.blueprint.Thumbnail.Symbol.SERVICE;
import static org.quorate.blueprint.Thumbnail.Symbol.WITNESS;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Thumbnail;
import org.quorate.blueprint.Thumbnail.Link;
import org.quorate.template.Template;

/// Describes a template or a workload for its card.
sealed interface Starter {

    String name();

    String title();

    String summary();

    Thumbnail picture();

    boolean matches(String search);

    record OfWorkload(Blueprint workload) implements Starter {

        @Override
        public String name() {
            return workload.name();
        }

        @Override
        public String title() {
            return workload.title();
        }

        @Override
        public String summary() {
            return workload.content().summary();
        }

        @Override
        public Thumbnail picture() {
            return workload.content().picture();
        }

        @Override
        public boolean matches(String search) {
            return workload.matches(search);
        }
    }

    record OfTemplate(Template template, String title, String summary, Thumbnail picture) implements Starter {

        static OfTemplate of(Template template) {
            return switch (template.name()) {
                case "two-node-qdevice" -> new OfTemplate(template, "Two nodes", "A database, and a quorum device at another site",
                        new Thumbnail(List.of(List.of(SERVICE, ADDRESS), List.of(), List.of(WITNESS)), List.of(), Link.NETWORK));
                case "three-node-remotes-guests" -> new OfTemplate(template, "Three racks", "Remote nodes and guest nodes",
                        new Thumbnail(Collections.nCopies(3, List.of(GUEST)), Collections.nCopies(2, List.of(SERVICE)), Link.NETWORK));
                case "stretched-two-site" -> new OfTemplate(template, "Two sites", "Mirrored storage, and a quorum device at a third site",
                        new Thumbnail(Collections.nCopies(2, List.of(SERVICE, ADDRESS)), List.of(), Link.REPLICATION));
                case "scale-out-16-64-64" -> new OfTemplate(template, "Reference scale-out", "16 cluster nodes with 64 guest nodes",
                        new Thumbnail(Collections.nCopies(3, List.of(GUEST, GUEST, GUEST)), List.of(), Link.NETWORK));
                default -> throw new IllegalArgumentException("The template " + template.name() + " has no card.");
            };
        }

        @Override
        public String name() {
            return template.name();
        }

        @Override
        public boolean matches(String search) {
            String text = String.join(" ", "template", name(), title, summary, template.summary()).toLowerCase(Locale.ROOT);
            return Stream.of(search.toLowerCase(Locale.ROOT).split("\\s+")).allMatch(text::contains);
        }
    }
}
