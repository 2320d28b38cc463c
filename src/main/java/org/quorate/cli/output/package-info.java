/// Formats the results of commands as text, JSON, SARIF and CSV, and writes them to the terminal. Depends on no command.
@NullMarked
package org.quorate.cli.output;

import org.jspecify.annotations.NullMarked;
