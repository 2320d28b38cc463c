package org.quorate;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import org.quorate.cli.Commands;
import org.quorate.cli.UncaughtDefects;
import org.quorate.cli.WindowFailure;
import org.quorate.platform.HomeFolder;
import org.quorate.platform.OperatingSystem;
import org.quorate.platform.Wildcards;

/// The entry of the program: a subcommand or option goes to the command line, everything else to the window.
///
/// The window is reached by name, so that the command neither needs nor loads JavaFX.
public final class Quorate {

    private static final String WINDOW = "org.quorate.app.Launcher";

    private Quorate() {
    }

    public static void main(String[] typed) throws ReflectiveOperationException {
        HomeFolder.followEnvironment();
        String[] arguments = Wildcards.expand(OperatingSystem.current(), typed);
        if (Commands.isCommand(List.of(arguments))) {
            UncaughtDefects.haltProgram();
            // pictures and PDF files use Java 2D, which must not look for a display
            System.setProperty("java.awt.headless", "true");
            System.exit(Commands.onStandardStreams().run(arguments));
        }
        UncaughtDefects defects = UncaughtDefects.keepRunning();
        try {
            windowStart().invoke(null, (Object) arguments);
            defects.exitIfAny();
        } catch (InvocationTargetException failure) {
            System.exit(WindowFailure.tell(failure));
        }
    }

    static Method windowStart() throws ReflectiveOperationException {
        return Class.forName(WINDOW).getMethod("main", String[].class);
    }
}
