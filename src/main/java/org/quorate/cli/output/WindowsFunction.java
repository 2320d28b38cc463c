package org.quorate.cli.output;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// Calls a function in a Windows system library.
final class WindowsFunction {

    private final MethodHandle function;

    @SuppressWarnings("restricted")
    WindowsFunction(String library, String name, MemoryLayout result, MemoryLayout... parameters) {
        function = Linker.nativeLinker().downcallHandle(SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow(name),
                FunctionDescriptor.of(result, parameters));
    }

    Object call(Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable defect) {
            throw new IllegalStateException(defect);
        }
    }

    /// Calls a function that returns 0 if it fails.
    boolean succeeds(Object... arguments) {
        return (int) call(arguments) != 0;
    }
}
