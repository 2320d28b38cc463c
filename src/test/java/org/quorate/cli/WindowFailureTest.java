package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.WindowFailure.Lack;

class WindowFailureTest {

    private static Exception thrownBy(String className) {
        Exception cause = new UnsupportedOperationException();
        cause.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "<init>", null, 1)});
        return new RuntimeException(cause);
    }

    @Test
    void theEnvironmentDecidesWhyTheToolkitFailed() {
        Exception failure = thrownBy("com.sun.glass.ui.gtk.GtkApplication");

        assertThat(WindowFailure.lack(failure, false, () -> true)).contains(Lack.DISPLAY);
        assertThat(WindowFailure.lack(failure, true, () -> true)).contains(Lack.USABLE_DISPLAY);
        assertThat(WindowFailure.lack(failure, true, () -> false)).contains(Lack.LIBRARY);
        assertThat(WindowFailure.lack(new RuntimeException(new UnsatisfiedLinkError()), true, () -> true)).contains(Lack.LIBRARY);
    }

    @Test
    void anyOtherFailureIsADefectWhateverItsMessage() {
        assertThat(WindowFailure.lack(thrownBy("java.util.AbstractList"), false, () -> false)).isEmpty();
        assertThat(WindowFailure.lack(new IllegalStateException("DISPLAY, GTK"), false, () -> false)).isEmpty();
    }
}
