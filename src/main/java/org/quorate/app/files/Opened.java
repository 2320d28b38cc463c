package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.effective.Observed;
import org.quorate.cib.Secrets;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.profile.Profiles;
import org.quorate.simulate.Status;

/// What was read from files.
///
/// @param path     the design file that it came from and is saved to; empty: it was imported
/// @param state    of that file when it was read
/// @param comments of the file, and its text, which a save changes in place
/// @param devices  those that go on following from the hosts
/// @param found    the cluster that it was imported from
/// @param remarks  what is worth knowing about the file although it could be used
public record Opened(Design design, Optional<Path> path, Optional<FileState> state, Comments comments, FollowingDevices devices,
                     Optional<Found> found, List<FileProblem> remarks) {

    public Opened {
        remarks = List.copyOf(remarks);
    }

    /// What is no running cluster.
    public Opened(Design design, Optional<Path> path, Optional<FileState> state, Comments comments, FollowingDevices devices,
                  List<FileProblem> remarks) {
        this(design, path, state, comments, devices, Optional.empty(), remarks);
    }

    /// Reads a design file.
    ///
    /// @throws IOException with a sentence for users
    public static Opened read(Path file) throws IOException, UnusableFileException {
        Optional<FileState> state = FileState.of(file);
        DesignText.Parsed parsed = DesignFile.read(file);
        return new Opened(parsed.design(), Optional.of(file), state, parsed.comments(), parsed.followingDevices(), List.of());
    }

    /// How its cluster stood, if it was imported from a CIB that says so.
    public Optional<Observed> status() {
        return Status.of(found.flatMap(Found::status));
    }

    /// As it stands in its file.
    public String text() {
        return DesignText.write(design, comments);
    }

    /// A design without a file: saving asks for one, so that an import never overwrites what it came from.
    public static Opened imported(Found found) {
        Secrets secrets = new Secrets();
        Design design = secrets.concealed(found.design(), Design.EMPTY, ownAgents(Design.EMPTY, Optional.empty()));
        return new Opened(design, Optional.empty(), Optional.empty(), Comments.NONE, FollowingDevices.NONE, Optional.of(found),
                Stream.concat(found.last().problems().stream(), secrets.notice().stream()).toList());
    }

    /// Returns the descriptions of agents in the profile that counts for a design.
    static Map<String, String> ownAgents(Design design, Optional<Path> file) {
        return Profiles.ofUser().usable(design, file).agents();
    }

    /// Returns the design for a comparison. An unedited import gets its secrets again, so that equal names stand for equal values.
    public Design comparableWith(Opened other, Secrets ofBoth) {
        return found.filter(cluster -> path.isEmpty() && imported(cluster).design().equals(design))
                .map(cluster -> ofBoth.concealed(cluster.design(), other.design(), ownAgents(other.design(), other.path()))).orElse(design);
    }

    /// A copy of a text that is in no file yet. Saving keeps its comments and short forms.
    public static Opened copyOf(DesignText.Parsed text) {
        return new Opened(text.design(), Optional.empty(), Optional.empty(), text.comments(), text.followingDevices(), List.of());
    }

    /// A design that is in no file yet.
    public static Opened fresh(Design design, List<FileProblem> remarks) {
        return new Opened(design, Optional.empty(), Optional.empty(), Comments.NONE, FollowingDevices.NONE, remarks);
    }
}
