package org.quorate.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.profile.Places;
import picocli.CommandLine.Option;

/// The `--blueprints` option, which selects a team's own blueprints.
final class BlueprintOption {

    @Option(names = "--blueprints", paramLabel = "FOLDER",
            description = "Your team's blueprints (default: blueprints in your configuration folder).")
    private @Nullable Path folder;

    /// @param name the requested blueprint, which is read too if it is a file
    Blueprints load(String name) throws Refusal {
        List<Path> given = Stream.concat(Stream.ofNullable(folder), Stream.of(name).filter(Blueprints::isFile).map(Path::of)).toList();
        for (Path path : given) {
            if (!Files.exists(path)) {
                throw new Refusal(path + " does not exist. Check the path.");
            }
        }
        if (Blueprints.isFile(name) && Files.isDirectory(Path.of(name))) {
            throw new Refusal(name + " is a directory. Specify a blueprint file, or use --blueprints FOLDER.");
        }
        return Blueprints.load(folder == null ? Stream.concat(Stream.of(Places.ofUser().blueprints()), given.stream()).toList() : given);
    }

    static Blueprint workload(Blueprints blueprints, String name) {
        return blueprints.named(Blueprint.Kind.WORKLOAD, Blueprints.isFile(name) ? Blueprints.nameOf(Path.of(name)) : name);
    }
}
