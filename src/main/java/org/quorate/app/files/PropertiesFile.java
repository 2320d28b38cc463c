package org.quorate.app.files;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.Passwords;

/// A file in which the window remembers something. A failure to read or write it never disturbs the user.
record PropertiesFile(Path file) {

    Properties read() {
        Properties saved = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            saved.load(reader);
            return saved;
        } catch (IOException | IllegalArgumentException unreadable) {
            return new Properties();
        }
    }

    void write(Properties saved) {
        try {
            StringWriter text = new StringWriter();
            saved.store(text, null);
            Files.createDirectories(file.toAbsolutePath().getParent());
            DesignFile.writeText(file, text.toString(), Passwords.UNKNOWN);
        } catch (IOException failed) {
            System.getLogger(PropertiesFile.class.getName()).log(System.Logger.Level.WARNING,
                    "Could not save " + file.getFileName() + ": " + failed.getMessage());
        }
    }
}
